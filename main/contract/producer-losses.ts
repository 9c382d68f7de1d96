// A producer's latest real loss, and the result of repeating its failure after the fix.

import * as v from 'valibot';
import { claimSchema } from './claim-schema.ts';
import { checkedProducerSchema, type ObservedProducer } from './observed-producers.ts';
import { nameWriter } from './service-views.ts';

/** One failure of a partition's leader. The times count from the first failure, and `toMs` is that of the repair. */
const period = { fromMs: v.number(), toMs: v.number() };
const leaderFailureSchema = v.variant('kind', [
  v.object({ kind: v.picklist(['killed', 'stopped', 'frozen']), ...period }),
  v.object({
    kind: v.literal('cut'),
    peer: v.union([v.number(), v.picklist(['brokers', 'clients', 'everyone'])]),
    direction: v.picklist(['both', 'in', 'out']),
    ...period,
  }),
]);
export type LeaderFailure = v.InferOutput<typeof leaderFailureSchema>;

/** The cost of one failure to one client id on one topic, as the brokers saw it. */
const costSchema = v.object({
  startWallMs: v.number(),
  /** A clause such as "broker 2 was killed". */
  failure: v.string(),
  /** The time until the last repair, or null if that has not been observed. */
  durationMs: v.nullable(v.number()),
  lost: claimSchema,
  duplicated: claimSchema,
  pause: claimSchema,
  /** The time without a usable leader. Absent if the producer never lacked one. */
  leaderUnusable: v.optional(claimSchema),
  /** Whether producers with other settings or libraries used the client id. The counts of records include theirs. */
  isIdShared: v.boolean(),
  isFinal: v.boolean(),
});
export type FailureCost = v.InferOutput<typeof costSchema>;

const producerSchema = v.object({
  ...checkedProducerSchema.entries,
  key: v.string(),
  software: v.nullable(v.string()),
  timeoutMs: v.number(),
  firstSeenMs: v.number(),
});
export type StoredProducer = v.InferOutput<typeof producerSchema>;

const repetitionSchema = v.object({
  cost: v.nullable(costSchema),
  /** The reason why the repetition proves nothing, or null if it ran as planned. */
  doubt: v.nullable(v.string()),
  /** Whether the producer and its topic had a green verdict at that time. */
  wasSafe: v.boolean(),
});
export type RepetitionResult = v.InferOutput<typeof repetitionSchema>;

export const storedLossSchema = v.object({
  topicId: v.string(),
  /** The producer with the settings that it had in the failure. */
  producer: producerSchema,
  /** The keys of all producers that had its client id then. None of them can be its fixed successor. */
  namesakeKeys: v.array(v.string()),
  cost: costSchema,
  /** Null if the failure cannot be repeated. */
  recipe: v.nullable(
    v.object({
      brokerId: v.number(),
      /** The partitions of the topic whose leadership that broker lost. */
      partitions: v.array(v.number()),
      failures: v.array(leaderFailureSchema),
    }),
  ),
  /** The producer as it has returned with safer settings. */
  fixed: v.nullable(producerSchema),
  repetition: v.nullable(repetitionSchema),
  /** The last repetition before that one that ran as planned. */
  earlierRepetition: v.nullable(repetitionSchema),
});
export type StoredLoss = v.InferOutput<typeof storedLossSchema>;
export type FailureRecipe = NonNullable<StoredLoss['recipe']>;

export type ProducerLoss = Omit<StoredLoss, 'producer' | 'fixed'> & {
  readonly producer: ObservedProducer;
  readonly fixed: ObservedProducer | null;
  /** The phase of a repetition that is running. */
  readonly phase: 'failing' | 'recovering' | null;
};

export const writerSchema = v.object({ clientId: v.string(), service: v.optional(v.string()), topic: v.string() });
export type Writer = v.InferOutput<typeof writerSchema>;

export const isSameWriter = (one: Writer, other: Writer): boolean =>
  nameWriter(one) === nameWriter(other) && one.topic === other.topic;

/** The effects of the failure on a topic, worst first. With `follower`, the failing broker leads none of its partitions. */
export const topicRisks = ['offline', 'refusesWrites', 'failover', 'follower'] as const;
export type TopicRisk = (typeof topicRisks)[number];

export const confirmedPlanSchema = v.object({
  brokerId: v.number(),
  topics: v.array(v.string()),
  producers: v.array(writerSchema),
});
/** The broker, and the topics and producers at risk, that the user was shown. */
export type ConfirmedPlan = v.InferOutput<typeof confirmedPlanSchema>;

/** `producer` is the one whose fix is to be proven. It is not among the `producers` at risk. */
export type RepetitionPlan = FailurePlan & { readonly producer: ObservedProducer };

export type FailurePlan = {
  readonly brokerId: number;
  readonly topic: string;
  readonly partition: number;
  readonly failures: readonly LeaderFailure[];
  /** Whether the controllers lack a majority without the broker, which affects every topic. */
  readonly losesQuorum: boolean;
  readonly topics: readonly { readonly topic: string; readonly risk: TopicRisk }[];
  /** The producers of those topics. */
  readonly producers: readonly (Writer &
    Pick<ObservedProducer, 'acks' | 'isIdempotent' | 'libraryTitle' | 'hasExited'> & {
      readonly risk: 'loss' | 'duplicates' | 'pause';
    })[];
};

export const findRepairMs = (failures: readonly LeaderFailure[]): number =>
  Math.max(...failures.map(({ toMs }) => toMs));
