// Performs a drill's `disturb` step, which injects a fault when the user's program sends a chosen request. The step can
// repeat the fault, because a race condition may not show on the first attempt.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ProgramUnderTest } from '../program/program-under-test.ts';
import { runFaultTrial } from '../program/trial.ts';
import type { DrillAction } from './drill-plan.ts';

/**
 * Injects a fault when the program under test sends the request that `moment` names, up to `tries` times. Returns a
 * summary of lost and duplicated records. Throws ClusterError if a try is inconclusive, but not if the program never
 * sends the request.
 */
export async function injectFaultWhenProgramSends(
  program: ProgramUnderTest,
  { moment, isAtStart, tries, until }: Extract<DrillAction, { kind: 'disturb' }>,
): Promise<string> {
  const total = { records: 0, recordsLost: 0, recordsTwice: 0, standstills: 0 };
  // Let the program process its pending records, so that it has no backlog before the first fault is injected.
  await program.drain();
  let tried = 0;
  while (tried < tries && (until === null || total[until] === 0)) {
    const { count, struckMs, stoodStill, isHealthy, doubt } = await runFaultTrial(program, moment, isAtStart);
    const { records, lost, twice } = count();
    const stalls = stoodStill || !isHealthy ? 1 : 0;
    program.standstills += stalls;
    total.records += records;
    total.recordsLost += lost.length;
    total.recordsTwice += twice.length;
    total.standstills += stalls;
    if (isHealthy && doubt !== null) throw new ClusterError('TRIAL_UNDECIDED', doubt);
    if (struckMs !== null) tried += 1;
    if (struckMs === null || !isHealthy) break;
  }
  if (tried === 0) return `it sent no ${moment.api}`;
  const { records, recordsLost, recordsTwice, standstills } = total;
  const effects = `${recordsLost} lost, ${recordsTwice} duplicated${standstills > 0 ? ', stalled' : ''}`;
  return `${tried === 1 ? '' : `${tried} tries, `}${records} records, ${effects}`;
}
