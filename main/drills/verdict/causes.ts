// Explains each harm of a run from what its clients and the journal observed. A harm without evidence gets no cause.

import type { ConsumerIncident } from '../clients/consumer/group-member-options.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { capitalize, formatCount, plural } from '../../core/text/format.ts';
import { findShorterPause, formatShorterPauseKey } from '../../results/timeline/client-gaps.ts';
import { explainCoordinatorWait, explainCopierPause } from './coordinator-causes.ts';
import { explainOfflineTime, explainSessionWait, findLongestGap, listInjectedErrors } from './pause-causes.ts';
import { describeOutOfRange, explainLag, explainReadDelay, explainReadStall } from './read-pause-causes.ts';
import { explainWritePause } from './write-pause-causes.ts';
import type { DrillCauses } from '../../contract/drill-causes.ts';
import type { EpisodeFailure } from '../../contract/episode-views.ts';
import type { ClientOutage } from '../../contract/drill-views.ts';
import { formatMeasureKey } from '../../contract/measures.ts';
import { explainOtherPartitions } from './other-partitions.ts';
import type { Findings } from './findings.ts';
import { listSuspectsByHarm } from './harm-suspects.ts';
import { listActingSteps, separateStartUp } from './start-up.ts';
import { listObservations } from './observations.ts';
import { explainRepeats } from './repeat-causes.ts';
import { explainAbandoned } from './deployment-causes.ts';
import { explainLoss } from './loss-causes.ts';
import { withoutStarvedSuspects, withStarvation } from './starved-harms.ts';
import { blameOperatorChanges } from './blamed-changes.ts';
import { listDefaultHarms } from './default-minimum-isr.ts';
import { describeShares, divideHarm, type BurstMeasure } from './harm-bursts.ts';
import { listOperatorChanges } from './performed-changes.ts';
import { explainFailures } from './failed-records.ts';
import { listStated, namingStep, type CauseSentence, type StatedCause } from './cause-sentence.ts';
import { explainCopies } from './copier-causes.ts';
import { cite, type RunEventKind } from './run-events.ts';

/** The sentences about each measure. */
type Explanations = Readonly<Record<string, readonly CauseSentence[]>>;

/** Some lag and some delay are normal, so they need no cause. */
const normalMeasures = ['maxLag', 'readDelayMs'];

/** Returns the causes by measure and client, such as `lost.checkout`. */
export function explainHarms(findings: Findings): DrillCauses {
  const { clients, measures, episodes } = findings;
  const stated = new Map<string, readonly StatedCause[]>();
  const unexplainedHarms: string[] = [];
  const explain = (key: string, sentences: readonly CauseSentence[]): void => {
    const own = listStated(withStarvation(key, sentences, findings));
    if (own.length > 0) stated.set(key, own);
  };
  const add = (suffix: string, explanations: Explanations): void => {
    for (const [measure, sentences] of Object.entries(explanations)) {
      const key = measure + suffix;
      if ((measures[key] ?? 0) <= 0) continue;
      explain(key, sentences);
      if (!stated.has(key) && !normalMeasures.includes(measure)) unexplainedHarms.push(key);
    }
  };
  for (const [name, producer] of clients.producers) add(`.${name}`, explainProducer(producer, findings));
  for (const [name, producer] of clients.producers) {
    const pause = findShorterPause(name, findings.gaps);
    if (pause !== undefined) explain(formatShorterPauseKey(name), explainWritePause(producer, findings, pause));
  }
  const { startUpHarms, pausesAfterStartUp } = separateStartUp(findings);
  for (const [name, group] of clients.groups) {
    add(`.${name}`, explainGroup(group, findings));
    const pause = pausesAfterStartUp.find(({ client }) => client === name);
    if (pause !== undefined) explain(formatShorterPauseKey(name, 'reads'), explainReadStall(group, findings, pause));
  }
  for (const [name, copier] of clients.copiers)
    add(`.${name}`, { copiesUnavailableMs: explainCopierPause(copier, findings), ...explainCopies(copier, findings) });
  add('', { offlineMs: [explainOfflineTime(episodes) || explainSessionWait(findings)] });
  const observations = listObservations(findings);
  const elsewhere = listCausesOnOtherPartitions(findings);
  const suspects = withoutStarvedSuspects(listSuspectsByHarm(pausesAfterStartUp, findings), findings);
  const operatorChanges = listOperatorChanges(findings);
  const defaultHarms = listDefaultHarms(findings);
  return {
    ...joinSentences(stated, findings),
    ...(elsewhere.length > 0 && { causesOnOtherPartitions: Object.fromEntries(elsewhere) }),
    ...blameOperatorChanges(stated, suspects, pausesAfterStartUp, findings),
    ...(operatorChanges.length > 0 && { operatorChanges }),
    ...(defaultHarms.length > 0 && { defaultHarms }),
    ...(unexplainedHarms.length > 0 && { unexplainedHarms }),
    ...(startUpHarms.length > 0 && { startUpHarms }),
    ...(pausesAfterStartUp.length > 0 && { pausesAfterStartUp }),
    ...(observations.length > 0 && { observations }),
  };
}

function joinSentences(
  stated: ReadonlyMap<string, readonly StatedCause[]>,
  findings: Findings,
): Pick<DrillCauses, 'causes' | 'failuresInCauses' | 'causesWithoutStep'> {
  const causes: Record<string, string> = {};
  const failuresInCauses: Record<string, EpisodeFailure['kind']> = {};
  const causesWithoutStep: string[] = [];
  // A drill whose steps only wait or change the load has no step to name.
  const hasSteps = listActingSteps(findings).some(
    ({ kind, disruptsClient }) => kind === 'fault' || disruptsClient === true,
  );
  for (const [key, sentences] of stated) {
    causes[key] = sentences.map(({ text }) => text).join(' ');
    for (const { names } of sentences) if (names !== undefined && names !== 'step') failuresInCauses[key] = names;
    if (hasSteps && sentences.every(({ names }) => names === undefined)) causesWithoutStep.push(key);
  }
  return { causes, failuresInCauses, ...(causesWithoutStep.length > 0 && { causesWithoutStep }) };
}

function listCausesOnOtherPartitions(findings: Findings): (readonly [key: string, text: string])[] {
  const { producers, groups } = findings.clients;
  const compare = (name: string, kind: 'writes' | 'reads', explain: (gap: ClientOutage) => CauseSentence[]) => {
    const main = findLongestGap(findings, name, kind);
    const text = main === undefined ? '' : explainOtherPartitions(main, findings.gaps, explain);
    return [formatMeasureKey(`${kind}UnavailableMs`, name), text] as const;
  };
  return [
    ...[...producers].map(([name, each]) => compare(name, 'writes', (gap) => explainWritePause(each, findings, gap))),
    ...[...groups].map(([name, each]) => compare(name, 'reads', (gap) => explainReadStall(each, findings, gap))),
  ].filter(([, text]) => text !== '');
}

function explainProducer(producer: PacedProducer, findings: Findings): Explanations {
  const { settings, topic } = producer.plan;
  const divide = (measure: BurstMeasure) =>
    namingStep(describeShares(divideHarm(measure, producer, findings), findings));
  return {
    lost: [divide('lost'), ...explainLoss(producer, findings)],
    failed: [divide('failed'), ...explainFailures(producer, findings)],
    failedButWritten: [
      divide('failedButWritten'),
      'The leader had stored the batch, but no acknowledgement reached the producer in time.',
    ],
    abandoned: explainAbandoned(producer, findings),
    deleted: [cite('The topic was deleted and created again.', { subject: topic, kinds: ['recreateTopic'] }, findings)],
    unsent: ['Its buffer.memory was full, which blocks an application in send().'],
    duplicated: [
      divide('duplicated'),
      !settings.enableIdempotence && 'Both a write and its retry were stored, because idempotence is off.',
    ],
    reordered: [
      !settings.enableIdempotence && 'Later batches overtook a retried or delayed one, and idempotence is off.',
    ],
    writesUnavailableMs: explainWritePause(producer, findings),
  };
}

function explainGroup(group: ConsumerGroupWorkload, findings: Findings): Explanations {
  const { name, topic, offsetReset, worksInBackground } = group.plan;
  const { plan, logs, prefix } = findings;
  const saw = (incident: ConsumerIncident) => group.observations.incidents.some(({ kind }) => kind === incident);
  const after = (kind: RunEventKind, subject: string, text: string) => cite(text, { subject, kinds: [kind] }, findings);
  const splitsKeys = [...plan.producers, ...plan.steps.map(({ action }) => action)].some(
    (each) => 'keys' in each && typeof each.keys === 'object' && (each.keys.suffixes ?? 1) > 1,
  );
  const hasReorderingProducer = plan.producers.some(
    (each) => each.topic === topic && (findings.measures[`reordered.${each.name}`] ?? 0) > 0,
  );
  const isResetInjected = listInjectedErrors(findings, 'OFFSET_OUT_OF_RANGE').length > 0;
  const hasEndedOutOfRange = group.observations.failures.some(
    ({ member, error }) => member.plan.topic === topic && error.exception === 'OffsetOutOfRangeException',
  );
  const describeLateStart = (partitions: string): string =>
    `It had no committed offset for ${partitions}, and auto.offset.reset=latest starts at the end.`;
  const skipped = findings.measures[`skipped.${name}`] ?? 0;
  const skippedAtStart = Math.min(skipped, group.observations.skippedAtStart);
  const laterSkips = [
    saw('startedAtEnd') &&
      (after('addPartitions', topic, describeLateStart('the new partitions')) ||
        after('recreateTopic', topic, describeLateStart('the recreated topic')) ||
        describeLateStart('their partition')),
    logs.some((log) => log.topic === prefix + topic && log.logStartOffset > 0) &&
      (saw('outOfRange') || hasEndedOutOfRange) &&
      // Only a reset to the end skips more than the deleted records after an injected error.
      (!isResetInjected || offsetReset !== 'latest') &&
      'Retention deleted records before the group had read them.',
    saw('outOfRange') && offsetReset === 'latest' && `${capitalize(describeOutOfRange(group, findings))}.`,
    saw('truncated') &&
      after('recreateTopic', topic, 'It took the recreated topic for a truncated log, and continued at its end.'),
    worksInBackground &&
      after(
        'memberCrash',
        name,
        'A consumer crashed after auto-commit had committed records that were still waiting for its worker thread.',
      ),
    after('resetOffsets', name, 'Its committed offsets were reset.'),
  ];
  const startUpSkips =
    skippedAtStart > 0 &&
    `It began reading after ${plural(skippedAtStart, 'record')} had been written, and auto.offset.reset=latest starts at the end of the log.`;
  const laterCount = skipped - skippedAtStart;
  const laterCause = laterSkips.some((each) => each !== false) ? '.' : ', and the run shows no cause for that.';
  const later = skippedAtStart > 0 && `It skipped ${formatCount(laterCount)} of them after it had started${laterCause}`;
  const rest =
    skippedAtStart > 0 &&
    `It began reading after ${plural(skippedAtStart, 'record')} had been written, and skipped those too.`;
  return {
    skipped: laterCount === 0 ? [startUpSkips] : [later, ...laterSkips, rest],
    abortedRead: [
      'With read_uncommitted, a consumer receives the records of a transaction before it commits or aborts.',
    ],
    deliveredAgain: explainRepeats(group, findings),
    overtaken: [
      after('addPartitions', topic, 'The new partition count moved keys to other partitions.'),
      hasReorderingProducer && 'A producer wrote records out of order.',
      splitsKeys &&
        'The producer added suffixes to its keys, which spread the records of one key over several partitions.',
    ],
    crashes: ['Every consumer that took over the partition met the same record, and could not process it.'],
    readsUnavailableMs: explainReadStall(group, findings),
    commitsUnavailableMs: explainCoordinatorWait(group, findings),
    maxLag: explainLag(group, findings),
    readDelayMs: [explainReadDelay(group, findings)],
  };
}
