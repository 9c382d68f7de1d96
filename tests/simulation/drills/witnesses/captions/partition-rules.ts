// The rules for captions about the leaders, the ISRs and the logs of partitions.

import { partitions } from '../../generate-drill.ts';
import {
  count,
  holdsFor,
  listMeanings,
  nodes,
  parseCount,
  somePartitions,
  type CaptionRule,
  type Evidence,
} from './caption-rule.ts';
import { roundingMs, type ClusterFacts } from './cluster-facts.ts';

const haveSameIds = (one: readonly number[], other: readonly number[]): boolean =>
  one.every((id) => other.includes(id)) && other.every((id) => one.includes(id));

const listElections = (partition: number, atMs: number, cluster: ClusterFacts) =>
  cluster.history(atMs, 'partition.leaderElected').filter((each) => each.partition === partition);

function hasCaughtUp(id: number, partition: number, atMs: number, { cluster, clients }: Evidence): boolean {
  // A controller that was frozen can report a change after later elections, so the epoch identifies its leader.
  const leaderIn = (epoch: number): number | undefined =>
    listElections(partition, Infinity, cluster).find(({ leaderEpoch }) => leaderEpoch === epoch)?.leader;
  const expansion = cluster
    .history(atMs, 'partition.isrExpanded')
    .findLast((each) => each.partition === partition && each.changed.includes(id) && leaderIn(each.leaderEpoch) !== id);
  if (expansion === undefined) return false;
  // The broker's log must reach the last record that was committed before it joined.
  const last = clients
    .acknowledgedBetween(0, expansion.atMs - 100)
    .findLast((each) => each.partition === partition && each.acks === -1 && clients.hasSurvived(each));
  return cluster.isSeen(id, atMs, false) || cluster.logEndOf(id, partition, atMs) > (last?.offset ?? -1);
}

/** An acknowledgement refutes a wait only if it comes from the same leader, and no thaw has ended the wait. */
function isLeaderSilent(leader: number, partition: number, atMs: number, { cluster, clients }: Evidence): boolean {
  const isRefuted = clients
    .acknowledgedBetween(atMs + 2, atMs + 5)
    .some((each) => each.partition === partition && each.acks === -1 && each.brokerId === leader);
  return cluster.isImpaired(leader, atMs) && (!isRefuted || cluster.isFrozen(leader, atMs - 2 * roundingMs));
}

const waitEndings = [
  ': clients cannot reach the leader, but the controller can',
  ', and a frozen controller cannot elect a new leader',
  ', and there is no active controller to elect a new leader',
  ` until the session of ${nodes} ends and a new leader is elected`,
];

export const partitionRules = {
  'caught up': {
    pattern: `${nodes} caught up and joined the ISR of ${somePartitions}`,
    isTrue: (claim, evidence) => {
      const { ids, atMs } = claim;
      const joinedIds = evidence.cluster.news(atMs, 'partition.isrExpanded').flatMap(({ changed }) => changed);
      const isNews = ids.some((id) => joinedIds.includes(id));
      return isNews && holdsFor(claim, (partition) => ids.every((id) => hasCaughtUp(id, partition, atMs, evidence)));
    },
  },
  'left the ISR': {
    pattern: `${nodes} left the ISR of ${somePartitions}`,
    isTrue: (claim, { cluster }) => {
      const { ids, atMs } = claim;
      const removals = cluster.history(atMs, 'partition.isrShrunk');
      const isNews = cluster
        .news(atMs, 'partition.isrShrunk')
        .some(({ changed }) => changed.some((id) => ids.includes(id)));
      const hasLeft = (id: number, partition: number): boolean =>
        removals.some((each) => each.partition === partition && each.changed.includes(id));
      return isNews && holdsFor(claim, (partition) => ids.every((id) => hasLeft(id, partition)));
    },
  },
  'other ISRs': {
    pattern: `The ISR of ${somePartitions} also (?<direction>grew|shrank)`,
    isTrue: (claim, { cluster }) => {
      const kind = claim.words['direction'] === 'grew' ? 'partition.isrExpanded' : 'partition.isrShrunk';
      const stated = Number(/ the ISR of \S+-(\d+)\./.exec(claim.caption)?.[1]);
      const changes = cluster.history(claim.atMs, kind);
      return holdsFor(
        claim,
        (partition) => partition !== stated && changes.some((each) => each.partition === partition),
      );
    },
  },
  'took over': {
    pattern: String.raw`${nodes} took over ${somePartitions}(?: in epoch (?<epoch>\d+))?`,
    isTrue: (claim, { cluster }) =>
      listMeanings(claim).some((set) => {
        const takeovers = set.flatMap(
          (partition) => listElections(partition, claim.atMs, cluster).findLast(({ leader }) => leader >= 0) ?? [],
        );
        const { epoch } = claim.words;
        return (
          takeovers.length === set.length &&
          haveSameIds(
            claim.ids,
            takeovers.map(({ leader }) => leader),
          ) &&
          (epoch === undefined || takeovers.every(({ leaderEpoch }) => leaderEpoch === Number(epoch)))
        );
      }),
  },
  leads: {
    pattern: `${nodes} leads? ${somePartitions}`,
    isTrue: (claim, { cluster }) =>
      listMeanings(claim).some((set) =>
        haveSameIds(
          claim.ids,
          set.map((partition) => cluster.statesNear(partition, claim.atMs).at(-1)?.leader ?? -1),
        ),
      ),
  },
  unclean: {
    pattern: 'The election was unclean',
    isTrue: ({ atMs }, { cluster }) => cluster.news(atMs, 'partition.leaderElected').some(({ unclean }) => unclean),
  },
  'no leader': {
    pattern: `No (?:replica leads|in-sync replica is left to lead) ${somePartitions}(?:, so reads and writes fail)?`,
    isTrue: (claim, { cluster }) =>
      holdsFor(claim, (partition) => listElections(partition, claim.atMs, cluster).at(-1)?.leader === -1),
  },
  waiting: {
    pattern: `Writes to ${somePartitions} are waiting(?:${waitEndings.join('|')})?`,
    isTrue: (claim, evidence) =>
      listMeanings(claim).some((set) => {
        const { atMs, ids } = claim;
        const leaders = set.flatMap((partition) => {
          const states = evidence.cluster.statesNear(partition, atMs);
          return states.find(({ leader }) => isLeaderSilent(leader, partition, atMs, evidence))?.leader ?? [];
        });
        return leaders.length === set.length && (ids.length === 0 || haveSameIds(ids, leaders));
      }),
  },
  'waiting for a follower': {
    pattern: `On ${count} more partitions?, any acks=all write must wait for a follower`,
    isTrue: (claim, { cluster }) => {
      const { atMs } = claim;
      const waiting = partitions.filter((partition) =>
        cluster.statesNear(partition, atMs).some(({ leader, inSyncReplicas }) => {
          // A leader that is shutting down still accepts writes.
          const lastChange = cluster.processHistory(leader, atMs).at(-1)?.kind ?? 'started';
          const hasLeader = leader >= 0 && /started|resumed|stopping/.test(lastChange);
          return hasLeader && inSyncReplicas.some((id) => id !== leader && cluster.isImpaired(id, atMs));
        }),
      );
      return parseCount(claim) <= waiting.length;
    },
  },
  truncated: {
    pattern: `(?:${nodes} truncated (?:the records|${count} records?)|Records) of ${somePartitions} (?:that the new leader does not have|were also truncated)`,
    isTrue: (claim, { cluster }) =>
      listMeanings(claim).some((set) => {
        const own = cluster
          .news(claim.atMs, 'replica.truncated')
          .filter(({ partition, from, to }) => set.includes(partition) && to < from);
        const isByAll = set.every((partition) => {
          const brokers = own.flatMap((each) => (each.partition === partition ? each.sourceId : []));
          return brokers.length > 0 && claim.ids.every((id) => brokers.includes(id));
        });
        const removed = own.reduce(
          (sum, { sourceId, from, to }) => sum + (claim.ids.includes(sourceId) ? from - to : 0),
          0,
        );
        return isByAll && (claim.words['count'] === undefined || parseCount(claim) === removed);
      }),
  },
} satisfies Record<string, CaptionRule>;
