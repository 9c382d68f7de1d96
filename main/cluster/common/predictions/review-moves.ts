// Reviews the remaining steps of a move against a reading of the cluster. The engine does this for the confirmation,
// and again before each step.

import type { ClusterShapeTopic } from '../../../contract/cluster-shape.ts';
import {
  needsRequest,
  type MovePreview,
  type MoveStep,
  type MoveSteps,
  type SettingStep,
} from '../../../contract/move-views.ts';
import { findRecordLoss, recordLossTexts } from '../../../core/settings/config-losses.ts';
import { formatByteRate, formatBytes, formatList, plural } from '../../../core/text/format.ts';
import { partitionName } from '../../../core/ids.ts';
import { describeSideEffect } from '../../../core/settings/setting-effects.ts';
import { findMinimumForMoves, listAddedReplicas, type MoveReading } from './move-steps.ts';
import { reviewTargets, sumCopiedBytes, type MoveWarning } from './move-targets.ts';
import {
  describeChangeEffects,
  findChangeEffects,
  formatPartitions,
  minInSyncConfig,
  type ChangeEffect,
} from './predict-change.ts';

const describedTopicsMax = 5;

/** The conclusions in `confirmed` are left out, so an empty list of conclusions means that the job may continue. */
export function reviewMoves(
  job: MoveSteps,
  reading: MoveReading,
  confirmed: ReadonlySet<string> = new Set(),
): MovePreview {
  const settings = [...job.lowered, ...job.settings].filter(needsRequest);
  const moves = job.isRestoring ? [] : job.moves.filter(needsRequest);
  const targets = reviewTargets(moves, reading);
  const topics = [...reading.topics.values()].map((topic) => ({ topic, steps: selectTopic(job, topic.name) }));
  const effects = topics
    .flatMap(({ topic, steps }) => findOutageEffects(steps, topic, reading))
    .filter((each) => !confirmed.has(identifyEffect(each)));
  const warnings = [
    ...settings.flatMap(warnAboutRecordLoss),
    ...topics.flatMap(({ topic, steps }) => [...warnAboutTheWay(steps, topic), ...warnAboutOverwriting(steps, topic)]),
    ...targets.warnings,
  ].filter(({ key }) => !confirmed.has(key));
  const changes = settings.map(({ topic, name, before, after }) => `set ${topic} ${name} ${before} ${after}`);
  return {
    steps: describeSteps(job, reading),
    warnings: [...new Set(warnings.map(({ text }) => text)), ...describeChangeEffects(effects)],
    obstacles: [...findChangedReplicas(moves, reading), ...targets.obstacles],
    conclusions: [
      ...changes.filter((key) => !confirmed.has(key)),
      ...warnings.map(({ key }) => key),
      ...effects.map(identifyEffect),
    ],
  };
}

const identifyEffect = ({ effect, loss, partition }: ChangeEffect): string => `${effect} ${loss} ${partition}`;
const nameMoves = (moves: readonly MoveStep[]): string =>
  formatPartitions(moves.map(({ topic, partition }) => partitionName(topic, partition)));

function selectTopic(job: MoveSteps, name: string): MoveSteps {
  const isOfTopic = ({ topic }: MoveStep | SettingStep): boolean => topic === name;
  const [lowered, settings] = [job.lowered.filter(isOfTopic), job.settings.filter(isOfTopic)];
  return { ...job, lowered, moves: job.moves.filter(isOfTopic), settings };
}

/**
 * Immediate effects are judged from the present state. The final design is compared with the one before the job,
 * because the temporarily lowered minimum would make the return to the earlier minimum look like a new weakness.
 */
function findOutageEffects(job: MoveSteps, topic: ClusterShapeTopic, { brokers }: MoveReading): ChangeEffect[] {
  const minimums = [...job.lowered, ...job.settings].filter(({ name }) => name === minInSyncConfig);
  const predict = (from: ClusterShapeTopic, moves: readonly MoveStep[], minimum: SettingStep | undefined) =>
    findChangeEffects(
      { brokers, topics: [from] },
      { moves, minInSync: minimum && { topic: topic.name, value: Number(minimum.after) || null } },
    );
  const isImmediate = ({ effect }: ChangeEffect): boolean => effect === 'now' || effect === 'stranded';
  const remaining = job.moves
    .filter(needsRequest)
    .map((move) => (job.isRestoring ? { ...move, replicas: move.before } : move));
  const immediate = predict(topic, remaining, minimums.findLast(needsRequest)).filter(isImmediate);
  if (job.isRestoring) return immediate;
  const earlierReplicas = new Map(job.moves.map(({ partition, before }) => [partition, before]));
  const original = {
    ...topic,
    minInSyncReplicas: Number(minimums[0]?.before) || topic.minInSyncReplicas,
    partitions: topic.partitions.map((each) => {
      const replicas = earlierReplicas.get(each.partition);
      return replicas === undefined ? each : { ...each, replicas, move: null };
    }),
  };
  return [...immediate, ...predict(original, job.moves, minimums.at(-1)).filter((each) => !isImmediate(each))];
}

function warnAboutRecordLoss(step: SettingStep): MoveWarning[] {
  const loss = findRecordLoss(step);
  if (loss === null) return [];
  return [
    { key: `loss ${step.topic} ${loss}`, text: `${recordLossTexts[loss]} Changing it back does not restore them.` },
  ];
}

function warnAboutTheWay(job: MoveSteps, topic: ClusterShapeTopic): MoveWarning[] {
  if (job.isRestoring) return [];
  const warnings: MoveWarning[] = [];
  const moves = job.moves.filter(needsRequest);
  const lowering = job.lowered.find(needsRequest);
  const minimum = lowering === undefined ? (topic.minInSyncReplicas ?? 0) : Number(lowering.after);
  if (minimum > findMinimumForMoves(topic, moves)) {
    const text = `Writes to ${topic.name} with acks=all fail until the new replicas have caught up, because its minimum ISR is ${minimum}.`;
    warnings.push({ key: `writes ${topic.name}`, text });
  }
  const weakened = topic.partitions.filter(({ replicas }) => replicas.length > minimum);
  if (lowering !== undefined && weakened.length > 0) {
    const names = formatPartitions(weakened.map(({ partition }) => partitionName(topic.name, partition)));
    const text = `Until the move ends, ${plural(minimum, 'replica')} can acknowledge writes to ${names} alone.`;
    warnings.push({ key: `weakened ${topic.name}`, text });
  }
  const offline = moves.filter(({ partition }) => topic.partitions[partition]?.leader === -1);
  if (offline.length > 0)
    warnings.push({ key: `offline ${topic.name}`, text: `${nameMoves(offline)} cannot be copied without a leader.` });
  return warnings;
}

function warnAboutOverwriting({ lowered, settings }: MoveSteps, topic: ClusterShapeTopic): MoveWarning[] {
  const unfinished = [...lowered, ...settings].filter(({ status }) => status !== 'done');
  return [...Map.groupBy(unfinished, ({ name }) => name)].flatMap(([name, [next]]) => {
    const value = topic.effectiveSettings?.[name] ?? null;
    if (next === undefined || value === next.before || value === next.after) return [];
    const state = value === null ? 'could not be read' : `was changed to ${value} elsewhere`;
    const text = `${name} of ${topic.name} ${state}, and this overwrites it.`;
    return [
      { key: `overwrite ${topic.name} ${name} ${value}`, text },
      ...warnAboutRecordLoss({ ...next, before: value }),
    ];
  });
}

function findChangedReplicas(moves: readonly MoveStep[], { topics }: MoveReading): string[] {
  const toSet = (ids: readonly number[]): string => ids.toSorted((one, other) => one - other).join();
  const changed = moves.filter(({ topic, partition, before }) => {
    const current = topics.get(topic)?.partitions[partition];
    return current?.move !== null || toSet(current.replicas) !== toSet(before);
  });
  if (changed.length === 0) return [];
  return [`The replicas of ${nameMoves(changed)} have changed since this was planned. Plan it again.`];
}

function describeSteps(job: MoveSteps, reading: MoveReading): string[] {
  const describe = ({ name, topic, before, after }: SettingStep): string =>
    `${name} of ${topic} changes${before === null ? '' : ` from ${before}`} to ${after ?? 'its default'}`;
  const [moves, moving] = [job.moves.filter(needsRequest), job.moves.filter(({ status }) => status === 'accepted')];
  return [
    ...job.lowered
      .filter(needsRequest)
      .map(
        (step) =>
          `${describe(step)}, so that writes continue during the move. Do not restart a partition’s only replica meanwhile, or it needs an unclean election.`,
      ),
    ...(job.isRestoring ? describeCancellation(job) : describeMoves(moves, job.bytesPerSecond, reading)),
    ...(moving.length === 0 ? [] : [`The job waits until the move of ${nameMoves(moving)} has ended.`]),
    ...job.settings.filter(needsRequest).map((step) => {
      if (step.isInherited) return `${describe(step)}, which the topic then inherits from the brokers again.`;
      const effect = job.isRestoring ? null : describeSideEffect(step.name, step.after);
      return `${describe(step)}.${step.wasInherited ? ' This overrides the brokers’ default.' : ''}${effect === null ? '' : ` ${effect}`}`;
    }),
  ];
}

function describeCancellation({ moves }: MoveSteps): string[] {
  const [moving, moved] = [moves.filter(needsRequest), moves.filter(({ status }) => status === 'done')];
  return [
    ...(moving.length === 0 ? [] : [`The move of ${nameMoves(moving)} is cancelled.`]),
    ...(moved.length === 0 ? [] : [`The replicas of ${nameMoves(moved)} have already moved, and stay where they are.`]),
  ];
}

function describeMoves(all: readonly MoveStep[], bytesPerSecond: number | null, reading: MoveReading): string[] {
  const byTopic = Map.groupBy(all, ({ topic }) => topic);
  const groups = byTopic.size <= describedTopicsMax ? [...byTopic] : [[plural(byTopic.size, 'topic'), all] as const];
  const throttle =
    bytesPerSecond === null ? 'without a throttle' : `at up to ${formatByteRate(bytesPerSecond)} per broker`;
  return groups.map(([topic, moves]) => {
    const factors = [...new Set(moves.map(({ replicas }) => replicas.length))].sort((one, other) => one - other);
    const added = moves.flatMap(listAddedReplicas);
    const removed = moves.flatMap(({ before, replicas }) => before.filter((id) => !replicas.includes(id)));
    const { bytes, isKnown } = sumCopiedBytes(
      moves.flatMap((move) => listAddedReplicas(move).map(() => move)),
      reading,
    );
    const size = isKnown ? formatBytes(bytes) : 'an unknown amount of data';
    return [
      `${plural(moves.length, 'partition')} of ${topic} will be reassigned to ${factors.join(' or ')} ${factors.at(-1) === 1 ? 'replica' : 'replicas'}.`,
      ...(added.length === 0 ? [] : [`This copies ${size} to ${nameBrokers(added)}, ${throttle}.`]),
      ...(removed.length === 0
        ? []
        : [`Kafka then deletes ${plural(removed.length, 'replica')} on ${nameBrokers(removed)}.`]),
    ].join(' ');
  });
}

function nameBrokers(repeated: readonly number[]): string {
  const ids = [...new Set(repeated)].sort((one, other) => one - other);
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${formatList(ids)}`;
}
