// Compares the opponent's attacks with a search of the same design.

import { stringify } from 'yaml';
import { classifyHarm } from '../../../main/explore/outcome.ts';
import { columnOf, failureCounts } from '../../../main/explore/schedules.ts';
import { runSearch, type Trial } from '../../../main/explore/search.ts';
import { prepareSearch, trySchedule } from '../../../main/host/simulation/prepare-search.ts';
import type { Attack } from './attack.ts';
import type { Design } from './designs.ts';

function isMatch({ schedule, outcome }: Trial, attack: Attack, harm: string): boolean {
  if (failureCounts[columnOf(schedule)] > attack.failures) return false;
  const found: string[] = outcome?.harms.map(classifyHarm) ?? [];
  // Stalled replication pauses nearly every design, so it must not excuse a pause that has another cause.
  const isPauseComparable = attack.stallsReplication || schedule.every(({ kind }) => kind !== 'loseFollowers');
  if (harm === 'writes' || harm === 'reads') return found.includes(harm) && isPauseComparable;
  // The search reports the sends that fail while writes wait for a repair as that pause.
  return found.includes(harm) || (harm === 'failed' && found.includes('writes') && isPauseComparable);
}

/** Returns each harm that the search does not find with as few failures. The search ends once it has found them all. */
export async function findMisses({ file }: Design, attacks: readonly Attack[]) {
  let misses = attacks.flatMap((attack) => attack.harms.map((harm) => ({ attack, harm })));
  const abort = new AbortController();
  await runSearch(stringify({ ...file, steps: [{ wait: '1s' }] }, { aliasDuplicateObjects: false }), {
    simulators: [{ prepareSearch, trySchedule }],
    failuresMax: Math.max(0, ...misses.map(({ attack }) => attack.failures)),
    signal: abort.signal,
    onProgress: ({ trials }) => {
      misses = misses.filter(({ attack, harm }) => !trials.some((trial) => isMatch(trial, attack, harm)));
      if (misses.length === 0) abort.abort();
    },
  });
  return misses;
}
