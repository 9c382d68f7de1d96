// Explains each harm of a run from what its clients and the journal observed. A harm without evidence gets no cause.

import { maxBlockMs } from '../../clients/client-producer.ts';
import type { ConsumerIncident } from '../../clients/consumer/group-member-options.ts';
import type { ConsumerGroupWorkload } from '../../clients/group-load.ts';
import type { PacedProducer } from '../../clients/paced-producer.ts';
import { capitalize, formatList, formatPeriod, plural } from '../../core/format.ts';
import { findLongestRepairWait, formatBrokers } from '../../results/episodes/episode-words.ts';
import type { DrillAction } from '../drill-plan.ts';
import {
  describePollTimeout,
  describeRepairWait,
  explainCoordinatorWait,
  explainCopierPause,
  explainReadDelay,
  explainReadStall,
  explainWritePause,
  type Findings,
} from './pause-causes.ts';

/** The sentences about each measure. A sentence whose evidence is missing is false. */
type Explanations = Readonly<Record<string, readonly (string | false)[]>>;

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
  for (const [name, copier] of clients.copiers) {
    const { plan } = copier;
    add(`.${name}`, {
      copiesUnavailableMs: explainCopierPause(copier, findings),
      copiesLost: [plan.mode === 'at-most-once' && 'It commits its offsets before it writes the copies.'],
      copiesDuplicated: [plan.mode === 'at-least-once' && 'It writes the copies before it commits its offsets.'],
      workedAgain: ['Work outside Kafka is repeated for every record whose offset was not committed.'],
    });
  }
  const wait = findLongestRepairWait(episodes);
  add('', { offlineMs: [wait !== null && describeRepairWait(wait.reason)] });
  return causes;
}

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

function explainGroup(group: ConsumerGroupWorkload, findings: Findings): Explanations {
  const { name, topic, settings, offsetReset, worksInBackground } = group.plan;
  const { plan, logs, prefix } = findings;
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
    commitsUnavailableMs: explainCoordinatorWait(group, findings),
    readDelayMs: [explainReadDelay(group, findings)],
  };
}
