// The facts that a preview showed. A request for a change carries them as `previewed`, and the engine refuses the
// change if one of them no longer holds. A fact that is omitted is not checked, so that older programs keep working.
// `bindings.ts` lists the facts of each endpoint.

import * as v from 'valibot';
import type { TopicView } from './views.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const topic = v.string();
const subject = v.string();
const listOf = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.optional(v.pipe(v.array(v.object(entries)), v.readonly()));

export const previewedSchema = v.strictObject({
  clusterId: v.optional(v.string()),
  topics: listOf({ topic, topicId: v.string() }),
  /** The values of the edited topic configs before the edit. */
  configs: listOf({ topic, name: v.string(), value: v.nullable(v.string()) }),
  /** The effective values of the edited broker configs before the edit. */
  brokerConfigs: listOf({ brokerId: count, name: v.string(), value: v.nullable(v.string()) }),
  /** Selected records. After a truncation, another record can have the same offset, but not the same leader epoch. */
  records: listOf({ topic, partition: count, offset: count, leaderEpoch: v.number() }),
  /** The brokers that an unclean election would choose. */
  candidates: listOf({ topic, partition: count, brokerId: v.nullable(count) }),
  /** The registry's schemas with which a record was encoded. */
  schemas: listOf({ subject, id: count, text: v.string() }),
  latestVersions: listOf({ subject, version: count, id: count }),
  /** The rows of an offset reset. Exactly these offsets are committed, however far the logs have grown. */
  offsets: listOf({ topic, partition: count, before: v.nullable(count), after: count }),
});

export type Previewed = v.InferOutput<typeof previewedSchema>;
export type PreviewedFact = keyof Previewed;

/** Returns the ids that the named topics have in a view of the cluster. */
export function identifyTopics(
  view: { readonly topics: readonly Pick<TopicView, 'topic' | 'topicId'>[] },
  names: readonly string[],
): NonNullable<Previewed['topics']> {
  const wanted = new Set(names);
  return view.topics
    .filter((each) => wanted.has(each.topic))
    .map((each) => ({ topic: each.topic, topicId: each.topicId }));
}

const jobEndingCodes: ReadonlySet<string> = new Set([
  'PREVIEW_OUTDATED',
  'DIFFERENT_CLUSTER',
  'CONNECTION_CHANGED',
  'READ_ONLY',
  'WORKSPACE_STOPPED',
  'UNKNOWN_WORKSPACE',
]);

/** Whether an error means that a job has lost its connection, its permission or its target, and must not retry. */
export const endsJob = (errorCode: string): boolean => jobEndingCodes.has(errorCode);
