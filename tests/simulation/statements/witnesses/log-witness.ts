// Reads the segment files of a simulated cluster's leaders, and remembers the records that retention deletes.

import type { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import type { Disk } from '../../../../main/runtime/runtime.ts';
import { iterateBatches } from '../../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../../main/wire/records/record.ts';

export class LogWitness {
  readonly #cluster: SimulatedCluster;
  readonly #disk: Disk;
  /** The id of the record at each offset, by partition. */
  readonly #logs = new Map<string, string[]>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#disk = cluster.createClientRuntime().disk;
  }

  read(): void {
    for (const { topic, partition, leader } of this.#cluster.supervisor.view.view().partitions) {
      const directory = `${this.#cluster.directory.logDir(leader)}/${topic}-${partition}`;
      if (leader < 0 || !this.#disk.isDirectory(directory)) continue;
      const files = this.#disk.list(directory);
      const names = files.filter((name) => /^\d+\.log$/.test(name));
      const startOffset = Number.parseInt(names[0] ?? '0', 10);
      const log = (this.#logs.get(`${topic}-${partition}`) ?? []).slice(0, startOffset);
      this.#logs.set(`${topic}-${partition}`, log);
      // Retention can delete a record between two reads, for example one that waited for seconds. Its file stays a while.
      for (const name of files.filter(
        (each) => each.endsWith('.log.deleted') && Number.parseInt(each, 10) < startOffset,
      ))
        this.#readSegment(`${directory}/${name}`, (offset, id) => offset < startOffset && (log[offset] ??= id));
      for (const name of names) this.#readSegment(`${directory}/${name}`, (offset, id) => (log[offset] = id));
    }
  }

  #readSegment(path: string, add: (offset: number, id: string) => unknown): void {
    try {
      for (const batch of iterateBatches(Buffer.from(this.#disk.readFile(path))))
        for (const { offset, headers } of readBatchRecords(batch)) add(offset, String(headers[0]?.value));
    } catch {
      // A power loss leaves a torn file until the broker has recovered it, after which it is read again.
    }
  }

  /** Returns the number of copies of each record. */
  countCopies(): ReadonlyMap<string, number> {
    this.read();
    const copies = new Map<string, number>();
    for (const log of this.#logs.values()) log.forEach((id) => copies.set(id, (copies.get(id) ?? 0) + 1));
    return copies;
  }
}
