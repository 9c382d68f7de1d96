// Compares the opponent's attacks with the report that the user sees for the same design. The opponent decides for itself
// which harm a sound design prevents, so a search cannot excuse a harm by calling it unavoidable.

import {
  buildSearchReport,
  type ReportedCase,
  type SearchReport,
} from '../../../../../main/drills/common/explore/report.ts';
import { columnOf, failureCounts } from '../../../../../main/drills/common/explore/schedules.ts';
import { runSearch, type Search } from '../../../../../main/drills/common/explore/search.ts';
import type { TopicDrill } from '../../../../../main/drills/common/explore/topic-drill.ts';
import { prepareSearch, trySchedule } from '../../shared-runs.ts';
import type { Attack } from './attack.ts';
import { withoutFamilies, type Family } from './families.ts';

const isOutage = (harm: string): boolean => ['writes', 'reads', 'failed'].includes(harm);

/**
 * Three replicas with a minimum ISR of 2 stay available whatever happens to one node or rack, unless replication stalls
 * or an isolated rack serves stale metadata. They keep their records unless one of three failures destroys data.
 */
function isPreventable({ faults }: Attack, harm: string): boolean {
  if (!isOutage(harm)) return faults.length < 3 || !faults.some(({ destroysData }) => destroysData);
  const hasOneTarget = new Set(faults.map(({ target }) => target)).size === 1;
  return hasOneTarget && !faults.some(({ stallsReplication, isolatesRack }) => stallsReplication || isolatesRack);
}

function isMatch({ schedule, harm: found }: ReportedCase, attack: Attack, harm: string): boolean {
  if (failureCounts[columnOf(schedule)] > attack.failures) return false;
  // Stalled replication pauses nearly every design, so it must not excuse a pause that has another cause.
  const isPauseComparable =
    attack.faults.some(({ stallsReplication }) => stallsReplication) ||
    schedule.every(({ kind }) => kind !== 'loseFollowers');
  if (harm === 'writes' || harm === 'reads') return found === harm && isPauseComparable;
  // The search reports the sends that fail while writes wait for a repair as that pause.
  return found === harm || (harm === 'failed' && found === 'writes' && isPauseComparable);
}

/** The verdicts that announce a loss, indexed by the number of failures. */
const lossSentences = [
  /^A planned restart can lose |can lose .* so can a planned restart/,
  /^(One failure|The failure of one rack) can lose /,
  /^Two failures can lose /,
  /^Three failures can lose /,
];

/**
 * Returns the case with which the report accounts for a harm. A preventable harm needs an unsafe verdict and a warning,
 * and a preventable loss must be the verdict's own sentence. Any other harm may be anywhere in the report.
 */
export function findProof(report: SearchReport, attack: Attack, harm: string): ReportedCase | undefined {
  const { verdict, warnings, unavoidable, cells } = report;
  const matches = (each: ReportedCase): boolean => isMatch(each, attack, harm);
  if (!isPreventable(attack, harm)) {
    const inTable = cells.flatMap((cell) => cell.cases.map((each) => ({ ...each, harm: cell.harm })));
    return [...warnings, ...unavoidable, ...inTable].find(matches);
  }
  const announcesLoss = lossSentences.slice(0, attack.failures + 1).some((pattern) => pattern.test(verdict.sentence));
  if (verdict.state !== 'unsafe' || (harm === 'lost' && !announcesLoss)) return undefined;
  return warnings.find(matches);
}

/**
 * Returns the report, and each harm that it does not state with as few failures. The search ends once nothing is
 * missing, because a later result never withdraws a warning.
 */
export async function judgeSearch(start: TopicDrill, attacks: readonly Attack[], removed: readonly Family[] = []) {
  const harms = attacks.flatMap((attack) => attack.harms.map((harm) => ({ attack, harm })));
  const judge = (search: Search) => {
    const report = buildSearchReport(withoutFamilies(search, removed), null, start);
    return { report, misses: harms.filter(({ attack, harm }) => findProof(report, attack, harm) === undefined) };
  };
  const abort = new AbortController();
  const search = await runSearch(start.source, {
    simulators: [{ prepareSearch, trySchedule }],
    failuresMax: Math.max(0, ...harms.map(({ attack }) => attack.failures)),
    signal: abort.signal,
    onProgress: (progress) => {
      if (judge(progress).misses.length === 0) abort.abort();
    },
  });
  return judge(search);
}
