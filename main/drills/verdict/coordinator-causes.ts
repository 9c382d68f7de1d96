// Explains the pauses in which a group or a copier may have waited for its coordinator.

import type { PartitionView } from '../../contract/views.ts';
import { formatPeriod } from '../../core/text/format.ts';
import { offsetsTopic, transactionsTopic } from '../../core/partitions/internal-topics.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import type { CopierWorkload } from '../clients/copier-load.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import { lengthOf } from '../clients/pause-meter.ts';
import type { CauseSentence } from './cause-sentence.ts';
import { explainOfflineFollower } from './failed-directories.ts';
import { explainDowntime, explainRecovery } from './copier-causes.ts';
import type { Findings } from './findings.ts';
import { findPartitionsAt, formatPartitionName, lacksReplicas } from './partition-states.ts';
import {
  explainOfflinePartition,
  findLongestGap,
  findStatedPart,
  lacksQuorum,
  explainQuorumLoss,
  orActiveFaults,
  type Pause,
} from './pause-causes.ts';
import { hasOccurred } from './run-events.ts';

export function explainCoordinatorWait(
  { plan, observations }: ConsumerGroupWorkload,
  findings: Findings,
): CauseSentence[] {
  const { originMs, episodes } = findings;
  const [wait] = observations.coordinatorWaits.toSorted((one, other) => lengthOf(other) - lengthOf(one));
  if (wait === undefined) return [];
  const pause = { fromMs: wait.fromMs - originMs, toMs: wait.toMs - originMs };
  if (lacksQuorum(episodes, pause)) return [explainQuorumLoss(episodes, pause)];
  const client = { name: plan.name, requestTimeoutMs: plan.settings.requestTimeoutMs };
  return orActiveFaults([explainCoordinator(offsetsTopic, client, pause, findings)], pause, findings);
}

export function explainCopierPause(copier: CopierWorkload, findings: Findings): CauseSentence[] {
  const { plan } = copier;
  const gap = findLongestGap(findings, plan.name, 'results');
  if (gap === undefined) return [];
  const downtime = explainDowntime(copier, findStatedPart(gap, findings), findings);
  const wasDown = downtime.some((each) => each !== false);
  // A copier serves its partitions in turn, so any partition of its input or output can hold up the others.
  const partitions = [plan.from, plan.to].flatMap((topic) => [
    ...findPartitionsAt(findings.prefix + topic, (gap.fromMs + gap.toMs) / 2, findings).values(),
  ]);
  const leaderless = partitions.find(({ leader }) => leader < 0);
  if (leaderless !== undefined && !wasDown) {
    const partition = `${leaderless.topic}-${leaderless.partition}`;
    return [`Partition ${partition} was offline.`, explainOfflinePartition({ ...gap, partition }, findings)];
  }
  const offline = partitions
    .map(({ topic, partition }) => explainOfflinePartition({ ...gap, partition: `${topic}-${partition}` }, findings))
    .find((cause) => cause !== false);
  const coordinators =
    plan.mode === 'exactly-once' ? ([transactionsTopic, offsetsTopic] as const) : ([offsetsTopic] as const);
  const ofCoordinators = coordinators.map((topic) => explainCoordinator(topic, { name: plan.name }, gap, findings));
  const ofOutput = partitions.find((each) => each.topic === findings.prefix + plan.to && lacksReplicas(each));
  const causes = orActiveFaults(
    [
      ...downtime,
      ...ofCoordinators,
      ofOutput !== undefined &&
        `Partition ${ofOutput.topic}-${ofOutput.partition} had fewer in-sync replicas than min.insync.replicas requires.`,
      offline ?? false,
    ],
    gap,
    findings,
  );
  return causes.some((each) => each !== false) ? causes : [explainRecovery(copier, gap, findings)];
}

const coordinatorTerms = {
  [offsetsTopic]: { role: 'coordinator', factor: 'offsets.topic.replication.factor', minimum: 'min.insync.replicas' },
  [transactionsTopic]: {
    role: 'transaction coordinator',
    factor: 'transaction.state.log.replication.factor',
    minimum: 'transaction.state.log.min.isr',
  },
} as const;

/** Explains a pause from the partition of an internal topic in which the client's coordinator keeps its state. */
function explainCoordinator(
  topic: keyof typeof coordinatorTerms,
  client: { readonly name: string; readonly requestTimeoutMs?: number },
  pause: Pause,
  findings: Findings,
): string | false {
  const stateAt = (atMs: number): PartitionView | undefined => {
    const partitions = findPartitionsAt(topic, atMs, findings);
    if (partitions.size === 0) return undefined;
    return partitions.get(coordinatorPartition(findings.prefix + client.name, partitions.size));
  };
  const during = stateAt((pause.fromMs + pause.toMs) / 2);
  if (during === undefined) return false;
  const { role, factor, minimum } = coordinatorTerms[topic];
  const subject = `Its partition of ${topic}`;
  if (during.leader < 0 && during.replicas.length === 1)
    return `${subject} was offline, and has only one replica (${factor}).`;
  if (during.leader < 0) return `${subject} was offline.`;
  if (lacksReplicas(during)) return `${subject} had fewer in-sync replicas than ${minimum} requires.`;
  const offlineFollower = explainOfflineFollower(formatPartitionName(during), pause, findings);
  if (offlineFollower !== false) return offlineFollower;

  const before = stateAt(pause.fromMs - pauseMsMin);
  const after = stateAt(pause.toMs + pauseMsMin);
  if (before === undefined || after === undefined || before.leader < 0 || after.leader < 0) return false;
  if (before.leader !== after.leader) {
    const move = `Its ${role} moved from broker ${before.leader} to broker ${after.leader}`;
    if (client.requestTimeoutMs === undefined || lengthOf(pause) < client.requestTimeoutMs) return `${move}.`;
    return `${move}, and a silent broker holds a request for its request.timeout.ms of ${formatPeriod(client.requestTimeoutMs)}.`;
  }
  const period = { fromMs: pause.fromMs - pauseMsMin, toMs: pause.toMs + pauseMsMin };
  const hasShrunk = hasOccurred({ subject: formatPartitionName(during), kinds: ['isrRemoval'], ...period }, findings);
  return hasShrunk && !lacksQuorum(findings.episodes, pause) && `${subject} waited until a follower left the ISR.`;
}
