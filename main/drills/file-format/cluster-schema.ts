// The schema of a drill file's `cluster` section.

import * as v from 'valibot';
import { logDirsMax } from '../../cluster/supervisor/topology.ts';
import { brokerEngineSchema } from '../../contract/broker-engine-schema.ts';
import { defaultBrokerCount } from '../../contract/drill-defaults.ts';
import { portSchema } from '../../contract/program-settings.ts';
import { maxRackNameLength } from '../../contract/workspace-views.ts';
import { controllersMax } from '../../core/nodes.ts';
import { configsSchema, durationSchema, positiveIntegerSchema, scalarOrObjectSchema } from './drill-values.ts';
import { advanced, field, withWords } from './form-words.ts';

export const engine = withWords(brokerEngineSchema, { suggestions: ['apache-kafka', 'highwater'] });

/** A rack's name. A number is accepted too, because racks are often numbered. */
const rackName = v.union([v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(maxRackNameLength)), v.number()]);

const rackList = v.pipe(
  v.array(withWords(rackName, { kind: 'text', suggestions: [...'abcdefghi'] })),
  v.minLength(1, 'the list needs at least one rack'),
);

export const drillBrokersMax = 9;

export const clusterSchema = v.strictObject({
  brokers: field('Brokers', v.optional(v.pipe(positiveIntegerSchema, v.maxValue(drillBrokersMax)), defaultBrokerCount)),
  /** The number of dedicated controllers. With 0, the brokers are also the controllers. */
  controllers: field(
    'Dedicated controllers',
    v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(controllersMax))),
    { fallback: '0' },
  ),
  /** The racks, or availability zones, which are assigned to the brokers in turn. */
  racks: field('Racks', v.optional(rackList), { valueLabel: 'Rack', hint: 'assigned to the brokers in turn' }),
  /** The racks of the dedicated controllers, which fail with them. `spread` takes the brokers' racks in turn. */
  controllerRacks: advanced(
    'Racks of the controllers',
    v.optional(scalarOrObjectSchema(v.picklist(['spread']), rackList)),
    { valueLabel: 'Controller rack', hint: '“spread” takes the brokers’ racks in turn', initial: 'spread' },
  ),
  /** The brokers that vote in the quorum. By default, all do, or none if there are dedicated controllers. */
  voters: advanced(
    'Brokers that vote',
    v.optional(v.pipe(v.array(positiveIntegerSchema), v.minLength(1, 'the list needs at least one broker'))),
    { valueLabel: 'Voter' },
  ),
  /** The node that leads the quorum when the drill begins. Dedicated controllers are numbered from 101. */
  activeController: advanced('First active controller', v.optional(positiveIntegerSchema), { fallback: 'any' }),
  /** Gives the offsets topic one partition on these brokers, so that the first of them coordinates every group. */
  offsetsReplicas: advanced(
    'Replicas of the offsets topic',
    v.optional(v.pipe(v.array(positiveIntegerSchema), v.minLength(1, 'a partition needs a replica'))),
    { valueLabel: 'Broker', hint: 'the coordinator first' },
  ),
  /** The number of log directories of each broker. The first one also holds the metadata log. */
  logDirs: advanced('Log directories per broker', v.optional(v.pipe(positiveIntegerSchema, v.maxValue(logDirsMax))), {
    fallback: '1',
  }),
  linkDelay: advanced('Delay between nodes', v.optional(durationSchema, 0), { initial: '2ms' }),
  /** `closing` is the default only because files without this key have always run that way. */
  deadHosts: advanced('Connections after a power loss', v.optional(v.picklist(['closing', 'silent']), 'closing'), {
    optionLabels: { closing: 'Close at once', silent: 'Go silent' },
    initial: 'silent',
  }),
  profile: advanced('Timeouts', v.optional(v.picklist(['laptop', 'kafka']), 'laptop'), {
    optionLabels: { laptop: 'Short', kafka: 'Kafka’s defaults' },
  }),
  engine: advanced('Engine', v.optional(engine)),
  /** Whether the cluster has eligible leader replicas (KIP-966). By default, it does unless `engine` is before 4.1. */
  eligibleLeaderReplicas: advanced('Eligible leader replicas', v.optional(v.boolean()), {
    fallback: 'as in the engine',
  }),
  configs: advanced('Broker configs', v.optional(configsSchema, {})),
  /**
   * Whether the drill needs a schema registry. It always does if the file defines `registrars`. If the current
   * cluster has no registry that the drill can use, the drill runs on a temporary cluster.
   */
  schemaRegistry: advanced('Schema registry', v.optional(v.boolean(), false)),
  /**
   * The port of the first broker. Set it if a program has a hard-coded bootstrap address. A drill that sets it
   * always runs on a temporary cluster.
   */
  port: advanced('Port of the first broker', v.optional(portSchema)),
});
