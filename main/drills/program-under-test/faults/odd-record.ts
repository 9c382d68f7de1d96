// Gives the program under test a record that it may be unable to process, and skips that record if it blocks the program.

import { inputPartitionName, type InputPartition, type InputRecord } from '../input/input-record-feed.ts';
import { findRefusedDeadLetter } from '../requests/write-results.ts';
import { LogWriter, type RecordContent } from './log-writer.ts';
import { isStateTopic } from '../program-plan.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';

/** Its value is not valid UTF-8 or JSON, and has no schema registry framing. */
export const malformedRecord: RecordContent = {
  key: Buffer.from('malformed'),
  value: Buffer.from([0xff, 0xfe, 0x7b, 0x00, 0x22]),
};

const neighborsPerSide = 2;
/** How long a refused dead letter may take to be stored by a retry. */
const deadLetterRetryMs = 8000;

/**
 * Writes `odd` in the middle of one batch of valid records, and returns its offset. A batch is fetched as a whole, so a
 * program that abandons a poll at the odd record loses its neighbors.
 */
export async function writeAmongValidRecords(
  program: ProgramUnderTest,
  target: InputPartition,
  odd: RecordContent,
): Promise<number> {
  const { feed, verifier } = program;
  // Skipping the odd record also skips those before it, which a `verify` command would report as missing.
  const leading = verifier === null || verifier.isStopped ? neighborsPerSide : 0;
  const valid = Array.from({ length: leading + neighborsPerSide }, () => feed.prepare(target, null));
  const contents = valid.map(({ content }): RecordContent => content).toSpliced(leading, 0, odd);
  program.requestLog.writeResults = [];
  const baseOffset = await new LogWriter(program, target).writeBatch(contents);
  valid.forEach(({ record }, index) => feed.add(record, baseOffset + index + (index < leading ? 0 : 1)));
  return baseOffset + leading;
}

/**
 * Counts the odd record as lost if the program committed past it although a broker refused its dead letter. A program
 * that skips the record without a write has decided to drop it, which is no loss. Call this before the trial is counted.
 */
export async function judgeDeadLetter(
  program: ProgramUnderTest,
  position: InputPartition & { readonly offset: number },
  id: string,
): Promise<void> {
  const { requestLog, outputCollector, committedOffsets } = program;
  const results = requestLog.writeResults ?? [];
  const resultTopics = new Set([...outputCollector.copies.values()].flat().map(({ topic }) => topic));
  const isUsualTopic = (topic: string): boolean => resultTopics.has(topic) || isStateTopic(topic);
  const findRefusal = () => findRefusedDeadLetter(results, isUsualTopic);
  if (!program.ignoresIds && findRefusal() !== null) {
    await program.pollUntil(() => findRefusal() === null, deadLetterRetryMs);
    const refusal = findRefusal();
    // A successful retry may be among the requests that the brokers did not report.
    const isComplete = requestLog.lastSkippedMs < Math.min(...results.map(({ atMs }) => atMs));
    if (refusal !== null && isComplete && committedOffsets.isPast(position)) {
      program.ledger.refusedRecords.push({ id, ...position, copies: 0, expected: 1, handledMs: null, refusal });
    }
  }
  requestLog.writeResults = null;
}

/** Restarts the program after `position`, as an operator would. The records that this skips are not judged. */
export async function restartAfterPosition(
  program: ProgramUnderTest,
  position: InputPartition & { readonly offset: number },
): Promise<void> {
  const { ledger } = program;
  program.requestLog.writeResults = null;
  await program.kill();
  await program.committedOffsets.skip(position);
  const isSkipped = (record: InputRecord): boolean =>
    inputPartitionName(record) === inputPartitionName(position) && (record.offset ?? Infinity) <= position.offset;
  ledger.exclude(ledger.newRecords.filter(isSkipped));
  program.instances.start();
}
