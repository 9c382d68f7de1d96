// The schemas of programs in a drill file and of the `disturb` step.

import * as v from 'valibot';
import { disturbances } from '../../contract/probe-views.ts';

const text = v.pipe(v.string(), v.minLength(1));
const command = v.pipe(v.array(v.string()), v.minLength(1));

/**
 * A user's program. `{bootstrap}` in its command is replaced by the cluster's address, which is also set as
 * HIGHWATER_BOOTSTRAP.
 */
export const programSchema = v.strictObject({
  command,
  env: v.optional(v.record(v.string(), v.string()), {}),
  /** The working directory. Defaults to the directory in which the drill is run. */
  directory: v.optional(text),
  /** The input topic, to which the drill writes numbered records. */
  from: text,
  /** The output topic. */
  to: v.optional(text),
  /** Where a result contains the id of its input record, such as `value.orderId`. Defaults to the key. */
  match: v.optional(text),
  /** A command that prints the ids of all results, for programs whose results are not in Kafka. */
  check: v.optional(command),
  /** The template for record values, in which `{id}` and `{number}` are replaced. */
  record: v.optional(v.string()),
  /**
   * The program is ready once it prints this text. By default, it is ready once it has processed records from every
   * partition.
   */
  ready: v.optional(text),
  /** If false, the program is not restarted when it exits on its own. */
  restarts: v.optional(v.boolean(), true),
});

export const disturbSchema = v.strictObject({
  program: text,
  by: v.picklist(disturbances),
  when: v.picklist(['before', 'after']),
  /** Kafka's name of the request, like OffsetCommit. */
  request: v.pipe(v.string(), v.regex(/^[A-Z][A-Za-z]+$/, 'a request needs Kafka’s API name, like OffsetCommit')),
  /**
   * True if the program sends this request only at startup. The drill then restarts the program to trigger the request.
   */
  atStart: v.optional(v.boolean(), false),
});
