// Summarizes the cluster's state in one headline, which leads with the most serious problem.

import { describeRejectedLogin, visibleTopicsPhrase } from '../../../../main/contract/coverage.ts';
import type { BrokerView } from '../../../../main/contract/views.ts';
import { capitalize } from '../../../../main/core/text/format.ts';
import { announcedPauseMsMin, unexplainedPauseMsMin } from '../../../../main/core/clients/pauses.ts';
import type { EventTone } from '../../../../main/results/timeline/journal-sentences.ts';
import { quorumLostText } from '../../../../main/results/episodes/episode-words.ts';
import { formatDuration, formatList } from '../../../text/format.ts';
import { judgeModel } from '../../../state/cluster-status.ts';
import { listClusterNodes, type ClusterModel } from '../../../state/cluster-model.ts';
import { computeReassignmentProgress, describeReassignmentProgress } from '../../topics/partition-moves.ts';
import { type BrokerStatus, brokerStatus, summarizePartitions } from '../../../state/replica-rows.ts';
import { findHiddenResources } from '../../../state/hidden-topics.ts';
import type { ClusterReason } from '../../../../main/contract/cluster-reasons.ts';
import { describeClusterReason } from '../../../../main/contract/cluster-reason-words.ts';
import { findStateAt, selectHistory } from '../../../../main/results/history/client-history.ts';
import { listLiveHistories } from '../../../../main/results/history/live-history.ts';
import type { DeclaredService } from '../../../../main/contract/declared-services.ts';
import { areAllStopped, listTroubles } from '../../../state/declared-troubles.ts';
import { describeOtherTroubles, type ServiceTrouble } from '../../../../main/results/history/service-trouble.ts';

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
  /** The line below the sentence. */
  readonly note?: string;
  /** The services in trouble, if the brokers are healthy. The sentence is about the first. */
  readonly troubles?: readonly ServiceTrouble[];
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
  unpowered: 'is down',
  crashed: 'is down (crashed)',
  absent: 'is gone',
  unreachable: 'is not responding',
};

/**
 * Builds the headline for the cluster's current state. `extrapolatedMs` is the time since the last cluster update, and
 * is added to the reported duration of a write outage. `dismissedKeys` name the troubles of services that it leaves out.
 */
export function buildClusterStatusSummary(
  model: ClusterModel,
  extrapolatedMs: number,
  hidden = findHiddenResources(model.topics),
  dismissedKeys: readonly string[] = [],
  declared: readonly DeclaredService[] = [],
): ClusterStatusSummary {
  const { facts, brokers } = model;
  const { status, reasons } = judgeModel(model, hidden.hasTopic);
  if (status === 'routeDown')
    return errorSummary('The tunnel is down, not necessarily the cluster. The page shows the last known state.');
  if (status === 'unreachable') return errorSummary('No broker is responding. The page shows the last known state.');
  if (status === 'unknown') return warningSummary('The last poll failed. The page shows the last known state.');
  if (status === 'loginRejected') {
    const rejection = capitalize(describeRejectedLogin(facts.external?.brokersRejectingLogin ?? []));
    return warningSummary(`${rejection}, so some figures are old. Check the connection’s settings.`);
  }
  if (status === 'starting') return { sentence: 'The cluster is starting.', tone: 'plain' };
  if (status === 'stopping') return { sentence: 'The cluster is shutting down.', tone: 'plain' };
  if (status === 'failed') return errorSummary('The cluster is not running.');
  const [worst] = reasons;
  const down = listClusterNodes(model).filter(({ id }) =>
    reasons.some((each) => each.kind === 'node-down' && each.id === id),
  );
  const downBrokersText = down.length === 0 ? '' : ` ${brokersText(down)}`;
  if (worst?.kind === 'quorum-lost') return errorSummary(`${quorumLostText}${downBrokersText}`);
  if (worst?.kind === 'offline') return errorSummary(`${describe(worst)}: no reads, no writes.${downBrokersText}`);
  if (worst?.kind === 'below-minimum') {
    return {
      ...errorSummary(`${describe(worst)}: fewer replicas are in sync than min.insync.replicas.${downBrokersText}`),
      unfelt: `${describe(worst)}.`,
    };
  }
  const demo = selectHistory(listLiveHistories(model), { role: 'workload', name: '' });
  const pause = findStateAt(demo, facts.monotonicMs + extrapolatedMs, ({ state }) => state === 'paused');
  const pausedMs = demo.waitingSinceMs === undefined ? 0 : (pause?.durationMs ?? 0);
  const episode = facts.results?.at(-1)?.episode;
  const hasFailure = worst !== undefined || episode?.endMs === null;
  if (pausedMs >= (hasFailure ? announcedPauseMsMin : unexplainedPauseMsMin))
    return {
      ...errorSummary(`The demo has written nothing for ${formatDuration(pausedMs)}.${downBrokersText}`),
      screenReaderText: `The demo can’t write.${downBrokersText}`,
    };
  if (worst?.kind === 'leader-unreachable') return errorSummary(`${describe(worst)}.${downBrokersText}`);
  if (worst?.kind === 'no-controller') {
    return errorSummary(`No active controller: nothing can be created, changed or elected.${downBrokersText}`);
  }
  const lagging = reasons.find(({ kind }) => kind === 'under-replicated');
  if (worst?.kind === 'node-down')
    return warningSummary(`${brokersText(down)}${lagging ? ` ${describe(lagging)}.` : ''}`);
  if (worst?.kind === 'under-replicated' || worst?.kind === 'faults') return warningSummary(`${describe(worst)}.`);
  // The journal reports a failure before the next sample does.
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
  const sentence = `${all} up, and every replica${scope} is in sync.`;
  const troubles = listTroubles(model, declared).filter(({ key }) => !dismissedKeys.includes(key));
  const [trouble] = troubles;
  if (trouble === undefined && areAllStopped(declared, model))
    return { sentence: 'Your project’s services are stopped.', note: sentence, tone: 'good' };
  if (trouble === undefined) return { sentence, tone: 'good' };
  return {
    sentence: trouble.sentence,
    note: [trouble.detail, describeOtherTroubles(troubles.slice(1)), trouble.detail ? '' : sentence]
      .filter(Boolean)
      .join(' '),
    tone: trouble.isAlarming ? 'warn' : 'good',
    screenReaderText: `${trouble.name} ${trouble.isAlarming ? 'has a problem' : 'has stopped'}. ${sentence}`,
    troubles,
  };
}

const describe = (reason: ClusterReason): string => capitalize(describeClusterReason(reason));

function errorSummary(sentence: string): ClusterStatusSummary {
  return { sentence, tone: 'bad' };
}

function warningSummary(sentence: string): ClusterStatusSummary {
  return { sentence, tone: 'warn' };
}

function brokersText(brokers: readonly BrokerView[]): string {
  const describeNode = (node: BrokerView): string =>
    `${node.isDedicatedController ? 'controller' : 'broker'} ${node.id} ${brokerStatusPhrases[brokerStatus(node)]}`;
  return `${capitalize(formatList(brokers.map(describeNode)))}.`;
}
