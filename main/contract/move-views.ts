// The plan, the preview and the record of a job that moves replicas, changes topic configs, or both.

import * as v from 'valibot';

/**
 * The maximum number of partition reassignments per request. Kafka's controller accepts at most this many metadata
 * records in one batch.
 */
export const reassignmentsPerRequestMax = 10_000;

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const topic = v.pipe(v.string(), v.minLength(1), v.maxLength(249));
const brokerIds = v.pipe(v.array(count), v.minLength(1), v.readonly());
const listOf = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.pipe(v.array(v.object(entries)), v.maxLength(reassignmentsPerRequestMax), v.readonly());

const topics = listOf({ topic, topicId: v.string() });
/** A fix needs all of its moves, whereas any other job ends normally after the user has cancelled some. */
const isFix = v.boolean();
const moveEntries = { topic, partition: count, before: brokerIds, replicas: brokerIds };
const settingEntries = { topic, name: v.string(), before: v.nullable(v.string()), after: v.nullable(v.string()) };
/** The replication throttle of each broker, or null for none. It is removed when the moves finish. */
export const throttleSchema = v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1)));

/** The wanted result. Each `before` is the value at the time of planning, and the plan is refused if that has changed. */
const movePlanSchema = v.object({
  topics,
  isFix,
  moves: listOf(moveEntries),
  settings: listOf({ ...settingEntries, after: v.string() }),
});

export const moveRequestSchema = v.variant('kind', [
  v.object({ kind: v.literal('new'), plan: movePlanSchema }),
  v.object({ kind: v.picklist(['continue', 'restore']), jobId: v.string() }),
]);

/**
 * A step is `unknown` from before its request is sent until the response arrives. It is then `accepted` until the
 * cluster reports its result. Only a move can be `cancelled`.
 */
const status = v.picklist(['left', 'unknown', 'accepted', 'done', 'cancelled']);
/** An inherited value is the brokers' default, so the step that returns to it deletes the topic's own value. */
const settingSteps = listOf({ ...settingEntries, wasInherited: v.boolean(), isInherited: v.boolean(), status });

const backlogGrowthSchema = v.object({ bytes: v.number(), addedBytes: v.number(), overMs: v.number() });

export const moveJobEntries = {
  topics,
  isFix,
  /** The minimum ISRs that are lowered first, so that writes continue during the moves. */
  lowered: settingSteps,
  moves: listOf({ ...moveEntries, status }),
  /** The configs that are set last. */
  settings: settingSteps,
  /** If true, the job cancels its unfinished moves, and `settings` leads back to the earlier values. */
  isRestoring: v.boolean(),
  bytesPerSecond: throttleSchema,
  /** The brokers that keep a lower throttle, which was set outside Highwater. */
  limitedBefore: listOf({ brokerId: count, bytesPerSecond: v.number() }),
  /** Present while the data that the new replicas lack is known to grow. */
  backlogGrowth: v.optional(backlogGrowthSchema),
};

export type BacklogGrowth = v.InferOutput<typeof backlogGrowthSchema>;
export type MovePlan = v.InferOutput<typeof movePlanSchema>;
export type MoveRequest = v.InferOutput<typeof moveRequestSchema>;
export type MoveSteps = v.InferOutput<v.ObjectSchema<typeof moveJobEntries, undefined>>;
export type MoveStep = MoveSteps['moves'][number];
export type SettingStep = MoveSteps['settings'][number];
export type StepStatus = MoveStep['status'];

export type MovePreview = {
  /** A sentence for each remaining step, in order. */
  readonly steps: readonly string[];
  readonly warnings: readonly string[];
  /** The reasons why the job cannot run. */
  readonly obstacles: readonly string[];
  /** Identifies each config change and each warning. The job takes a step only while all of them are confirmed. */
  readonly conclusions: readonly string[];
};

export const isFinishedStep = (step: { readonly status: StepStatus }): boolean =>
  step.status === 'done' || step.status === 'cancelled';

export const needsRequest = (step: { readonly status: StepStatus }): boolean =>
  step.status === 'left' || step.status === 'unknown';

/** Whether the job only waits for its replicas to be copied. Its throttle can then be changed. */
export const isCopying = ({ moves, isRestoring }: MoveSteps): boolean =>
  !isRestoring && !moves.some(needsRequest) && !moves.every(isFinishedStep);

/** The unit in which a throttle is entered. */
export const megabyte = 1_000_000;
