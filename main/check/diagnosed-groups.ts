// Turns the diagnoses of groups into findings, so that a check reports the same causes as a group's page.

import type { CheckFinding } from '../contract/findings.ts';
import type { DiagnosedGroup } from '../contract/stuck-clients.ts';
import { plural } from '../core/text/format.ts';
import { buildFindingsFromDraft, distinct, formatCountWithPlural } from './finding.ts';

const rebalancingId = 'stalled-group:rebalancing';
const missedId = 'stalled-group:missed-records';
const otherCauseId = 'stalled-group:diagnosed';
/** These findings describe clients that happen to be running, so they never affect `--fail-on`. */
export const advisoryGroupFindingIds = [rebalancingId, missedId, otherCauseId];

/** Whether the diagnosis replaces the findings that follow from the group's offsets. */
export const explainsStatus = ({ cause }: DiagnosedGroup): boolean =>
  cause !== 'rebalances' && cause !== 'missed-records' && cause !== 'other';

export function checkDiagnosed(all: readonly DiagnosedGroup[]): CheckFinding[] {
  const diagnosedGroups = all.filter(explainsStatus);
  const rebalancing = all.filter(({ cause }) => cause === 'rebalances');
  const missing = all.filter(({ cause }) => cause === 'missed-records');
  const others = all.filter(({ cause }) => cause === 'other');
  const held = diagnosedGroups.filter(({ cause }) => cause === 'transaction');
  const stalled = diagnosedGroups.filter(({ isStalled, cause }) => isStalled && cause !== 'transaction');
  const reading = diagnosedGroups.filter(({ isStalled, cause }) => !isStalled && cause !== 'transaction');
  const readingFixes = reading.map(({ cause }) =>
    cause === 'started-at-end'
      ? 'If a group that started at the log end needs the earlier records, stop its consumers and reset its offsets to the earliest. Configure the consumers of new groups to start at the earliest offset.'
      : 'Commit the offset of the next record to read, in every partition.',
  );
  const fieldsOf = (groups: typeof diagnosedGroups) => ({
    affected: { groups: groups.map(({ groupId }) => groupId) },
    details: groups.map(({ groupId, reason }) => `${groupId}: ${reason}`),
    areGroupsInDetails: true as const,
  });
  return [
    ...buildFindingsFromDraft('stalled-group:observed', {
      level: 'warning',
      title: `${formatCountWithPlural(stalled.length, 'group is', 'groups are')} stalled`,
      consequence: 'The committed offsets do not advance, so every restart reads the same records again.',
      ...fieldsOf(stalled),
      fix: 'Check the consumers’ logs for the possible cause that is given for each group.',
    }),
    ...buildFindingsFromDraft('stalled-group:uncommitted-position', {
      level: 'info',
      title: `${formatCountWithPlural(reading.length, 'group is', 'groups are')} reading, but not committing the current position`,
      consequence: 'After a restart, a commit that is too low repeats a record, and a missing commit can skip records.',
      ...fieldsOf(reading),
      fix: distinct(readingFixes).join(' '),
    }),
    ...buildFindingsFromDraft('stalled-group:transaction', {
      level: held.some(({ isStalled }) => isStalled) ? 'warning' : 'info',
      title: `An open transaction holds back ${plural(held.length, 'group')}`,
      consequence: 'The consumers receive no later records until the transaction ends.',
      ...fieldsOf(held),
      fix: 'Make the producer commit or abort its transaction. Otherwise the broker aborts it after the producer’s transaction timeout.',
    }),
    ...buildFindingsFromDraft(rebalancingId, {
      level: 'warning',
      title: `${formatCountWithPlural(rebalancing.length, 'group keeps', 'groups keep')} rebalancing`,
      consequence: 'A rebalance can pause the consumers, and make them repeat their uncommitted records.',
      ...fieldsOf(rebalancing),
      fix: 'Check in the consumers’ logs why they restart or leave the group. This finding does not affect --fail-on.',
    }),
    ...buildFindingsFromDraft(missedId, {
      level: 'warning',
      title: `${formatCountWithPlural(missing.length, 'group has', 'groups have')} missed deleted records`,
      consequence: 'The consumers will never receive those records.',
      ...fieldsOf(missing),
      fix: 'Raise the topic’s retention, or make the consumers faster. Then dismiss the count on the group’s page. This finding does not affect --fail-on.',
    }),
    ...buildFindingsFromDraft(otherCauseId, {
      level: 'info',
      title: `Consumers of ${plural(others.length, 'group')} may receive nothing`,
      consequence: 'The consumers wait until the cause is removed.',
      ...fieldsOf(others),
      fix: 'Remove the cause that is given for each group. This finding does not affect --fail-on.',
    }),
  ];
}
