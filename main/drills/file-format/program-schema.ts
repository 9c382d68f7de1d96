// Validates two parts of a drill file: the settings of the user's program under test, and the `disturb` step, which
// injects a fault when that program sends a given Kafka request.

import * as v from 'valibot';
import { probeFaultKinds } from '../../contract/moment-kinds.ts';
import { portSchema, recordIdKinds } from '../../contract/program-settings.ts';
import { advanced, commonErrors, commonRequests, field, withWords } from './form-words.ts';

const text = v.pipe(v.string(), v.minLength(1));
const command = withWords(v.pipe(v.array(v.string()), v.minLength(1)), { valueLabel: 'Word' });
const topic = withWords(text, { refersTo: ['topics'] });
const topics = withWords(v.union([topic, v.pipe(v.array(topic), v.minLength(1))]), { valueLabel: 'Topic' });

/**
 * The drill file settings for a user's program under test. Its commands and `env` may contain placeholders such as
 * `{bootstrap}` and `{registry}`.
 */
export const programUnderTestSchema = v.strictObject({
  command: field('Command', command, { hint: 'one word per field', initial: ['node', 'service.js', '{bootstrap}'] }),
  env: advanced('Environment variables', v.optional(v.record(v.string(), v.string()), {})),
  /** Further variables by name, so that the file holds no secret. The project's `service` or the shell has their values. */
  variables: advanced('Variables by name', v.optional(withWords(v.array(text), { valueLabel: 'Name' })), {
    hint: 'their values come from the project’s service or the shell',
  }),
  service: advanced('Service in the project file', v.optional(text)),
  /** The working directory. See program-directory.ts for the default. */
  directory: advanced('Working directory', v.optional(text)),
  /** The input topic or topics, to which the drill writes numbered records. */
  from: field('Input topics', v.optional(topics), { hint: 'the drill writes numbered records to them' }),
  /** The output topic or topics. */
  to: field('Output topics', v.optional(topics), {
    hint: 'without these or a verify command, the program is only run',
  }),
  /**
   * An expression that extracts the input record's id from an output record, such as `value.orderId`. Defaults to the
   * record key.
   */
  match: advanced('Id in a result', v.optional(text), { hint: 'such as value.orderId', fallback: 'the key' }),
  /** For a program that writes outside Kafka: a command that prints the ids of all records that it has processed. */
  check: advanced('Check command', v.optional(command), { hint: 'prints the ids of all processed records' }),
  /** A command that exits with 0 if the program's results match the inputs in the file `{inputs}`. */
  verify: field('Verify command', v.optional(command), { hint: 'exits with 0 if the results match the file {inputs}' }),
  /** A command that runs once before the program starts, for example to clear a database. */
  reset: advanced('Reset command', v.optional(command), { hint: 'runs once before the program starts' }),
  /**
   * A command that delivers one record to the program under test, for use when it has no input topic. The `{record}`
   * placeholder is replaced with the record.
   */
  send: advanced('Send command', v.optional(command), {
    hint: 'delivers {record} to a program without an input topic',
  }),
  /** The template for record keys. Defaults to `{id}`. */
  key: advanced('Key template', v.optional(v.string()), { fallback: '{id}' }),
  /** Templates for record headers, by header name. */
  headers: advanced('Header templates', v.optional(v.record(v.string(), v.string()))),
  ids: advanced('Format of ids', v.optional(v.picklist(recordIdKinds))),
  /** The path of a schema file (Avro, Protobuf or JSON Schema) that is used to encode the input records. */
  schema: advanced('Schema file', v.optional(text)),
  /** The Protobuf message type in `schema`. Defaults to the first one. */
  message: advanced('Protobuf message', v.optional(text)),
  /**
   * A Highwater project file. Its topics, schemas and seed records are created before the program starts. The `from`
   * and `to` topics are not seeded.
   */
  file: advanced('Project file', v.optional(text)),
  /** The schema registry's port. Set it if the program has a hard-coded registry address. */
  registryPort: advanced('Port of the schema registry', v.optional(portSchema)),
  /** The template for record values, in which `{id}`, `{number}` and `{partition}` are replaced. */
  record: advanced('Value template', v.optional(v.string())),
  /** If set, no input records are written until the program prints this text. */
  ready: advanced('Text printed when ready', v.optional(text)),
  /** If false, the program is not restarted when it exits on its own. */
  restarts: advanced('Restart after an exit', v.optional(v.boolean(), true)),
});

const apiName = v.pipe(v.string(), v.regex(/^[A-Z][A-Za-z]+$/, 'a request needs Kafka’s API name, like OffsetCommit'));

const errorName = v.optional(withWords(text, { suggestions: commonErrors }));

const faultLabels: Readonly<Record<(typeof probeFaultKinds)[number], string>> = {
  kill: 'Kill the program',
  drop: 'Drop the message',
  late: 'Deliver the request late',
  refuse: 'Reject all writes',
  broker: 'Kill the broker',
  freeze: 'Freeze the program',
  join: 'Start a second instance',
  term: 'Stop the program with SIGTERM',
  poison: 'Write a malformed record',
  unreplicated: 'Lose an unreplicated write',
  error: 'Return a retriable error',
  fatal: 'Return a fatal error',
  rolling: 'Restart all brokers in turn',
  move: 'Move the leader or coordinator',
  leaderless: 'Leave a partition without a leader',
  marker: 'End the log with a commit marker',
  aborted: 'Abort a transaction',
  gap: 'Leave a compaction gap',
  'null-key': 'Write a record without a key',
  'null-value': 'Write a record without a value',
};

export const disturbStepSchema = v.strictObject({
  program: field('Program', text, { refersTo: ['programs'] }),
  by: field('Fault', v.picklist(probeFaultKinds), { optionLabels: faultLabels }),
  when: field('Moment', v.optional(v.picklist(['before', 'after'])), {
    initial: 'before',
    optionLabels: { before: 'Before the request', after: 'After the request' },
  }),
  /** The name of the Kafka API, such as OffsetCommit. Like `when`, it is required for a fault that acts at a request. */
  request: field('Request', v.optional(apiName), { initial: 'OffsetCommit', suggestions: commonRequests }),
  /** For `by: error`: Kafka's name for the error, such as NOT_COORDINATOR. */
  code: advanced('Error', errorName, { hint: 'for a retriable error' }),
  /**
   * For `error`, `drop`, `move` and `broker`: a second fault for the next `request` during the recovery. That request
   * gets the error `code`, or loses its response if there is none.
   */
  followedBy: advanced(
    'Second fault',
    v.optional(
      v.strictObject({
        request: field('Second request', apiName, { initial: 'FindCoordinator' }),
        code: field('Second error', errorName, { fallback: 'a lost response' }),
      }),
    ),
  ),
  /**
   * Set to true if the program under test calls the API named in `request` only at startup. The program is then
   * restarted to trigger the call.
   */
  atStart: advanced('Restart to reach the request', v.optional(v.boolean(), false)),
  /** The maximum number of times that the fault is injected. A race condition may not show on the first attempt. */
  tries: advanced('Attempts', v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100)), 1)),
  /** Stops repeating the fault once this measure has risen. */
  until: advanced(
    'Stop at the first',
    v.optional(v.picklist(['recordsLost', 'recordsTwice', 'standstills', 'recordsReplayed', 'reordered', 'exits'])),
    {
      optionLabels: {
        recordsLost: 'Lost record',
        recordsTwice: 'Duplicate',
        standstills: 'Stall',
        recordsReplayed: 'Replayed record',
        reordered: 'Reordered record',
        exits: 'Exit',
      },
    },
  ),
});
