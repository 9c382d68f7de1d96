// Waits until records can be judged. A record with all of its results needs no wait. Any other record is waiting until
// the program has committed past it and every result written until then has been read, and then it needs a control.

import { slowPaceMs } from './feed-pace.ts';
import type { ObservedProgram } from './observed-program.ts';
import { inputPartitionName, type InputRecord } from './record-feed.ts';

/** The most records that one partition gets at once in order to fill a batch. */
const fillerMax = 32;

/** Waits until every record has a verdict, and sends the controls that this requires. False if the program stalls. */
export async function awaitVerdicts(
  program: ObservedProgram,
  records: readonly InputRecord[],
  limitMs?: number,
): Promise<boolean> {
  const { ledger } = program;
  const findAwaited = (record: InputRecord): readonly InputRecord[] =>
    ledger.judge(record).state === 'waiting' ? [ledger.controlOf(record) ?? record] : [];
  for (;;) {
    const open = records.filter((record) => !('expected' in ledger.judge(record)));
    if (open.length === 0) return true;
    const uncontrolled = open.filter((record) => ledger.judge(record).state === 'needs control');
    if (!(await sendControls(program, uncontrolled))) return false;
    if (!(await awaitFinished(program, () => open.flatMap(findAwaited), limitMs))) return false;
  }
}

/** Returns false if the program does not accept a control. */
export async function sendControls(program: ObservedProgram, records: readonly InputRecord[]): Promise<boolean> {
  for (const record of records) {
    const isSent = await program.waitFor(async () => {
      const control = await program.feed.writeOne(record, record.number);
      if (control !== null) program.ledger.addControl(record, control);
      return control !== null;
    });
    if (!isSent) return false;
  }
  return true;
}

/** Marks the awaited records as finished as the evidence arrives, until none is left. False if the program stalls. */
export function awaitFinished(
  program: ObservedProgram,
  findAwaited: () => readonly InputRecord[],
  limitMs?: number,
): Promise<boolean> {
  const { ledger, results, conversation } = program;
  const { clock } = program.world.runtime;
  const passedMs = new Map<string, number>();
  const fill = createFiller(program);
  let progress = '';
  const step = async (): Promise<boolean> => {
    const awaited = findAwaited();
    const nowMs = clock.monotonicMs();
    for (const record of awaited) {
      if (!ledger.isPassed(record)) passedMs.delete(record.id);
      else if (!passedMs.has(record.id)) passedMs.set(record.id, nowMs);
    }
    const graceMs = program.lateResultMs;
    const due = awaited.filter(({ id }) => nowMs - (passedMs.get(id) ?? Infinity) >= graceMs);
    // The offsets were read before the results, so every result that preceded the commit is seen. Those results may
    // show that the record was forwarded to a retry topic, which is why `isPassed` is checked again.
    if (due.length > 0 && !conversation.isWriting && (await results.readToEnd())) {
      for (const record of due) if (ledger.isPassed(record)) ledger.markFinished(record);
    }
    const copies = awaited.reduce((sum, { id }) => sum + (results.copies.get(id)?.length ?? 0), 0);
    progress = `${awaited.length} ${passedMs.size} ${copies}`;
    await fill(
      awaited.filter(({ id }) => !passedMs.has(id)),
      progress,
    );
    return findAwaited().length === 0;
  };
  return program.waitFor(step, () => progress, limitMs);
}

/**
 * Returns a function that writes more records behind those that are stuck, at doubling intervals. Some programs flush
 * or commit only when a batch is full, or commit a filtered record only together with the next one.
 */
function createFiller(program: ObservedProgram): (stuck: readonly InputRecord[], progress: string) => Promise<void> {
  const { clock } = program.world.runtime;
  let [seen, sinceMs, factor] = ['', 0, 1];
  return async (stuck, progress) => {
    const nowMs = clock.monotonicMs();
    if (progress !== seen || !program.isConnected) [seen, sinceMs, factor] = [progress, nowMs, 1];
    if (nowMs - sinceMs < factor * program.patience.idleMs) return;
    const count = program.times.paceMs > slowPaceMs ? 1 : Math.min(fillerMax, factor);
    for (const place of new Map(stuck.map((record) => [inputPartitionName(record), record])).values()) {
      for (let written = 0; written < count; written++) await program.feed.writeOne(place, null);
    }
    [sinceMs, factor] = [clock.monotonicMs(), 2 * factor];
  };
}
