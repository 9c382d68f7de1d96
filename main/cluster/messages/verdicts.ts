// Matches records in order until a time budget runs out. Runs in the worker (judge-thread.ts) or on the calling thread.

import { prepareCompression } from '../../wire/records/compression/compression.ts';
import { batchesIn } from '../../wire/records/record-batch.ts';
import { recordsOf } from '../../wire/records/record.ts';
import { compileMatch, type Verdict } from './match.ts';
import { type ChosenDecoders, decodersOf } from './record-scope.ts';

/** Whole batches of one partition, starting with the batch that contains `fromOffset`. */
export type PartitionBatches = {
  readonly partition: number;
  readonly fromOffset: number;
  readonly records: Uint8Array;
};

export type MatchRequest = {
  readonly id: number;
  readonly topic: string;
  readonly text: string;
  readonly expression: string;
  readonly decoders: ChosenDecoders | undefined;
  readonly pieces: readonly PartitionBatches[];
  /** Stop searching a partition after this many matches. */
  readonly wantedMax: number;
  readonly turnMs: number;
};

/** Match results by partition and offset. Records without an entry were not examined. */
export type Verdicts = ReadonlyMap<number, ReadonlyMap<number, Verdict>>;

export type MatchResponse = { readonly id: number; readonly verdicts: Verdicts | null; readonly error: string | null };

/** Throws FilterError if the expression is invalid. */
export async function judge(question: MatchRequest, nowMs: () => number): Promise<Verdicts> {
  const { topic, text, expression, decoders, pieces, wantedMax, turnMs } = question;
  await prepareCompression();
  const match = compileMatch(text, expression, decodersOf(decoders));
  const endMs = nowMs() + turnMs;
  const all = new Map<number, Map<number, Verdict>>();
  let looked = 0;
  for (const { partition, fromOffset, records } of pieces) {
    const verdicts = new Map<number, Verdict>();
    all.set(partition, verdicts);
    let found = 0;
    for (const batch of batchesIn(Buffer.from(records.buffer, records.byteOffset, records.byteLength))) {
      if (batch.lastOffset < fromOffset || batch.isControl) continue;
      for (const record of recordsOf(batch, { fromOffset })) {
        if (found >= wantedMax) break;
        if (looked > 0 && nowMs() >= endMs) return all;
        const verdict = match({ topic, partition }, record);
        verdicts.set(record.offset, verdict);
        looked++;
        if (verdict === 'yes') found++;
      }
    }
  }
  return all;
}
