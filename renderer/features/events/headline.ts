// Summarizes the cluster's state in one headline, which leads with the most serious problem.

import { describeRejectedLogin, visibleTopicsPhrase } from '../../../main/contract/coverage.ts';
import { lacksController } from '../../../main/contract/cluster-status.ts';
import { isBrokerUp } from '../../../main/contract/broker-status.ts';
import type { BrokerView, PartitionView } from '../../../main/contract/views.ts';
import { capitalize } from '../../../main/core/format.ts';
import { computeLinkCondition, type LinkEnd } from '../../../main/core/link-conditions.ts';
import { announcedPauseMsMin } from '../../../main/core/pauses.ts';
import type { EventTone } from '../../../main/results/timeline/journal-sentences.ts';
import { quorumLostText } from '../../../main/results/episodes/episode-words.ts';
import { formatDuration, formatList, plural } from '../../text/format.ts';
import { clusterStatus } from '../../state/cluster-status.ts';
import { listClusterNodes, type ClusterModel } from '../../state/cluster-model.ts';
import { computeReassignmentProgress, describeReassignmentProgress } from '../topics/partition-moves.ts';
import {
  type BrokerStatus,
  brokerStatus,
  summarizePartitions,
  type TopicHealthSummary,
} from '../../state/matrix-rows.ts';
import { findHiddenResources, type HiddenResources, nameHiddenPartition } from '../../state/hidden-topics.ts';

export type ClusterStatusSummary = {
  readonly sentence: string;
  readonly tone: EventTone;
  /**
   * Alternative text for screen readers. It is set when `sentence` contains a constantly changing number, such as a
   * duration, which a screen reader would announce at every change.
   */
  readonly screenReaderText?: string;
  /** A problem that the result of a failure does not mention unless a client has met it. */
  readonly unfelt?: string;
};

const sampleDelayMsMax = 2000;

const brokerStatusPhrases: Readonly<Record<BrokerStatus, string>> = {
  starting: 'is starting',
  fenced: 'is fenced',
  active: 'is up',
  frozen: 'is frozen',
  stopping: 'is shutting down',
  stopped: 'is stopped',
  killed: 'is down',
  crashed: 'is down (crashed)',
  absent: 'is gone',
  unreachable: 'is not responding',
};

/**
 * Builds the headline for the cluster's current state. `extrapolatedMs` is the time since the last cluster update, and
 * is added to the reported duration of a write outage.
 */
export function buildClusterStatusSummary(
  model: ClusterModel,
  extrapolatedMs: number,
  hidden = findHiddenResources(model.topics),
): ClusterStatusSummary {
  const { facts, brokers } = model;
  const status = clusterStatus(model);
  if (status === 'routeDown')
    return errorSummary('The tunnel is down, not necessarily the cluster. The page shows the last known state.');
  if (status === 'unreachable') return errorSummary('No broker is responding. The page shows the last known state.');
  if (status === 'unknown') return warningSummary('The last poll failed. The page shows the last known state.');
  if (status === 'loginRejected') {
    const rejection = capitalize(describeRejectedLogin(facts.external?.brokersRejectingLogin ?? []));
    return warningSummary(`${rejection}, so some figures are old. Check the connection’s settings.`);
  }
  if (facts.state === 'starting') return { sentence: 'The cluster is starting.', tone: 'plain' };
  if (facts.state === 'stopping') return { sentence: 'The cluster is shutting down.', tone: 'plain' };
  if (facts.state === 'failed') return errorSummary('The cluster is not running.');
  const counts = countPartitions(model.partitions.values());
  const { offline, underReplicated, refusing } = counts;
  // Hidden partitions are mentioned only if no visible one is affected.
  const partitionsThatAre = (state: keyof typeof counts, one = '', many = one): string => {
    const affected = [...model.partitions].filter(([, list]) => summarizePartitions(list)[state] > 0);
    const shown = affected.filter(([topic]) => !hidden.hasTopic(topic));
    const own = countPartitions(shown.map(([, list]) => list))[state];
    const noun = own > 0 ? 'partition' : nameHiddenPartition(affected.map(([topic]) => topic));
    const subject = plural(own || counts[state], noun);
    return `${subject} ${(own || counts[state]) === 1 ? one : many}`;
  };
  const down = listClusterNodes(model).filter((broker) => !isBrokerUp(broker));
  const downBrokersText = down.length === 0 ? '' : ` ${brokersText(down)}`;
  if (isQuorumLost(model)) return errorSummary(`${quorumLostText}${downBrokersText}`);
  if (offline > 0)
    return errorSummary(`${partitionsThatAre('offline', 'without')} a leader: no reads, no writes.${downBrokersText}`);
  if (refusing > 0) {
    const rejectedWritesText = `${partitionsThatAre('refusing', 'refuses', 'refuse')} writes with acks=all`;
    return {
      ...errorSummary(`${rejectedWritesText}: fewer replicas are in sync than min.insync.replicas.${downBrokersText}`),
      unfelt: `${rejectedWritesText}.`,
    };
  }
  const { unavailableForMs } = facts.workload;
  const blockedMs = unavailableForMs === null ? 0 : unavailableForMs + extrapolatedMs;
  if (blockedMs >= announcedPauseMsMin)
    return {
      ...errorSummary(`The demo has written nothing for ${formatDuration(blockedMs)}.${downBrokersText}`),
      screenReaderText: `The demo can’t write.${downBrokersText}`,
    };
  const waiting = countUnreachablePartitions(model, hidden);
  if (waiting > 0)
    return errorSummary(`Clients cannot reach the leader of ${plural(waiting, 'partition')}.${downBrokersText}`);
  if (lacksController(facts)) {
    return errorSummary(`No active controller: nothing can be created, changed or elected.${downBrokersText}`);
  }
  const short = `${partitionsThatAre('underReplicated', 'has', 'have')} fewer in-sync replicas than configured.`;
  if (down.length > 0) return warningSummary(`${brokersText(down)}${underReplicated > 0 ? ` ${short}` : ''}`);
  if (underReplicated > 0) return warningSummary(short);
  if (facts.faults.length > 0)
    return warningSummary(
      `${plural(facts.faults.length, 'fault')} ${facts.faults.length === 1 ? 'is' : 'are'} active.`,
    );
  // The journal reports a failure before the next sample does.
  const episode = facts.results?.at(-1)?.episode;
  if (episode?.endMs === null && (model.events.at(-1)?.monotonicMs ?? 0) > facts.monotonicMs - sampleDelayMsMax)
    return warningSummary('The cluster has not fully recovered.');
  const ofMovingTopics = [...model.partitions.values()].filter((list) => summarizePartitions(list).moving > 0).flat();
  const moves = computeReassignmentProgress(ofMovingTopics);
  if (moves.obstacle !== undefined) return warningSummary(moves.obstacle);
  if (moves.partitions > 0) {
    const hiddenMoves = computeReassignmentProgress(ofMovingTopics.filter(({ topic }) => hidden.hasTopic(topic)));
    const screenReaderText = 'All brokers are up. Partitions are moving.';
    return {
      sentence: `All brokers are up. ${describeReassignmentProgress(moves, hiddenMoves.partitions)}.`,
      tone: 'good',
      screenReaderText,
    };
  }
  const all = brokers.length === 1 ? 'The broker is' : `All ${brokers.length} brokers are`;
  const scope = status === 'visiblyReady' ? ` of ${visibleTopicsPhrase}` : '';
  return { sentence: `${all} up, and every replica${scope} is in sync.`, tone: 'good' };
}

function isCut({ facts }: ClusterModel, one: LinkEnd, other: LinkEnd): boolean {
  return computeLinkCondition(facts.faults, one, other).isCut || computeLinkCondition(facts.faults, other, one).isCut;
}

/** Whether a local node's process is dead or frozen. A broker keeps serving during a controlled shutdown. */
function isSilent({ process }: BrokerView): boolean {
  return process !== 'running' && process !== 'stopping';
}

/** Whether no voter of a local cluster can reach a majority of the voters. */
function isQuorumLost(model: ClusterModel): boolean {
  const { voterIds = [] } = model.facts.quorum;
  if (model.facts.external !== null || voterIds.length === 0) return false;
  const running = voterIds.filter((id) => !listClusterNodes(model).some((node) => node.id === id && isSilent(node)));
  const reachedBy = (id: number) => running.filter((other) => other === id || !isCut(model, id, other));
  return !running.some((id) => reachedBy(id).length > voterIds.length / 2);
}

/** Counts the visible partitions whose leader is dead, frozen or cut off from the clients, and not yet replaced. */
function countUnreachablePartitions(model: ClusterModel, hidden: HiddenResources): number {
  if (model.facts.external !== null) return 0;
  const unreachable = model.brokers.filter((broker) => isSilent(broker) || isCut(model, broker.id, 'clients'));
  if (unreachable.length === 0) return 0;
  return model.topics
    .flatMap(({ topic }) => (hidden.hasTopic(topic) ? [] : (model.partitions.get(topic) ?? [])))
    .filter(({ leader }) => unreachable.some(({ id }) => id === leader)).length;
}

function errorSummary(sentence: string): ClusterStatusSummary {
  return { sentence, tone: 'bad' };
}

function warningSummary(sentence: string): ClusterStatusSummary {
  return { sentence, tone: 'warn' };
}

function brokersText(brokers: readonly BrokerView[]): string {
  const describe = (node: BrokerView): string =>
    `${node.isDedicatedController ? 'controller' : 'broker'} ${node.id} ${brokerStatusPhrases[brokerStatus(node)]}`;
  return `${capitalize(formatList(brokers.map(describe)))}.`;
}

function countPartitions(
  topics: Iterable<readonly PartitionView[]>,
): Pick<TopicHealthSummary, 'offline' | 'underReplicated' | 'refusing'> {
  const sum = { offline: 0, underReplicated: 0, refusing: 0 };
  for (const list of topics) {
    const { offline, underReplicated, refusing } = summarizePartitions(list);
    sum.offline += offline;
    sum.underReplicated += underReplicated;
    sum.refusing += refusing;
  }
  return sum;
}
