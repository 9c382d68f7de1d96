// Explains each harm of a run from what its clients and the journal observed. A harm without evidence gets no cause.

import type { ConsumerIncident } from '../clients/consumer/group-member-options.ts';
import type { ConsumerGroupWorkload } from '../clients/group-load.ts';
import type { PacedProducer } from '../clients/paced-producer.ts';
import { capitalize, formatCount, plural } from '../../core/text/format.ts';
import { findShorterPause, formatShorterPauseKey } from '../../results/timeline/client-gaps.ts';
import type { DrillAction } from '../planning/drill-plan.ts';
import { explainCoordinatorWait, explainCopierPause } from './coordinator-causes.ts';
import { explainOfflineTime, explainSessionWait, findLongestGap, listInjectedErrors } from './pause-causes.ts';
import { describeOutOfRange, explainLag, explainReadDelay, explainReadStall } from './read-pause-causes.ts';
import { explainWritePause } from './write-pause-causes.ts';
import type { CopierWorkload } from '../clients/copier-load.ts';
import type { DrillCauses } from '../../contract/drill-causes.ts';
import type { EpisodeFailure } from '../../contract/episode-views.ts';
import type { ClientOutage } from '../../contract/drill-views.ts';
import { formatMeasureKey } from '../../contract/measures.ts';
import { explainOtherPartitions } from './other-partitions.ts';
import type { Findings } from './findings.ts';
import { listSuspectsByHarm } from './harm-suspects.ts';
import { separateStartUp } from './start-up.ts';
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
import type { CauseSentence } from './cause-sentence.ts';

/** The sentences about each measure. */
type Explanations = Readonly<Record<string, readonly CauseSentence[]>>;

/** Some lag and some delay are normal, so they need no cause. */
const normalMeasures = ['maxLag', 'readDelayMs'];

/** Returns the causes by measure and client, such as `lost.checkout`. */
export function explainHarms(findings: Findings): DrillCauses {
  const { clients, measures, episodes } = findings;
  const causes: Record<string, string> = {};
  const failuresInCauses: Record<string, EpisodeFailure['kind']> = {};
  const unexplainedHarms: string[] = [];
  const explain = (key: string, sentences: readonly CauseSentence[]): void => {
    const stated = withStarvation(key, sentences, findings).filter((each) => each !== false);
    const text = stated.map((each) => (typeof each === 'string' ? each : each.text)).join(' ');
    if (text !== '') causes[key] = text;
    for (const each of stated) if (typeof each !== 'string') failuresInCauses[key] = each.names;
  };
  const add = (suffix: string, explanations: Explanations): void => {
    for (const [measure, sentences] of Object.entries(explanations)) {
      const key = measure + suffix;
      if ((measures[key] ?? 0) <= 0) continue;
      explain(key, sentences);
      if (causes[key] === undefined && !normalMeasures.includes(measure)) unexplainedHarms.push(key);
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
  for (const [name, copier] of clients.copiers) add(`.${name}`, explainCopier(copier, findings));
  add('', { offlineMs: [explainOfflineTime(episodes) || explainSessionWait(findings)] });
  const observations = listObservations(findings);
  const elsewhere = listCausesOnOtherPartitions(findings);
  const suspects = withoutStarvedSuspects(listSuspectsByHarm(pausesAfterStartUp, findings), findings);
  const operatorChanges = listOperatorChanges(findings);
  const defaultHarms = listDefaultHarms(findings);
  return {
    causes,
    ...(elsewhere.length > 0 && { causesOnOtherPartitions: Object.fromEntries(elsewhere) }),
    failuresInCauses,
    ...blameOperatorChanges(causes, suspects, pausesAfterStartUp, findings),
    ...(operatorChanges.length > 0 && { operatorChanges }),
    ...(defaultHarms.length > 0 && { defaultHarms }),
    ...(unexplainedHarms.length > 0 && { unexplainedHarms }),
    ...(startUpHarms.length > 0 && { startUpHarms }),
    ...(pausesAfterStartUp.length > 0 && { pausesAfterStartUp }),
    ...(observations.length > 0 && { observations }),
  };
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
  const { settings } = producer.plan;
  const divide = (measure: BurstMeasure) => describeShares(divideHarm(measure, producer, findings), findings);
  return {
    lost: [divide('lost'), ...explainLoss(producer, findings)],
    failed: [divide('failed'), ...explainFailures(producer, findings)],
    failedButWritten: [
      divide('failedButWritten'),
      'The leader had stored the batch, but no acknowledgement reached the producer in time.',
    ],
    abandoned: explainAbandoned(producer, findings),
    deleted: ['The topic was deleted and created again.'],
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

function explainCopier(copier: CopierWorkload, findings: Findings): Explanations {
  const { name, mode } = copier.plan;
  const steps = findings.plan.steps.flatMap(({ action }) =>
    'copier' in action && action.copier === name ? action.kind : [],
  );
  const hadZombie = steps.join().includes('freezeCopier,startCopier,thawCopier') && mode !== 'exactly-once';
  const wasInterrupted = steps.includes('crashCopier') || steps.includes('freezeCopier');
  const zombie =
    hadZombie && 'A frozen process resumed beside its replacement, and only transactions would have fenced it.';
  return {
    copiesUnavailableMs: explainCopierPause(copier, findings),
    copiesLost: [
      mode === 'at-most-once' &&
        'It commits its offsets before it writes the copies, so a crash in between skips records.',
    ],
    copiesDuplicated: [
      zombie ||
        (mode === 'at-least-once' &&
          'It writes the copies before it commits its offsets, so a crash in between repeats records.'),
    ],
    workedAgain: [
      copier.fenced > 0 && !wasInterrupted
        ? 'A process was fenced before it committed their offsets, and Kafka cannot undo work in other systems.'
        : zombie ||
          'It was interrupted before it committed their offsets, and Kafka cannot undo work in other systems.',
    ],
  };
}

function explainGroup(group: ConsumerGroupWorkload, findings: Findings): Explanations {
  const { name, topic, offsetReset, worksInBackground } = group.plan;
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
  const hasReorderingProducer = plan.producers.some(
    (each) => each.topic === topic && (findings.measures[`reordered.${each.name}`] ?? 0) > 0,
  );
  const isResetInjected = listInjectedErrors(findings, 'OFFSET_OUT_OF_RANGE').length > 0;
  const partition = hasStep('recreateTopic') ? 'the recreated topic' : 'their partition';
  const skipped = findings.measures[`skipped.${name}`] ?? 0;
  const skippedAtStart = Math.min(skipped, group.observations.skippedAtStart);
  const laterSkips = [
    saw('startedAtEnd') &&
      `It had no committed offset for ${hasStep('addPartitions') ? 'the new partitions' : partition}, and auto.offset.reset=latest starts at the end.`,
    logs.some((log) => log.topic === prefix + topic && log.logStartOffset > 0) &&
      saw('outOfRange') &&
      // A reset to the start of the log skips only deleted records, even after an injected error.
      (!isResetInjected || offsetReset === 'earliest') &&
      'Retention deleted records before the group had read them.',
    saw('outOfRange') && offsetReset === 'latest' && `${capitalize(describeOutOfRange(group, findings))}.`,
    saw('truncated') &&
      hasStep('recreateTopic') &&
      'It took the recreated topic for a truncated log, and continued at its end.',
    worksInBackground &&
      hasStep('crashMember') &&
      'A consumer crashed after auto-commit had committed records that were still waiting for its worker thread.',
    hasStep('resetOffsets') && 'Its committed offsets were reset.',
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
      hasStep('addPartitions') && 'The new partition count moved keys to other partitions.',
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
