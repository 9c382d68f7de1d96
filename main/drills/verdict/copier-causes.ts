// Explains the records that a copier skipped or repeated, the time for which it was down, and why it was fenced.

import { formatDuration, formatList } from '../../core/text/format.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';
import type { CopierDowntime, CopierWorkload } from '../clients/copier-load.ts';
import { namingStep, type CauseSentence } from './cause-sentence.ts';
import type { Findings } from './findings.ts';
import { explainPart, isMainPart, sumWithin, toMonotonic, type Pause } from './pause-causes.ts';
import { cite, hasOccurred, type RunEventKind } from './run-events.ts';

const undoClause = 'and Kafka cannot undo work in other systems.';

export function explainCopies(copier: CopierWorkload, findings: Findings): Record<string, readonly CauseSentence[]> {
  const { name: subject, mode } = copier.plan;
  const after = (kinds: readonly RunEventKind[], text: string): CauseSentence =>
    cite(text, { subject, kinds }, findings);
  const beforeRepeat = (kinds: readonly RunEventKind[], text: string): CauseSentence =>
    cite(text, { subject, kinds, toMs: copier.lastRepeatMs - findings.originMs }, findings);
  const overlaps =
    mode === 'exactly-once'
      ? []
      : [
          beforeRepeat(
            ['zombie'],
            'A frozen process resumed beside its replacement, and only transactions would have fenced it.',
          ),
          beforeRepeat(
            ['secondProcess'],
            'Two of its processes ran at once, and each read every partition, because a copier assigns its partitions itself.',
          ),
        ];
  const commitsFirst = 'It commits its offsets before it writes the copies';
  const hasMoreCopiesThanRepeats = (copier.count?.duplicated ?? 0) > copier.reprocessedCount;
  return {
    copiesLost:
      mode === 'at-most-once'
        ? [
            after(['crash'], `${commitsFirst}, so a crash in between skips records.`),
            after(['writeFailed'], `A write failed, and ${commitsFirst.toLowerCase()}, so it did not try again.`),
          ]
        : [],
    copiesDuplicated: [
      ...overlaps,
      mode === 'at-least-once' &&
        beforeRepeat(
          ['crash'],
          'It writes the copies before it commits its offsets, so a crash in between repeats records.',
        ),
      mode === 'at-least-once' &&
        hasMoreCopiesThanRepeats &&
        after(['writeFailed'], 'It retried a write that got no acknowledgement, and idempotence is off.'),
    ],
    workedAgain: overlaps.some((each) => each !== false)
      ? overlaps
      : [
          beforeRepeat(['crash', 'freeze'], `It was interrupted before it committed their offsets, ${undoClause}`) ||
            beforeRepeat(
              ['fenced', 'secondProcess'],
              `A process was fenced before it committed their offsets, ${undoClause}`,
            ),
        ],
  };
}

const downtimeClauses: Readonly<Record<CopierDowntime['state'], string>> = {
  frozen: 'its process was frozen',
  crashed: 'its process had crashed',
  fenced: 'its process had been fenced, and no other was running',
};

/** Returns a sentence for each state in which the copier had no working process during a pause. */
export function explainDowntime({ downtimes }: CopierWorkload, gap: Pause, findings: Findings): CauseSentence[] {
  const parts = [...Map.groupBy(downtimes, ({ state }) => state)]
    .map(([state, periods]) => ({ state, partMs: sumWithin(periods, toMonotonic(gap, findings)) }))
    .filter(({ partMs }) => partMs > 0);
  const areSeveral = parts.filter(({ partMs }) => partMs >= stallMsMin).length > 1;
  return parts.map(({ state, partMs }) => {
    const clause = downtimeClauses[state];
    const text = areSeveral
      ? partMs >= stallMsMin && `For ${formatDuration(partMs)} of that time, ${clause}.`
      : explainPart(clause, partMs, gap);
    return state === 'fenced' ? text : namingStep(text);
  });
}

/** Explains a pause whose main part followed a brief downtime, while a process had already started or resumed. */
export function explainRecovery({ downtimes }: CopierWorkload, gap: Pause, findings: Findings): CauseSentence {
  const pause = toMonotonic(gap, findings);
  const downtime = downtimes.findLast(({ toMs }) => toMs >= pause.fromMs && toMs < pause.toMs);
  if (downtime === undefined || !isMainPart([{ fromMs: downtime.toMs, toMs: pause.toMs }], pause)) return false;
  const text = `During that time, ${downtimeClauses[downtime.state]}. Once a process was running again, it took ${formatDuration(pause.toMs - downtime.toMs)} to continue the work.`;
  return downtime.state === 'fenced' ? text : namingStep(text);
}

export function describeFencing({ plan, fencings, downtimes }: CopierWorkload, findings: Findings): string | false {
  const { originMs, stepsEndMs = Infinity } = findings;
  const { length } = fencings;
  if (length === 0) return false;
  const precedesFencing = (kind: RunEventKind): boolean =>
    fencings.some(({ fromMs, toMs }) =>
      hasOccurred({ subject: plan.name, kinds: [kind], fromMs: fromMs - originMs, toMs: toMs - originMs }, findings),
    );
  const reasons = [
    precedesFencing('transactionTakeover') && 'another one started with the same transactional id',
    precedesFencing('transactionTimeout') && 'a transaction timed out',
  ].filter((each) => each !== false);
  const subject = `${length === 1 ? 'A process' : `${length} processes`} of copier “${plan.name}”`;
  const fencing = `${subject} ${length === 1 ? 'was' : 'were'} fenced${reasons.length === 0 ? '' : ` after ${formatList(reasons)}`}.`;
  const stayedDown = downtimes.some(
    ({ state, fromMs, toMs }) =>
      state === 'fenced' && fromMs - originMs < stepsEndMs && toMs - originMs >= Math.floor(stepsEndMs),
  );
  return stayedDown ? `${fencing} The copier then stayed down, because no step started another process.` : fencing;
}
