// The schema of YAML drill files. docs/drill.schema.json is generated from the schema. References to topics,
// clients and brokers are checked later, in plan-drill.ts.

import * as v from 'valibot';
import { consumerPropertyNames, instanceIdProperty } from '../clients/consumer-settings.ts';
import { clusterSchema, engine } from './cluster-schema.ts';
import { defaultPresetName } from '../../contract/drill-defaults.ts';
import { drillChartKinds } from '../../contract/drill-views.ts';
import {
  configsSchema,
  positiveIntegerSchema,
  durationSchema,
  drillIdentifierSchema,
  brokerOrRackSchema,
  brokerRoleSchema,
  brokersSchema,
  scalarOrObjectSchema,
} from './drill-values.ts';
import { presetDefinitionsSchema } from '../clients/preset-definition.ts';
import { presets, producerPropertyNames } from '../clients/producer-presets.ts';
import type { DrillReference } from '../../contract/drill-grammar.ts';
import { advanced, choice, commonErrors, field, withWords } from './form-words.ts';
import { faultSteps, presetFaultSteps } from './fault-steps.ts';
import { operatorSteps, outageSchema } from './operator-step-schemas.ts';
import { disturbStepSchema, programUnderTestSchema } from './program-schema.ts';
import { incidentCauseKinds } from '../../contract/incident-views.ts';
import type { YamlPath } from '../../serde/yaml/yaml-documents.ts';

/** Kafka's rules for topic names, with a lower length limit that leaves room for the run's prefix. */
const topicName = v.pipe(
  v.string(),
  v.regex(/^(?!\.{1,2}$)[A-Za-z0-9._-]{1,200}$/, 'a topic name must be at most 200 letters, digits, ".", "_" and "-"'),
);
const partition = v.pipe(
  field('Partition', v.string(), { valueLabel: 'Partition', refersTo: ['partitions'] }),
  v.regex(/^.+-\d+$/, 'a partition must be written as TOPIC-N, like payments-0'),
);

const topicReference = withWords(topicName, { refersTo: ['topics'] });
const clientName = (label: string, section: DrillReference) =>
  field(label, drillIdentifierSchema, { valueLabel: label, refersTo: [section] });
const producerName = clientName('Producer', 'producers');
const groupName = clientName('Group', 'groups');
const copierName = clientName('Copier', 'copiers');
const programName = clientName('Program', 'programs');
const anyClientName = clientName('Client', 'clients');
const measureName = withWords(v.string(), { refersTo: ['measures'] });
const topicConfigs = withWords(configsSchema, {
  suggestions: ['min.insync.replicas', 'unclean.leader.election.enable', 'retention.ms'],
});
const presetWords = {
  refersTo: ['presets'],
  suggestions: presets.map(({ name }) => name),
  optionLabels: Object.fromEntries(presets.map(({ name, settings }) => [name, `${name} (acks=${settings.acks})`])),
} as const;

const keys = scalarOrObjectSchema(
  field('Key count', v.union([v.literal('none'), positiveIntegerSchema]), { initial: 100 }),
  field(
    'Hot keys',
    v.strictObject({
      count: field('Key count', positiveIntegerSchema, { initial: 100 }),
      hot: field(
        'Hot keys',
        v.optional(
          v.array(
            v.strictObject({
              key: field('Key', v.string(), { initial: 'hot' }),
              share: field('Share', v.pipe(v.number(), v.minValue(0), v.maxValue(1)), { hint: '0 to 1', initial: 0.5 }),
            }),
          ),
        ),
        { valueLabel: 'Hot key' },
      ),
      /** Splits each hot key into this many keys by appending a numeric suffix. */
      suffixes: field('Suffixes per hot key', v.optional(positiveIntegerSchema)),
    }),
  ),
);

const replicaList = withWords(v.pipe(v.array(positiveIntegerSchema), v.minLength(1, 'a partition needs a replica')), {
  valueLabel: 'Broker',
  initial: [1],
});

const topic = v.strictObject({
  partitions: field('Partitions', v.optional(positiveIntegerSchema, 1)),
  /** Defaults to 3, or to the number of brokers available to the topic if that is lower. */
  replicationFactor: field('Replication factor', v.optional(positiveIntegerSchema), { fallback: 'up to 3' }),
  /**
   * The broker that initially leads all partitions, such as `active controller` or `broker 2`. With `rotateLeaders`,
   * the rotation starts at this broker instead.
   */
  leadBy: advanced('First leader', v.optional(brokerRoleSchema), { takesRacks: true }),
  /** A broker that gets no replica of the topic. */
  without: advanced('Broker without a replica', v.optional(brokerRoleSchema)),
  /**
   * Gives all partitions the same replica set and spreads their leaders round-robin, instead of letting the controller
   * assign the replicas.
   */
  rotateLeaders: advanced('Rotate the leaders', v.optional(v.boolean(), false)),
  /** The brokers of each partition, with its leader first. It implies the partition count and replication factor. */
  replicas: advanced(
    'Replicas of each partition',
    v.optional(v.pipe(v.array(replicaList), v.minLength(1, 'the list needs at least one partition'))),
    { valueLabel: 'Partition', hint: 'the leader first' },
  ),
  configs: field('Configs', v.optional(topicConfigs, {})),
});

const producer = v.strictObject({
  topic: field('Topic', topicReference),
  preset: field('Preset', v.optional(withWords(v.string(), presetWords), defaultPresetName)),
  /**
   * `short` replaces the timeouts of a built-in preset in the `laptop` profile. It is the default only because files
   * without this key have always run that way. New drills are written with `preset`.
   */
  timeouts: advanced('Timeouts', v.optional(v.picklist(['short', 'preset']), 'short'), {
    initial: 'preset',
    optionLabels: { short: 'Shortened', preset: 'As in the preset' },
  }),
  settings: advanced('Producer settings', v.optional(configsSchema, {}), {
    suggestions: Object.values(producerPropertyNames),
  }),
  rate: field('Rate', v.optional(v.pipe(v.number(), v.minValue(1), v.maxValue(20_000)), 200), {
    hint: 'records per second',
  }),
  keys: advanced('Keys', v.optional(keys, 100)),
  valueBytes: advanced(
    'Record size',
    v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_536)), 100),
    { hint: 'bytes' },
  ),
  /** If false, this producer waits for a `startProducer` step instead of starting when the run begins. */
  atStart: advanced('Starts with the drill', v.optional(v.boolean(), true)),
});

/** All members run in one process, each with its own connections to every broker. */
const membersMax = 1000;

const assignor = v.picklist(['range', 'cooperative-sticky']);

const group = v.strictObject({
  topic: field('Topic', topicReference),
  members: field('Members', v.optional(v.pipe(positiveIntegerSchema, v.maxValue(membersMax)), 1)),
  /**
   * `consumer` selects the KIP-848 protocol. The coordinator then computes the assignment, and the session timeout
   * comes from the broker's configs.
   */
  protocol: advanced('Protocol', v.optional(v.picklist(['classic', 'consumer']), 'classic')),
  assignor: advanced('Assignor', v.optional(assignor, 'range')),
  sessionTimeout: advanced('Session timeout', v.optional(durationSchema), { fallback: 'as in the profile' }),
  settings: advanced('Consumer settings', v.optional(configsSchema, {}), {
    suggestions: [...Object.values(consumerPropertyNames), instanceIdProperty],
  }),
  /** The processing time per record, which limits a member's throughput. */
  workPerRecord: field('Processing time per record', v.optional(durationSchema, 0)),
  isolation: advanced(
    'Isolation level',
    v.optional(v.picklist(['read_uncommitted', 'read_committed']), 'read_uncommitted'),
  ),
  /**
   * `auto.offset.reset`: where the group starts reading if it has no committed offset, or if its position is out of
   * range. With `none`, the consumer ends with an exception instead.
   */
  offsetReset: advanced('Offset reset', v.optional(v.picklist(['earliest', 'latest', 'none']), 'earliest')),
  /** Processes records on another thread, while polling and auto-commit continue. */
  background: advanced('Processes in the background', v.optional(v.boolean(), false)),
  /**
   * `max.poll.interval.ms`: a member leaves the group if it takes longer than this to process the records of one poll.
   */
  maxPollInterval: advanced('Maximum poll interval', v.optional(durationSchema)),
  /**
   * The dead-letter topic. Once a `sendDeadLetters` step has run, the group writes records that it cannot process to
   * this topic instead of crashing.
   */
  deadLetters: advanced('Dead letter topic', v.optional(topicReference)),
});

/** A copier is a client that reads one topic and writes a copy of each record to another topic. */
const copier = v.strictObject({
  from: field('Input topic', topicReference),
  to: field('Output topic', topicReference, { startsWithLast: true }),
  mode: field('Guarantee', v.picklist(['at-most-once', 'at-least-once', 'exactly-once'])),
  batch: advanced('Batch size', v.optional(v.pipe(positiveIntegerSchema, v.maxValue(500)), 50), { hint: 'records' }),
  /** `transaction.timeout.ms`: the coordinator aborts a transaction that is open for longer. */
  transactionTimeout: advanced('Transaction timeout', v.optional(durationSchema, '60s')),
  /** `metadata.max.age.ms`: the copier stays with an isolated leader for up to this long. */
  metadataMaxAge: advanced('Metadata refresh interval', v.optional(durationSchema, '5m')),
  /** If false, this client waits for a `startCopier` step instead of starting when the run begins. */
  atStart: advanced('Starts with the drill', v.optional(v.boolean(), true)),
});

/** A registrar is a client that keeps registering new versions of a schema. */
const registrar = v.strictObject({
  subject: field('Subject', v.pipe(v.string(), v.minLength(1), v.maxLength(200)), { initial: 'orders-value' }),
  /** The number of schema versions registered per second. */
  rate: field('Rate', v.optional(v.pipe(v.number(), v.minValue(0.1), v.maxValue(100)), 5), {
    hint: 'versions per second',
  }),
});

const byPartition = v.strictObject({
  of: field('Topic or partition', v.string(), { refersTo: ['topics', 'partitions'] }),
  size: field('In-sync replicas', v.pipe(v.number(), v.integer(), v.minValue(0)), { initial: 3 }),
});
const countCondition = (by: typeof producerName, label = 'Additional records', initial = 100) =>
  v.strictObject({ by, more: field(label, positiveIntegerSchema, { initial }) });
const brokerState = v.optional(withWords(brokerOrRackSchema, { valueLabel: 'Target' }));

const wait = v.strictObject({
  acknowledged: choice('Producers', 'Acknowledged records', v.optional(countCondition(producerName))),
  consumed: choice('Consumers', 'Consumed records', v.optional(countCondition(groupName))),
  copied: choice('Copiers', 'Copied records', v.optional(countCondition(copierName))),
  copierFenced: choice('Copiers', 'A fenced copier', v.optional(copierName)),
  registered: choice(
    'Cluster',
    'Registered schemas',
    v.optional(countCondition(clientName('Registrar', 'registrars'), 'Additional schemas', 5)),
  ),
  refused: choice(
    'Producers',
    'Rejected writes',
    v.optional(
      v.strictObject({
        by: producerName,
        error: field('Error', v.optional(v.string()), { suggestions: commonErrors, fallback: 'any' }),
        more: field('Rejected attempts', v.optional(positiveIntegerSchema, 1)),
      }),
    ),
  ),
  failed: choice('Producers', 'Failed records', v.optional(countCondition(producerName, 'Additional records', 1))),
  /** Waits until the producer is healthy: its recent records have had no failure and no wait longer than `within`. */
  answered: choice(
    'Producers',
    'Timely responses',
    v.optional(v.strictObject({ by: producerName, within: field('Longest response time', durationSchema) })),
  ),
  clientsWork: choice('Producers', 'All clients to work', v.optional(v.boolean()), { valueLabel: 'Clients work' }),
  writesResume: choice('Producers', 'Writes to resume', v.optional(producerName)),
  writesStall: choice(
    'Producers',
    'Writes to pause',
    v.optional(v.strictObject({ by: producerName, for: field('Length of the pause', durationSchema) })),
  ),
  newLeader: choice('Partitions', 'A new leader', v.optional(partition)),
  leader: choice(
    'Partitions',
    'A specific leader',
    v.optional(v.strictObject({ of: partition, is: field('Leader', brokerOrRackSchema, { initial: 'broker 1' }) })),
  ),
  offline: choice('Partitions', 'An offline partition', v.optional(partition)),
  newController: choice('Broker', 'A new controller', v.optional(v.boolean()), { valueLabel: 'New controller' }),
  inSync: choice('Partitions', 'In-sync replicas', v.optional(byPartition)),
  reassigned: choice('Partitions', 'A finished reassignment', v.optional(topicReference), { valueLabel: 'Topic' }),
  fenced: choice('Broker', 'A fenced broker', brokerState, { downState: 'any' }),
  unfenced: choice('Broker', 'An unfenced broker', brokerState, { downState: 'any' }),
  ended: choice('Broker', 'A broker to exit', brokerState, { downState: 'any' }),
  lag: choice(
    'Consumers',
    'Lag',
    v.optional(
      v.strictObject({
        of: groupName,
        atLeast: field('At least', v.optional(v.number()), { hint: 'records', isOneOf: true }),
        atMost: field('At most', v.optional(v.number()), { hint: 'records', isOneOf: true, initial: 10 }),
      }),
    ),
  ),
  groupStable: choice(
    'Consumers',
    'A stable group',
    v.optional(v.strictObject({ of: groupName, members: field('Members', positiveIntegerSchema) })),
  ),
  /**
   * Waits for a cluster event with the given `kind` and fields. Older events stop counting whenever a step injects a
   * broker fault, repairs a broker fault or requests a leader election.
   */
  event: choice(
    'Cluster',
    'An event',
    v.optional(v.looseObject({ kind: field('Kind of event', v.string(), { initial: 'process.exited' }) })),
  ),
  within: advanced('Fail after', v.optional(durationSchema), { fallback: '30s' }),
  /** Continues with the next step after this time, even if the condition does not hold. It overrides `within`. */
  orAfter: advanced('Continue anyway after', v.optional(durationSchema)),
});

const instanceId = v.pipe(
  v.string(),
  v.regex(/^(?!\.{1,2}$)[\w.-]{1,249}$/, 'an instance id must be at most 249 letters, digits, ".", "_" and "-"'),
);

/** One broker or rack, or a list of them on which a step acts at the same time. */
const brokers = withWords(brokersSchema, { valueLabel: 'Target' });

/** The actions that a drill step can perform. A step has exactly one action, plus the optional keys that `step` adds. */
const actions = {
  /** Waits for a condition. The form `wait: 10s` waits for a fixed time instead. */
  wait: choice('Time', 'Wait', scalarOrObjectSchema(field('Duration', durationSchema, { initial: '5s' }), wait), {
    valueLabel: 'Wait for',
  }),
  kill: choice('Broker', 'Kill', brokers),
  stop: choice('Broker', 'Stop', brokers),
  start: choice('Broker', 'Start', brokers, { downState: 'stopped' }),
  restart: choice('Broker', 'Restart', brokers),
  freeze: choice('Broker', 'Freeze', brokers),
  resume: choice('Broker', 'Resume', brokers, { downState: 'frozen' }),
  powerOff: choice('Broker', 'Power off', brokers),
  wipe: choice('Disk and clock', 'Replace the disk', brokers),
  rollingRestart: choice(
    'Cluster',
    'Restart all nodes in turn',
    v.strictObject({
      /** How long each node stays stopped. By default, it starts again at once. */
      downtime: field('Downtime of each', v.optional(durationSchema), { fallback: 'none' }),
      between: field('After each, wait for', v.optional(wait)),
      to: advanced('New engine', v.optional(engine)),
    }),
  ),
  /** Restarts a broker of Apache Kafka on another version. */
  upgrade: choice(
    'Cluster',
    'Upgrade a broker',
    v.strictObject({
      broker: field('Target', brokerRoleSchema),
      to: field('New engine', engine, {
        hint: 'such as apache-kafka@4.2',
      }),
    }),
  ),
  upgradeFeatures: choice('Cluster', 'Upgrade the feature versions', v.literal(true)),
  ...faultSteps,
  ...presetFaultSteps,
  /** Drops the messages that are being held back by a `hold` step. */
  dropMessages: choice('Network', 'Drop the held messages', v.literal(true)),
  heal: choice('Faults', 'Heal', v.optional(v.nullable(brokerOrRackSchema)), { valueLabel: 'Target', words: ['all'] }),
  startProducer: choice('Producers', 'Start a producer', producerName),
  stopProducer: choice('Producers', 'Stop a producer', producerName),
  crashProducer: choice('Producers', 'Crash a producer', producerName),
  rate: choice(
    'Producers',
    'Change the rate',
    v.strictObject({
      of: producerName,
      perSecond: field('Rate', v.pipe(v.number(), v.minValue(1), v.maxValue(20_000)), {
        hint: 'records per second',
        initial: 1000,
      }),
    }),
  ),
  keys: choice('Producers', 'Change the keys', v.strictObject({ of: producerName, keys: field('Keys', keys) })),
  addMember: choice(
    'Consumers',
    'Add a consumer',
    scalarOrObjectSchema(
      groupName,
      field(
        'Group and own settings',
        v.strictObject({
          of: groupName,
          topic: field('Topic', v.optional(topicReference), { fallback: 'as in the group' }),
          assignor: field('Assignor', v.optional(assignor), { fallback: 'as in the group' }),
          instanceId: field('Instance id', v.optional(instanceId), { fallback: 'as in the group' }),
        }),
      ),
    ),
    { valueLabel: 'Form' },
  ),
  stopMember: choice('Consumers', 'Stop a consumer', groupName),
  crashMember: choice('Consumers', 'Crash a consumer', groupName),
  hangMember: choice('Consumers', 'Hang a consumer', groupName),
  /**
   * Makes the group's next record unprocessable. A member that receives it crashes, unless a `sendDeadLetters` step has
   * run.
   */
  poison: choice('Consumers', 'Poison the next record', groupName),
  sendDeadLetters: choice('Consumers', 'Start sending dead letters', groupName),
  work: choice(
    'Consumers',
    'Change the processing time',
    v.strictObject({ of: groupName, perRecord: field('Time per record', durationSchema, { initial: '20ms' }) }),
  ),
  restartClient: choice('Any client', 'Restart a client', anyClientName),
  rollBackClient: choice('Any client', 'Restore a client’s settings', anyClientName),
  startCopier: choice('Copiers', 'Start a copier', copierName),
  crashCopier: choice('Copiers', 'Crash a copier', copierName),
  freezeCopier: choice('Copiers', 'Freeze a copier', copierName),
  thawCopier: choice('Copiers', 'Resume a copier', copierName),
  /**
   * Injects a fault when a user's program sends a given Kafka request, then waits until the program processes records
   * again.
   */
  disturb: choice('Your program', 'Inject a fault into the program', disturbStepSchema),
  killProgram: choice('Your program', 'Kill and restart the program', programName),
  /** Waits until the program processes new records from every partition. */
  programWorks: choice('Your program', 'Wait until the program works', programName),
  config: choice(
    'Partitions',
    'Change topic configs',
    v.strictObject({
      topic: field('Topic', topicReference),
      set: field('Configs', topicConfigs, { initial: { 'min.insync.replicas': 1 } }),
    }),
  ),
  /** A null `bytesPerSecond` removes the quota. */
  quota: choice(
    'Producers',
    'Set a quota',
    v.strictObject({
      of: producerName,
      bytesPerSecond: field('Quota', v.nullable(positiveIntegerSchema), {
        hint: 'bytes per second; empty removes it',
        initial: 10_000,
      }),
    }),
  ),
  electPreferred: choice('Partitions', 'Elect the preferred leader', partition),
  electUnclean: choice('Partitions', 'Elect an unclean leader', partition),
  ...operatorSteps,
} as const;

const optionalActions = Object.fromEntries(
  Object.entries(actions).map(([key, schema]) => [key, v.optional(schema as v.GenericSchema)]),
) as { [Key in keyof typeof actions]: v.OptionalSchema<(typeof actions)[Key], undefined> };

const step = v.strictObject({
  ...optionalActions,
  as: field('Name for later steps', v.optional(drillIdentifierSchema), { hint: 'such as victim' }),
  /** The step begins this much later, while the following steps continue. */
  after: advanced('In the background, after', v.optional(durationSchema)),
  /** If true, the run continues when the action fails, for example because its broker is already down. */
  optional: advanced('Continue if it fails', v.optional(v.boolean())),
  /** The action is listed in the result, but not performed. */
  skip: advanced('Skip', v.optional(v.boolean())),
  /** The step ends the fault that it describes, and no other. */
  ends: advanced('End this fault instead', v.optional(v.boolean())),
  note: advanced('Description', v.optional(v.string()), { hint: 'replaces the step’s sentence' }),
});

/**
 * A drill file with an `incident` section is an on-call exercise: its steps are hidden, and the user must diagnose the
 * resulting failure.
 */
const incident = v.strictObject({
  cause: v.strictObject({
    kind: v.picklist(incidentCauseKinds),
    /**
     * The broker, topic or client that is at fault. If a list is given, any of its entries counts as a correct
     * diagnosis.
     */
    at: v.union([v.string(), v.array(v.string())]),
  }),
  /** The explanation of the cause, shown after the incident has ended. */
  why: v.string(),
  /** The conditions that define healthy clients. All of them must hold. */
  well: v.pipe(v.array(wait), v.minLength(1)),
  /** The symptoms of the incident: when each appears and where it can be seen. */
  signals: v.pipe(
    v.array(
      v.strictObject({
        when: wait,
        sees: v.string(),
        screen: v.string(),
        metric: v.optional(v.string()),
        command: v.optional(v.string()),
      }),
    ),
    v.minLength(1),
  ),
  /**
   * The steps that fix the incident. They run automatically in a non-interactive run, such as `highwater drill run`.
   */
  cure: v.pipe(v.array(step), v.minLength(1)),
});

/** A number, or for a measure in milliseconds also a duration such as `5s`. */
const limit = v.union([v.number(), v.string()], 'must be a number');
const bound = scalarOrObjectSchema(
  field('Exact value', limit),
  field(
    'Range',
    v.strictObject({
      atLeast: field('At least', v.optional(limit), { isOneOf: true }),
      atMost: field('At most', v.optional(limit), { isOneOf: true }),
    }),
  ),
);

const question = v.strictObject({
  ask: v.string(),
  /**
   * The multiple-choice answers, in ascending order of `upTo`. The run's measured value selects the correct one: the
   * first answer with `upTo` at or above that value. If no answer matches, the last one is correct.
   */
  answers: v.pipe(
    v.array(v.strictObject({ say: v.string(), upTo: v.optional(v.number()) })),
    v.minLength(2),
    v.maxLength(5),
  ),
  measure: measureName,
});

const figure = v.optional(v.pipe(v.number(), v.minValue(0)));
/** The result of the failure from which the drill was saved. It is only displayed. */
const original = v.strictObject({
  summary: v.string(),
  producers: v.optional(
    v.record(drillIdentifierSchema, v.strictObject({ lost: figure, pauseMs: figure, pauseAtLeastMs: figure })),
    {},
  ),
  harms: v.optional(
    v.array(
      v.strictObject({
        measure: v.string(),
        clients: v.optional(v.array(drillIdentifierSchema)),
        liveName: v.optional(v.string()),
        least: v.number(),
        most: v.nullable(v.number()),
      }),
    ),
  ),
  leftOut: v.optional(v.array(v.string())),
});

export const drillFileSchema = v.pipe(
  v.strictObject({
    name: field('Name', drillIdentifierSchema),
    title: field('Title', v.string()),
    /** The question on the drill's card. By default, it is the first question of `predict`. */
    question: v.optional(v.string()),
    teaches: v.optional(v.string(), ''),
    /** An introduction to the drill. It must not reveal the answers to the `predict` questions. */
    situation: v.optional(v.string()),
    story: v.optional(v.string(), ''),
    outage: v.optional(outageSchema),
    /**
     * The chart shown at the top of the run's results. By default, it is chosen from the measures listed under `expect`
     * and from what happened in the run.
     */
    chart: v.optional(v.picklist(drillChartKinds)),
    level: v.optional(v.picklist(['first', 'basic', 'advanced']), 'basic'),
    tags: v.optional(v.array(v.string()), []),
    cluster: v.optional(clusterSchema, {}),
    topics: v.record(topicName, topic),
    /** The user's own presets. The file carries their settings, so that it runs in the same way everywhere. */
    presets: v.optional(presetDefinitionsSchema, {}),
    producers: v.optional(v.record(drillIdentifierSchema, producer), {}),
    groups: v.optional(v.record(drillIdentifierSchema, group), {}),
    copiers: v.optional(v.record(drillIdentifierSchema, copier), {}),
    programs: v.optional(v.record(drillIdentifierSchema, programUnderTestSchema), {}),
    registrars: v.optional(v.record(drillIdentifierSchema, registrar), {}),
    predict: v.optional(v.array(question), []),
    steps: v.pipe(v.array(step), v.minLength(1), v.maxLength(200)),
    incident: v.optional(incident),
    expect: v.optional(v.record(measureName, bound), {}),
    /** The change that avoids the harm. `change` is merged into the file, and `expect` replaces its expectations. */
    remedy: v.optional(
      v.strictObject({
        say: v.string(),
        change: v.record(
          v.picklist(['cluster', 'topics', 'presets', 'producers', 'groups', 'copiers', 'steps']),
          v.unknown(),
        ),
        expect: v.record(measureName, bound),
      }),
    ),
    original: v.optional(original),
  }),
  v.title('Highwater drill'),
);

export type DrillFile = v.InferOutput<typeof drillFileSchema>;
export type DrillFileStep = DrillFile['steps'][number];
export type DrillFileWaitCondition = v.InferOutput<typeof wait>;

export const actionNames = Object.keys(actions);
export const isActionName = (key: string): boolean => Object.hasOwn(actions, key);

/** The location of a value in a drill file, such as `['steps', 3, 'kill']`. */
export type DrillFileValuePath = YamlPath;
