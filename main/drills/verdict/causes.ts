// Explains each harm of a run from what its clients and the journal observed. A harm without evidence gets no cause.

import { maxBlockMs } from '../../clients/client-producer.ts';
import type { ConsumerIncident } from '../../clients/consumer/group-member-options.ts';
import type { ConsumerGroupWorkload } from '../../clients/group-load.ts';
import type { PacedProducer } from '../../clients/paced-producer.ts';
import type { ClientOutage, LostRecord, ProducerWait } from '../../contract/drill-views.ts';
import type { Episode, RepairWait } from '../../contract/episode-views.ts';
import { capitalize, formatList, formatPeriod, plural } from '../../core/format.ts';
import { offsetsTopic } from '../../core/internal-topics.ts';
import { pauseMsMin } from '../../core/pauses.ts';
import { findLongestRepairWait, formatBrokers, repairWaitReasons } from '../../results/episodes/episode-words.ts';
import { clipPeriods, durationOf } from '../../results/episodes/periods.ts';
import type { DrillAction } from '../drill-plan.ts';
import type { DrillVerdictInput } from './evidence.ts';
import type { DrillMeasures } from './measures.ts';
import { coordinatorPartition } from '../../wire/protocol/partitioning.ts';
import { describeFault } from '../../core/fault-text.ts';

type Findings = DrillVerdictInput & {
  readonly measures: DrillMeasures;
  readonly gaps: readonly ClientOutage[];
  readonly episodes: readonly Episode[];
  readonly lostRecords: readonly LostRecord[];
};
/** The sentences about each measure. A sentence whose evidence is missing is false. */
type Explanations = Readonly<Record<string, readonly (string | false)[]>>;

type Pause = Pick<ClientOutage, 'fromMs' | 'toMs'>;

/** Returns the causes by measure and client, such as `lost.checkout`. */
export function explainHarms(findings: Findings): Record<string, string> {
  const { clients, measures, episodes } = findings;
  const causes: Record<string, string> = {};
  const add = (suffix: string, explanations: Explanations): void => {
    for (const [measure, sentences] of Object.entries(explanations)) {
      const text = sentences.filter((sentence) => sentence !== false).join(' ');
      if ((measures[measure + suffix] ?? 0) > 0 && text !== '') causes[measure + suffix] = text;
    }
  };
  for (const [name, producer] of clients.producers) add(`.${name}`, explainProducer(producer, findings));
  for (const [name, group] of clients.groups) add(`.${name}`, explainGroup(group, findings));
  for (const [name, { plan }] of clients.copiers) {
    add(`.${name}`, {
      copiesLost: [plan.mode === 'at-most-once' && 'It commits its offsets before it writes the copies.'],
      copiesDuplicated: [plan.mode === 'at-least-once' && 'It writes the copies before it commits its offsets.'],
      workedAgain: ['Work outside Kafka is repeated for every record whose offset was not committed.'],
    });
  }
  const wait = findLongestRepairWait(episodes);
  add('', { offlineMs: [wait !== null && describeRepairWait(wait.reason)] });
  return causes;
}

const describeRepairWait = (reason: RepairWait['reason']): string =>
  `No replica could take over, because ${repairWaitReasons[reason]}.`;

function explainProducer(producer: PacedProducer, findings: Findings): Explanations {
  const {
    plan: { settings },
    failureCounts,
    sentRecords,
  } = producer;
  const errors = formatList([...new Set(sentRecords.flatMap(({ error }) => error ?? []))]);
  return {
    lost: explainLoss(producer, findings),
    failed: [
      failureCounts.has('expired') && `Its delivery.timeout.ms of ${formatPeriod(settings.deliveryTimeoutMs)} expired.`,
      failureCounts.has('blocked') &&
        `Its buffer stayed full until max.block.ms of ${formatPeriod(maxBlockMs)} expired.`,
      failureCounts.has('retries') && `It got ${errors}, and had no retry left (retries=${settings.retries}).`,
      failureCounts.has('rejected') && `The broker rejected them with ${errors}.`,
      failureCounts.has('closed') && 'The drill closed the producer while it was still retrying.',
    ],
    failedButWritten: ['The leader had stored the batch, but no acknowledgement reached the producer in time.'],
    unsent: ['Its buffer.memory was full, which blocks an application in send().'],
    duplicated: [!settings.enableIdempotence && 'It retried writes that were already stored, and idempotence is off.'],
    reordered: [
      !settings.enableIdempotence && 'Later batches overtook a retried or delayed one, and idempotence is off.',
    ],
    writesUnavailableMs: explainWritePause(producer, findings),
  };
}

function explainLoss(
  { plan }: PacedProducer,
  { lostRecords, events, originMs, prefix, deltas }: Findings,
): (string | false)[] {
  const lost = lostRecords.filter(({ producer }) => producer === plan.name);
  const partitions = new Set(lost.map(({ partition }) => partition));
  const isAffected = (each: { readonly topic: string; readonly partition: number }) =>
    each.topic === prefix + plan.topic && partitions.has(each.partition);
  const leaders = new Set(
    deltas.flatMap(({ delta }) => delta.partitions?.filter(isAffected) ?? []).map(({ leader }) => leader),
  );
  const later = events.flatMap(({ entry, monotonicMs }) =>
    monotonicMs - originMs >= (lost[0]?.acknowledgedAtMs ?? Infinity) ? entry : [],
  );
  const listLeaders = (kind: 'process.wiped' | 'process.powerLost') =>
    later.flatMap((entry) => (entry.kind === kind && leaders.has(entry.brokerId) ? entry.brokerId : []));
  const [wiped, powerless] = [listLeaders('process.wiped'), listLeaders('process.powerLost')];
  const unclean = later.flatMap((entry) =>
    entry.kind === 'partition.leaderElected' && entry.unclean && isAffected(entry) ? entry.leader : [],
  );
  const { acks } = plan.settings;
  // The failure of a disk explains a loss only if no replica with the records could take over.
  const hadNoSuccessor = acks === 'all' || unclean.length > 0;
  const wasAlone = lost.some(({ partition, acknowledgedAtMs }) => {
    const state = deltas
      .flatMap(({ atMs, delta }) => (atMs <= acknowledgedAtMs ? (delta.partitions ?? []) : []))
      .findLast((each) => isAffected(each) && each.partition === partition);
    return state?.inSyncMin === 1 && state.inSyncReplicas.length === 1 && state.replicas.length > 1;
  });
  return [
    acks === 'all' && wasAlone && 'With min.insync.replicas=1, the leader acknowledged records that no follower had.',
    hadNoSuccessor && wiped.length > 0 && `${capitalize(formatBrokers(wiped))} returned with an empty disk.`,
    hadNoSuccessor &&
      powerless.length > 0 &&
      `${capitalize(formatBrokers(powerless))} lost power before they were flushed to disk.`,
    unclean.length > 0 &&
      (unclean.every((id) => [...wiped, ...powerless].includes(id))
        ? `No replica was known to be complete, so ${formatBrokers(unclean)} became the leader without them.`
        : `${capitalize(formatBrokers(unclean))} became the leader without them, in an unclean election.`),
    acks === 1 &&
      unclean.length === 0 &&
      'With acks=1, a leader acknowledged them alone, and the next leader did not have them.',
    acks === 0 && 'With acks=0, a record counts as written as soon as it is sent.',
  ];
}

function findLongestGap({ gaps }: Findings, client: string, kind: ClientOutage['kind']): ClientOutage | undefined {
  const own = gaps.filter((gap) => gap.client === client && gap.kind === kind);
  return own.sort((one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs))[0];
}

/** Whether some periods cover at least a third of a pause, and so are a main part of it. */
function isMainPart(periods: Parameters<typeof clipPeriods>[0], gap: Pause): boolean {
  return (
    clipPeriods(periods, gap).reduce((sum, each) => sum + durationOf(each, gap.toMs), 0) >= (gap.toMs - gap.fromMs) / 3
  );
}

const noQuorumCause = 'The quorum had no majority, so no leader or ISR could change.';
const lacksQuorum = (episodes: readonly Episode[], pause: Pause): boolean =>
  isMainPart(
    episodes.flatMap(({ quorumLosses }) => quorumLosses ?? []),
    pause,
  );

/** Returns the sentences, or if there is none, names the faults that were active during the pause. */
function orActiveFaults(sentences: (string | false)[], pause: Pause, { episodes }: Findings): (string | false)[] {
  const faults = episodes
    .flatMap(({ failures }) => failures)
    .flatMap((each) =>
      each.kind === 'fault' && isMainPart([{ fromMs: each.atMs, toMs: each.repairedAtMs }], pause)
        ? describeFault(each.fault)
        : [],
    );
  if (faults.length === 0 || sentences.some((sentence) => sentence !== false)) return sentences;
  return [`This was during the fault “${faults[0]}”${faults.length === 1 ? '' : ` and ${faults.length - 1} more`}.`];
}

function explainOfflinePartition(gap: ClientOutage, { episodes }: Findings): string | false {
  const outages = episodes.flatMap((each) => each.outages).filter(({ partition }) => partition === gap.partition);
  const wait = outages.flatMap(({ waits }) => waits).find((each) => isMainPart([each], gap));
  if (wait !== undefined) return describeRepairWait(wait.reason);
  if (lacksQuorum(episodes, gap)) return noQuorumCause;
  const [outage] = clipPeriods(outages, gap).filter((each) => durationOf(each, gap.toMs) >= pauseMsMin);
  if (outage === undefined) {
    const election = episodes
      .flatMap(({ elections }) => elections)
      .find(
        ({ of, leader, decidedAtMs }) =>
          of === gap.partition && leader >= 0 && decidedAtMs >= gap.fromMs && decidedAtMs <= gap.toMs,
      );
    return (
      election !== undefined &&
      gap.isSlow !== true &&
      `The leadership of ${gap.partition} moved to broker ${election.leader}.`
    );
  }
  return `Partition ${gap.partition} had no working leader${outage.leader === null ? '' : ` until broker ${outage.leader} ${outage.leader === outage.previousLeader ? 'returned' : 'took over'}`}.`;
}

function explainWritePause(
  { plan, expiredTimeouts, failureCounts }: PacedProducer,
  findings: Findings,
): (string | false)[] {
  const gap = findLongestGap(findings, plan.name, 'writes');
  if (gap === undefined) return [];
  const { requestTimeoutMs, acks } = plan.settings;
  const waitsFor = (reason: ProducerWait['reason']) => gap.waits?.filter((wait) => wait.reason === reason) ?? [];
  const offline = explainOfflinePartition(gap, findings);
  const hasTimedOut = expiredTimeouts.has('request.timeout.ms') && gap.isSlow !== true;
  const timedOut = hasTimedOut
    ? waitsFor('response').find(({ fromMs, toMs }) => toMs - fromMs >= requestTimeoutMs * 0.9)
    : undefined;
  const hasShrunk = findings.events.some(
    ({ entry, monotonicMs }) =>
      entry.kind === 'partition.isrShrunk' &&
      `${entry.topic}-${entry.partition}` === gap.partition &&
      monotonicMs - findings.originMs >= gap.fromMs + pauseMsMin &&
      monotonicMs - findings.originMs <= gap.toMs + pauseMsMin,
  );
  const hasQuota = findings.plan.steps.some(({ action }) => action.kind === 'quota' && action.producer === plan.name);
  const moved = findings.deltas
    .flatMap(({ atMs, delta }) => (atMs >= gap.fromMs && atMs <= gap.toMs ? (delta.partitions ?? []) : []))
    .find(({ move }) => move !== undefined);
  const sentences = orActiveFaults(
    [
      offline,
      offline === false && hasQuota && 'It had a quota, which makes brokers delay it.',
      offline === false && failureCounts.has('rejected') && 'The broker rejected its records.',
      offline === false &&
        acks === 'all' &&
        hasShrunk &&
        isMainPart(waitsFor('response'), gap) &&
        'With acks=all, the leader waited for a follower until that left the ISR.',
      waitsFor('refused').length > 0 &&
        'No write could succeed while fewer replicas were in sync than min.insync.replicas requires.',
      timedOut !== undefined &&
        `The producer waited for broker ${timedOut.brokerId} until its request.timeout.ms of ${formatPeriod(requestTimeoutMs)} expired.`,
    ],
    gap,
    findings,
  );
  return [
    ...sentences,
    offline === false && moved !== undefined && `Meanwhile, a reassignment was copying ${moved.topic}.`,
  ];
}

const replicationCause =
  'Consumers see a record only when every in-sync replica has it, even with acks=1, and a follower was behind.';

const hasEarlyAcknowledgements = (topic: string, { plan }: Findings): boolean =>
  plan.producers.some((each) => each.topic === topic && each.settings.acks === 1);

const describePollTimeout = ({ settings }: ConsumerGroupWorkload['plan']): string =>
  `A consumer exceeded its max.poll.interval.ms of ${formatPeriod(settings.maxPollIntervalMs)}`;

function explainGroup(group: ConsumerGroupWorkload, findings: Findings): Explanations {
  const { name, topic, settings, offsetReset, worksInBackground } = group.plan;
  const { plan, measures, logs, prefix } = findings;
  const saw = (incident: ConsumerIncident) => group.observations.incidents.some(({ kind }) => kind === incident);
  const hasStep = (kind: DrillAction['kind']) =>
    plan.steps.some(
      ({ action }) =>
        action.kind === kind &&
        ('group' in action ? action.group === name : 'topic' in action && action.topic === topic),
    );
  const splitsKeys = [...plan.producers, ...plan.steps.map(({ action }) => action)].some(
    (each) => 'keys' in each && typeof each.keys === 'object' && (each.keys.suffixes ?? 1) > 1,
  );
  const outOfRange = `Its position was no longer in the log, so it followed auto.offset.reset=${offsetReset}.`;
  const pollTimeout = describePollTimeout(group.plan);
  const { skippedAtStart } = group.observations;
  const hasChangedOwner =
    hasStep('crashMember') || (group.rebalances > 0 && !hasStep('resetOffsets') && !saw('pollTimeout'));
  return {
    skipped: [
      saw('startedAtEnd') &&
        `It had no committed offset for ${hasStep('addPartitions') ? 'the new partitions' : 'their partition'}, and auto.offset.reset=latest starts at the end.`,
      logs.some((log) => log.topic === prefix + topic && log.logStartOffset > 0) &&
        saw('outOfRange') &&
        'Retention deleted records before the group had read them.',
      saw('outOfRange') && offsetReset === 'latest' && outOfRange,
      saw('truncated') &&
        hasStep('recreateTopic') &&
        'It took the recreated topic for a truncated log, and continued at its end.',
      worksInBackground &&
        hasStep('crashMember') &&
        'Auto-commit covered records that still waited for the worker thread when the consumer crashed.',
      hasStep('resetOffsets') && 'Its offsets were reset.',
      skippedAtStart > 0 &&
        `It first joined after ${plural(skippedAtStart, 'record')} had been written, which auto.offset.reset=latest skips without any failure.`,
    ],
    deliveredAgain: [
      hasStep('resetOffsets') && 'Its offsets were reset.',
      saw('outOfRange') && offsetReset === 'earliest' && outOfRange,
      saw('pollTimeout') && `${pollTimeout}, and could not commit its work.`,
      hasChangedOwner &&
        `After a rebalance it resumed at its last commit, and it commits every ${formatPeriod(settings.autoCommitIntervalMs)} (auto.commit.interval.ms).`,
    ],
    overtaken: [
      hasStep('addPartitions') && 'The new partition count moved keys to other partitions.',
      splitsKeys && 'Suffixes spread the records of one key over several partitions.',
    ],
    crashes: ['Every consumer that took over the partition met the same record, and could not process it.'],
    readsUnavailableMs: explainReadStall(group, findings),
    commitsUnavailableMs: [explainCoordinatorWait(group, findings)],
    readDelayMs: [
      hasEarlyAcknowledgements(topic, findings) &&
        group.observations.unreplicatedMs >= Math.max(pauseMsMin, measures[`readDelayMs.${name}`] ?? 0) / 4 &&
        replicationCause,
    ],
  };
}

function explainReadStall({ plan, observations }: ConsumerGroupWorkload, findings: Findings): (string | false)[] {
  const gap = findLongestGap(findings, plan.name, 'reads');
  if (gap === undefined) return [];
  const period = { fromMs: findings.originMs + gap.fromMs, toMs: findings.originMs + gap.toMs };
  const partition = Number(gap.partition.split('-').at(-1));
  const isAdded = findings.plan.topics.some(({ name, partitions }) => name === plan.topic && partition >= partitions);
  const reason = observations.findStallReason(partition, period);
  const offline = explainOfflinePartition(gap, findings);
  const hasCrash = findings.clients.marks.some(
    ({ client, text, atMs }) =>
      client.startsWith(`${plan.name}-`) && text.startsWith('crashed without') && atMs <= gap.toMs,
  );
  const sessionMs =
    plan.protocol === 'classic'
      ? plan.settings.sessionTimeoutMs
      : findings.timeoutsMs?.['group.consumer.session.timeout.ms'];
  return orActiveFaults(
    [
      offline,
      reason === 'transaction' &&
        'With read_committed, it cannot read past an open transaction until that is committed, aborted or reaches its transaction.timeout.ms.',
      reason === 'replication' &&
        offline === false &&
        hasEarlyAcknowledgements(plan.topic, findings) &&
        replicationCause,
      reason === 'hung' && 'A consumer stopped processing, but kept its partitions.',
      reason === 'unowned' &&
        (hasCrash && sessionMs !== undefined
          ? `A crashed consumer keeps its partitions until its session timeout of ${formatPeriod(sessionMs)} expires.`
          : isAdded
            ? `The group had not yet taken on the new partition ${gap.partition}.`
            : `No consumer was assigned ${gap.partition}.`),
      observations.incidents.some(
        ({ kind, atMs }) =>
          kind === 'pollTimeout' && atMs <= period.toMs && (reason === 'unowned' || atMs >= period.fromMs),
      ) && `${describePollTimeout(plan)}, and left the group.`,
      observations.incidents.some(
        ({ kind, atMs }) => kind === 'fetchTimeout' && atMs >= period.fromMs && atMs <= period.toMs + 1,
      ) &&
        `A consumer waited for a silent broker until its request.timeout.ms of ${formatPeriod(plan.settings.requestTimeoutMs)} expired.`,
    ],
    gap,
    findings,
  );
}

function explainCoordinatorWait(
  { plan, observations }: ConsumerGroupWorkload,
  { snapshot, deltas, originMs, prefix, episodes }: Findings,
): string | false {
  const [wait] = observations.coordinatorWaits.toSorted(
    (one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs),
  );
  if (wait === undefined) return false;
  if (lacksQuorum(episodes, { fromMs: wait.fromMs - originMs, toMs: wait.toMs - originMs })) return noQuorumCause;
  const stateAt = (monotonicMs: number) => {
    const updates = deltas.flatMap(({ atMs, delta }) =>
      originMs + atMs <= monotonicMs ? (delta.partitions ?? []) : [],
    );
    const states = [...(snapshot?.partitions ?? []), ...updates].filter(({ topic }) => topic === offsetsTopic);
    const latest = new Map(states.map((each) => [each.partition, each]));
    return latest.size === 0 ? undefined : latest.get(coordinatorPartition(prefix + plan.name, latest.size));
  };
  const [before, during, after] = [wait.fromMs - pauseMsMin, (wait.fromMs + wait.toMs) / 2, wait.toMs + pauseMsMin].map(
    stateAt,
  );
  if (before === undefined || during === undefined || after === undefined) return false;
  const subject = `Its partition of ${offsetsTopic}`;
  if (during.leader < 0)
    return `${subject} was offline${during.replicas.length === 1 ? ', and has only one replica (offsets.topic.replication.factor)' : ''}.`;
  if (during.inSyncReplicas.length < (during.inSyncMin ?? 1))
    return `${subject} had fewer in-sync replicas than min.insync.replicas requires.`;
  if (before.leader < 0 || after.leader < 0) return false;
  if (before.leader !== after.leader)
    return `Its coordinator moved from broker ${before.leader} to broker ${after.leader}${wait.toMs - wait.fromMs >= plan.settings.requestTimeoutMs ? `, and a silent broker holds a request for its request.timeout.ms of ${formatPeriod(plan.settings.requestTimeoutMs)}` : ''}.`;
  return (
    after.inSyncReplicas.length < before.inSyncReplicas.length &&
    `${subject} waited for a follower until that left the ISR.`
  );
}
