// Collects the batches that nodes consider committed to the metadata log, and checks two invariants:
// - A committed batch never changes.
// - Consecutive voters records differ by at most one voter (KIP-853).

import { readControlBatch } from '../../main/broker/raft/control-batches.ts';
import type { RecordBatch } from '../../main/wire/records/record-batch.ts';
import type { SimulatedDisk } from '../../main/runtime/simulated/simulated-disk.ts';
import { listMetadataBatches } from './log-directories.ts';

type Voters = ReadonlySet<string>;
type Committed = { readonly nextOffset: number; readonly identity: string; readonly voters: Voters | null };
type Report = (rule: string, message: string) => void;

export class CommittedMetadata {
  readonly #batches = new Map<number, Committed>();
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  /**
   * Reads a node's metadata log from `disk` and remembers the batches below `highWatermark`. Reports a violation if a
   * batch differs from the one seen earlier at the same offset.
   */
  collect(broker: number, disk: SimulatedDisk, highWatermark: number): void {
    for (const batch of listMetadataBatches(disk)) {
      const { baseOffset, nextOffset, crc, partitionLeaderEpoch } = batch;
      if (nextOffset > highWatermark) return;
      // Include the leader epoch in the batch's identity, because the batch checksum does not cover the epoch.
      const identity = `${crc} in epoch ${partitionLeaderEpoch}`;
      const known = this.#batches.get(baseOffset);
      if (known === undefined) this.#batches.set(baseOffset, { nextOffset, identity, voters: votersIn(batch) });
      else if (known.identity !== identity) {
        const message = `at offset ${baseOffset} stood ${known.identity}, node ${broker} holds ${identity}`;
        return this.#report('committed-metadata-changed', message);
      }
    }
  }

  /** The voter ids in the latest committed voters record, or null if there is none. */
  get voterIds(): readonly number[] | null {
    const last = [...this.#batches].sort(([a], [b]) => a - b).findLast(([, { voters }]) => voters !== null);
    const voters = last?.[1].voters ?? null;
    return voters === null ? null : [...voters].map((key) => parseInt(key, 10));
  }

  /**
   * Checks that no two committed batches overlap, and that consecutive voter sets differ by at most one voter. If the
   * log was trimmed before some batches were collected, the voter sets on either side of the gap are not compared.
   */
  check(): void {
    let before: { readonly offset: number; readonly voters: Voters } | null = null;
    let reached = -1;
    for (const [offset, { nextOffset, voters }] of [...this.#batches].sort(([a], [b]) => a - b)) {
      if (offset < reached) {
        this.#report('committed-metadata-changed', `a batch that ends at ${reached} and one that begins at ${offset}`);
      }
      if (offset !== reached) before = null;
      reached = nextOffset;
      if (voters === null) continue;
      if (before !== null && changeCount(before.voters, voters) > 1) {
        const [from, to] = [before.voters, voters].map((each) => [...each].join(', '));
        this.#report('voters-jumped', `from ${from ?? ''} at ${before.offset} to ${to ?? ''} at ${offset}`);
      }
      before = { offset, voters };
    }
  }
}

/**
 * Returns the voters in a batch's voters record, or null if it has none. Each voter is `id:directoryId`, because a node
 * with a new disk is a different voter.
 */
function votersIn(batch: RecordBatch): Voters | null {
  if (!batch.isControl) return null;
  const { voters } = readControlBatch(batch);
  return voters === null
    ? null
    : new Set(voters.value.voters.map(({ voterId, voterDirectoryId }) => `${voterId}:${voterDirectoryId}`));
}

function changeCount(before: Voters, after: Voters): number {
  return [...after].filter((each) => !before.has(each)).length + [...before].filter((each) => !after.has(each)).length;
}
