// Reads the segment files of a simulated cluster with its own parser. It keeps every file that it has seen, so it also
// knows the records that retention has deleted.

import type { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import type { SimulatedFile } from '../../../../main/runtime/simulated/simulated-file.ts';
import { brokerIds, partitions, topic } from '../generate-drill.ts';

export type LogRecord = { readonly offset: number; readonly epoch: number; readonly id: string };

/** The state of the nodes at one time. The keys of `logEnds` are `BROKER PARTITION`. */
export type DiskSample = {
  readonly atMs: number;
  readonly alive: ReadonlySet<number>;
  readonly logEnds: ReadonlyMap<string, number>;
};

const sampleMs = 20;

/** Parses uncompressed batches, in which each record's value starts with an id such as `checkout#17;`. */
export function parseBatches(bytes: Buffer): LogRecord[] {
  const records: LogRecord[] = [];
  for (let start = 0; start + 61 <= bytes.length;) {
    const end = start + 12 + bytes.readInt32BE(start + 8);
    if (end > bytes.length) break;
    const [baseOffset, epoch] = [Number(bytes.readBigInt64BE(start)), bytes.readInt32BE(start + 12)];
    const ids = bytes.toString('latin1', start + 61, end).match(/(?:checkout|hasty)#\d+(?=;)/g) ?? [];
    records.push(...ids.map((id, index) => ({ offset: baseOffset + index, epoch, id })));
    start = end;
  }
  return records;
}

/** Returns the key of each record in uncompressed batches, in the order of `parseBatches`. */
export function parseKeys(bytes: Buffer): string[] {
  const keys: string[] = [];
  let position = 0;
  const readVarint = (): number => {
    let zigzag = 0;
    for (let factor = 1, byte = 0x80; byte >= 0x80; factor *= 0x80) {
      byte = bytes.readUInt8(position++);
      zigzag += (byte & 0x7f) * factor;
    }
    return zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2;
  };
  for (let start = 0; start + 61 <= bytes.length; start = position) {
    const end = start + 12 + bytes.readInt32BE(start + 8);
    if (end > bytes.length) break;
    const isCompressed = (bytes.readInt16BE(start + 21) & 7) !== 0;
    for (position = isCompressed ? end : start + 61; position < end;) {
      const length = readVarint();
      const next = position + length;
      // Skip the attributes, and the deltas of the timestamp and the offset.
      position += 1;
      readVarint();
      readVarint();
      const keyLength = Math.max(0, readVarint());
      keys.push(bytes.toString('latin1', position, position + keyLength));
      position = next;
    }
  }
  return keys;
}

export class DiskWitness {
  readonly samples: DiskSample[] = [];
  readonly #cluster: SimulatedCluster;
  readonly #seen = partitions.map(() => new Set<SimulatedFile>());
  readonly #ends = new Map<SimulatedFile, { readonly size: number; readonly end: number }>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#sample();
  }

  /** Returns the records of the leader's log, and those that were deleted from its start. */
  readLog(partition: number, leader: number): { readonly deleted: LogRecord[]; readonly kept: LogRecord[] } {
    const segments = this.#segments(leader, partition);
    const startOffset = segments[0]?.baseOffset ?? 0;
    const kept = segments.flatMap(({ file }) => parseBatches(file.contents()));
    const candidates = [...(this.#seen[partition] ?? [])]
      .flatMap((file) => parseBatches(file.contents()))
      .filter(({ offset }) => offset < startOffset)
      .sort((one, other) => other.offset - one.offset || other.epoch - one.epoch);
    // Where replicas diverged, the record of the later leader epoch survived, unless an unclean election restored an
    // older branch. Epochs never decrease within a log, so a record cannot precede a survivor of an earlier epoch.
    const deleted: LogRecord[] = [];
    for (const record of candidates) {
      const next = deleted.at(-1) ?? kept[0];
      if (next === undefined || (record.offset < next.offset && record.epoch <= next.epoch)) deleted.push(record);
    }
    return { deleted: deleted.reverse(), kept };
  }

  #segments(brokerId: number, partition: number): { readonly baseOffset: number; readonly file: SimulatedFile }[] {
    const { world, directory } = this.#cluster;
    const folder = world.disk(0).find(`${directory.logDir(brokerId)}/${topic}-${partition}`);
    return [...(folder?.kind === 'directory' ? folder.names : [])]
      .flatMap(([name, file]) =>
        name.endsWith('.log') && file.kind === 'file' ? { baseOffset: parseInt(name), file } : [],
      )
      .sort((one, other) => one.baseOffset - other.baseOffset);
  }

  #sample(): void {
    const { world, supervisor } = this.#cluster;
    const logEnds = new Map<string, number>();
    for (const brokerId of brokerIds) {
      for (const partition of partitions) {
        for (const { baseOffset, file } of this.#segments(brokerId, partition)) {
          this.#seen[partition]?.add(file);
          if (this.#ends.get(file)?.size !== file.size) {
            const end = (parseBatches(file.contents()).at(-1)?.offset ?? baseOffset - 1) + 1;
            this.#ends.set(file, { size: file.size, end });
          }
          logEnds.set(`${brokerId} ${partition}`, this.#ends.get(file)?.end ?? 0);
        }
      }
    }
    const alive = new Set(supervisor.brokers().flatMap(({ id, pid }) => (world.isAlive(pid) ? id : [])));
    this.samples.push({ atMs: world.nowMs, alive, logEnds });
    world.at(world.nowMs + sampleMs, () => this.#sample());
  }
}
