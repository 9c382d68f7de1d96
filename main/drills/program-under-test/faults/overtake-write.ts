// Holds back a program's writes before it is killed, so that the kill does not have to hit a race by chance.

import type { ActiveFault } from '../../../core/faults/faults.ts';
import type { BrokerFaultSet } from './broker-fault-set.ts';
import { keepHolding } from './held-requests.ts';
import { autoCommitDelayThresholdMs } from '../program-timeouts.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';

/**
 * Holds the writes to the broker that caught one, for up to `limitMs`. Returns true as soon as the program has
 * committed past a record whose result is missing.
 *
 * Writes to the other brokers continue. Otherwise no worker of a pool could finish a later record and commit it.
 */
export async function letCommitOvertakeWrite(
  program: ProgramUnderTest,
  holds: BrokerFaultSet,
  caught: ActiveFault,
  limitMs: number,
): Promise<boolean> {
  const { ledger, outputCollector } = program;
  await holds.end('deliver', caught.id);
  const isAhead = async (): Promise<boolean> => {
    if (!showsCommitsAhead(program) || ledger.findExposed().length === 0) return false;
    // The results may have been written since the last poll.
    await outputCollector.readToEnd();
    return ledger.findExposed().length > 0;
  };
  await keepHolding(program, holds, limitMs, isAhead);
  return isAhead();
}

/**
 * Whether a held write makes the program's next commit likely to be ahead: it has a pool of workers, or a timer has
 * committed early. A program that commits each record in turn needs no hold, because any commit shows its order.
 */
export function mayCommitAhead(program: ProgramUnderTest): boolean {
  if (!showsCommitsAhead(program) || program.keepsOwnPositions || program.requestLog.writes.size === 0) return false;
  const commitsOnTimer = program.timings.commitDelayMs >= autoCommitDelayThresholdMs;
  return (commitsOnTimer && program.commitOrder.hasEarlyCommits) || program.counts().outOfOrder > 0;
}

/** A committed record without a result proves nothing if the program filters its input, or its results have no ids. */
function showsCommitsAhead({ ledger }: ProgramUnderTest): boolean {
  return ledger.usesCommits && ledger.rules.patterns.length === 1;
}
