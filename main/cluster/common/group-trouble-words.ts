// Words the observed cause of a group's trouble, for cards, lanes and headlines.

import type { GroupRates, GroupTrouble } from '../../contract/group-trouble.ts';
import { capitalize, formatAge, formatRate, plural } from '../../core/text/format.ts';

export type GroupTroubleWords = {
  /** The state on a card, such as "No commit for 28 s". */
  readonly text: string;
  /** The same fact as the rest of a sentence that starts with the name of the group or its service. */
  readonly clause: string;
};

const words = (text: string, clause: string): GroupTroubleWords => ({ text, clause });
const perSecond = (rate: number): string => `${formatRate(rate).replace(/\.0$/, '')}/s`;
const formatRates = (rates: GroupRates): string =>
  `${perSecond(rates.readPerSecond)} of ${perSecond(rates.writtenPerSecond)}`;

/** `nowMs` is a monotonic time of the engine, such as `monotonicMs` of the cluster view. */
export function describeGroupTrouble(trouble: GroupTrouble, nowMs: number): GroupTroubleWords {
  const ago = formatAge(Math.max(1000, nowMs - trouble.sinceMs));
  const duration = ago.replace(/ ago$/, '');
  switch (trouble.kind) {
    case 'exited':
      if (trouble.count !== undefined)
        return words(
          `Exited ${trouble.count} times, last ${ago}`,
          `exited ${trouble.count} times since its last commit, most recently ${ago}`,
        );
      return words(`Exited ${ago}`, `exited ${ago} without leaving its group`);
    case 'disconnected':
      return words(`Disconnected ${ago}`, `disconnected ${ago} without leaving its group`);
    case 'timedOut':
      return words(`Timed out ${ago}`, `was removed from its group ${ago} for missing heartbeats`);
    case 'left':
      return words(`Left ${ago}`, `left its group ${ago}, and still has lag`);
    case 'noMembers':
      return words('No members', 'has lag and no members');
    case 'stoppedPolling':
      return words('Left, but connected', 'left its group with uncommitted records, but is still connected');
    case 'restarting':
      return words('Restarts without a commit', 'has restarted without committing its records');
    case 'repeating':
      return words('Fetches the same records', 'keeps fetching the same records without a commit');
    case 'commitsRefused':
      return words('Commits are refused', 'has its commits refused');
    case 'staleReplica':
      return words('Reads a stale replica', 'waits at a replica that is out of sync');
    case 'unassigned':
      return words('A partition has no member', 'has records in a partition that no member reads');
    case 'refused':
      return words('Refused', 'is refused by the brokers');
    case 'noCoordinator':
      return words('No coordinator', 'has no working coordinator');
    case 'heldByTransaction':
      return words('Held by a transaction', 'is held back by an open transaction');
    case 'awaitsMember':
      return words('Waits for a member', 'waits for a member that has not rejoined');
    case 'awaitsAssignment':
      return words(
        'Waits for its assignment',
        'has no partitions, because its group’s leader has not sent an assignment',
      );
    case 'keepsRebalancing':
      return words('Keeps rebalancing', 'keeps rebalancing');
    case 'rebalancing':
      return words('Rebalancing', 'is rebalancing');
    case 'noCommit':
    case 'lateCommit': {
      if (trouble.rates !== undefined)
        return words(
          `Slow, last commit ${ago}`,
          `read only ${formatRates(trouble.rates)} until its last commit, ${ago}`,
        );
      const rest = `${trouble.partition === undefined ? '' : `in ${trouble.partition} `}for ${duration}`;
      return words(`No commit ${rest}`, `has not committed ${rest}`);
    }
    case 'slow': {
      if (trouble.rates === undefined) return words('Falling behind', 'is falling behind');
      const rates = formatRates(trouble.rates);
      return words(`Reads ${rates}`, `is falling behind, and reads ${rates}`);
    }
    case 'missedRecords': {
      const missed = `missed ${trouble.isObserved ? '' : 'up to '}${plural(trouble.count, 'record')}`;
      return words(capitalize(missed), `has ${missed} that ${trouble.count === 1 ? 'was' : 'were'} deleted first`);
    }
    case 'missingTopic':
      return words(`Topic “${trouble.topic}” does not exist`, `subscribes to “${trouble.topic}”, which does not exist`);
    case 'unwrittenTopic':
      return words(
        `Topic “${trouble.topic}” is empty`,
        `subscribes to “${trouble.topic}”, which has never had a record`,
      );
  }
}

/** The headline and the explanation that replace those of "Caught up" while a commit is late. */
export const lateCommitSentences = {
  headline: 'Records have waited unusually long for a commit.',
  explanation: 'Its earlier commits kept up with the writes, and the next one is not overdue yet.',
} as const;
