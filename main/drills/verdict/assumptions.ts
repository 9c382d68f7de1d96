// States what a result takes for granted, wherever production could give another answer: the kind of client, a gentle
// default of the drill file, or a limit of the recording.

import { consumerPropertyNames, javaConsumerDefaults } from '../clients/consumer-settings.ts';
import { formatCount, formatDuration, formatList, formatPeriod, plural } from '../../core/text/format.ts';
import { listBrokerConfigWarnings } from '../planning/broker-config-warnings.ts';
import { deltasMax, eventsMax } from '../running/cluster-recording.ts';
import { marksMax } from '../running/drill-clients.ts';
import type { DrillAction } from '../planning/drill-plan.ts';
import { listRoles } from '../planning/roles.ts';
import type { DrillVerdictInput } from './evidence.ts';
import { describeKafkaDifferences, describeRollingRestart } from './kafka-differences.ts';
import { describeLibrdkafka } from './librdkafka.ts';
import type { DrillMeasures } from './measures.ts';
import { describeDefaultMinimumIsr } from './default-minimum-isr.ts';
import { lengthOf, overlapOf } from '../clients/pause-meter.ts';
import { standInNote } from '../../contract/drill-causes.ts';
import type { ClientOutage, DrillVerdict } from '../../contract/drill-views.ts';

const largeValueBytes = 1000;
/** A shorter starvation is stated only if a client was paused during it. */
const starvedMsMin = 1000;

export function listAssumptions(
  evidence: DrillVerdictInput,
  measures: DrillMeasures,
  gaps: readonly ClientOutage[],
): Pick<DrillVerdict, 'assumptions' | 'keyAssumptions'> {
  const key = [
    describeStarvation(evidence, gaps),
    describeDefaultMinimumIsr(evidence),
    ...listBrokerConfigWarnings(evidence.plan).map((warning) => `Warning: ${warning}`),
    describeRollingRestart(evidence),
    describePadding(evidence),
    ...describeScenery(evidence, measures),
    ...describeLimits(evidence),
  ];
  const general = [
    ...(evidence.plan.original?.leftOut ?? []),
    describeDefaultReplicas(evidence),
    ...describeClients(evidence, measures),
    ...describeKafkaDifferences(evidence, measures),
    describeLibrdkafka(evidence, measures),
    evidence.steps.at(-1)?.isCleanUp === true && 'The totals of each client include the drill’s clean-up.',
  ];
  const distinct = (sentences: readonly (string | false)[]) => [...new Set(sentences.filter((each) => each !== false))];
  return { assumptions: distinct([...key, ...general]), keyAssumptions: distinct(key) };
}

function describeStarvation({ starvedPeriods = [] }: DrillVerdictInput, gaps: readonly ClientOutage[]): string | false {
  const totalMs = starvedPeriods.reduce((sum, period) => sum + lengthOf(period), 0);
  const hasPause = starvedPeriods.some((period) => gaps.some((gap) => overlapOf(gap, period) > 0));
  return (
    (hasPause || totalMs >= starvedMsMin) &&
    `This run was starved of CPU for ${formatDuration(totalMs)}, which can cause pauses, timeouts and retries without any fault. Repeat it when the computer is less busy, or with lower rates.`
  );
}

function describeDefaultReplicas({ plan, prefix, steps }: DrillVerdictInput): string | false {
  const topics = plan.topics.filter((each) => each.hasDefaultReplicas && each.replicationFactor > 1 && !each.exists);
  const hasFailure = steps.some(({ kind, client }) => kind === 'fault' && client === undefined);
  if (topics.length === 0 || !hasFailure) return false;
  const counts = topics.map(({ name, replicationFactor }) => `${prefix}${name} has ${replicationFactor} replicas`);
  return `By Highwater’s default, ${formatList(counts)}, because the drill sets no replicationFactor. Apache Kafka’s default is 1.`;
}

function describeClients({ plan, clients }: DrillVerdictInput, measures: DrillMeasures): (string | false)[] {
  const addsPartitions = plan.steps.some(({ action }) => action.kind === 'addPartitions');
  const shortened = [...clients.groups].flatMap(
    ([
      name,
      {
        plan: { settings },
        observations,
      },
    ]) => {
      const hasTimedOut = observations.incidents.some(({ kind }) => kind === 'fetchTimeout');
      const hasCrashed = plan.steps.some(({ action }) => action.kind === 'crashMember' && action.group === name);
      const relevant = [
        (hasCrashed || (measures[`deliveredAgain.${name}`] ?? 0) > 0) && 'autoCommitIntervalMs',
        hasTimedOut && 'requestTimeoutMs',
        addsPartitions && 'metadataMaxAgeMs',
      ] as const;
      return relevant.flatMap((key) =>
        key !== false && settings[key] < javaConsumerDefaults[key]
          ? `${consumerPropertyNames[key]} is ${formatPeriod(settings[key])} instead of ${formatPeriod(javaConsumerDefaults[key])}`
          : [],
      );
    },
  );
  return [
    plan.producers.length + plan.groups.length > 0 &&
      plan.original?.leftOut?.includes(standInNote) !== true &&
      'The drill’s producers and consumers behave like Kafka’s Java client.',
    (measures['elections'] ?? 0) > 0 &&
      plan.producers.some(
        ({ name, settings: { enableIdempotence, acks, retries } }) =>
          !enableIdempotence && acks !== 0 && measures[`${retries === 0 ? 'failed' : 'duplicated'}.${name}`] === 0,
      ) &&
      'Without idempotence, a request that is in flight when its leader fails can be duplicated by a retry, or fail without one. A run may escape that by chance.',
    [...clients.groups.values()].some(
      (group) =>
        group.plan.offsetReset === 'earliest' && group.observations.incidents.some(({ kind }) => kind === 'outOfRange'),
    ) &&
      'A group followed auto.offset.reset=earliest, which is the default of a drill. Java’s default is latest, which skips to the end of the log.',
    plan.groups.some(({ offsetReset }) => offsetReset === 'none') &&
      'A group with auto.offset.reset=none cannot start without committed offsets, so the drill first committed offset 0.',
    shortened.length > 0 && `For its consumers, ${formatList([...new Set(shortened)])}.`,
    plan.steps.some(
      ({ action }) => action.kind === 'recreateTopic' && plan.groups.some(({ topic }) => topic === action.topic),
    ) &&
      'A Java consumer that keeps running while its topic is recreated may take it for a truncated log and skip records, depending on timing.',
    addsPartitions &&
      'A client notices new partitions at its next metadata refresh, by default within 5 minutes. A group with auto.offset.reset=latest skips their first records if a producer notices them earlier.',
  ];
}

function describePadding({ plan }: DrillVerdictInput): string | false {
  return (
    plan.producers.some(
      ({ valueBytes, settings }) => valueBytes >= largeValueBytes && settings.compressionType !== 'none',
    ) && 'The padding of valueBytes compresses to almost nothing. Set compression.type to none where sizes matter.'
  );
}

function describeScenery({ plan, snapshot }: DrillVerdictInput, measures: DrillMeasures): (string | false)[] {
  const hasStep = (matches: (action: DrillAction) => boolean) => plan.steps.some(({ action }) => matches(action));
  const losesPower = hasStep((action) => action.kind === 'broker' && action.verb === 'powerLoss');
  const losesRack = hasStep((action) =>
    (action.kind === 'broker' ? action.targets : action.kind === 'fault' ? listRoles(action.of) : []).some(
      ({ kind }) => kind === 'rack',
    ),
  );
  const wasSpared =
    (measures['elections'] ?? 0) > 0 &&
    plan.producers.some(({ name, settings }) => settings.acks !== 'all' && measures[`lost.${name}`] === 0);
  return [
    plan.activeController !== undefined &&
      plan.activeController !== snapshot?.quorum.leaderId &&
      `Node ${plan.activeController} was not the active controller at the start, because a drill moves that role only on a temporary cluster.`,
    losesPower &&
      plan.deadHosts !== 'silent' &&
      'This run closed the broker’s connections at once. A real power loss leaves them open until request.timeout.ms, as cluster.deadHosts: silent does.',
    losesPower &&
      plan.deadHosts === 'silent' &&
      plan.programs.length > 0 &&
      'The power loss closed the connections of your program, which a dead host would not. Use freeze to leave them open.',
    losesRack &&
      (plan.controllers ?? 0) > 0 &&
      plan.controllerRacks === undefined &&
      'The controllers are in no rack, so the failure of a rack does not affect them. Set cluster.controllerRacks to place them.',
    wasSpared &&
      (plan.linkDelayMs
        ? 'Without acks=all, any change of leader can lose records, although a run may lose none by chance.'
        : 'The links have no delay, so acks=0 and acks=1 lose fewer records than on a real network. Set cluster.linkDelay, for example to 2ms.'),
  ];
}

function describeLimits({ deltas, isJournalComplete, clients, failure }: DrillVerdictInput): (string | false)[] {
  return [
    ...[...clients.groups].map(
      ([name, group]) =>
        failure === null &&
        group.lag() > 0 &&
        `Group “${name}” was still ${plural(group.lag(), 'record')} behind when the run stopped waiting for it, and its counts leave them out.`,
    ),
    deltas.length >= deltasMax &&
      `The replay ends after ${formatDuration(deltas.at(-1)?.atMs ?? 0)}, at the limit of ${formatCount(deltasMax)} updates of the cluster.`,
    isJournalComplete === false &&
      `The run reached the limit of ${formatCount(eventsMax)} events, so its elections and offline times are unknown.`,
    clients.marks.length >= marksMax &&
      `The timeline has only the first ${formatCount(marksMax)} events of the clients.`,
  ];
}
