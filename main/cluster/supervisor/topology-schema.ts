// The format of cluster.json.

import { controllersMax } from '../../core/nodes.ts';
import * as v from 'valibot';
import { brokerConfigProfiles, type ProfileName } from '../../core/settings/broker-profiles.ts';
import { brokersMax, logDirsMax, type Topology } from './topology.ts';

const id = v.pipe(v.number(), v.integer(), v.minValue(0));
const port = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_535));
export { id as nodeIdSchema, port as portSchema };

export const topologySchema = v.object({
  formatVersion: v.literal(1),
  clusterId: v.pipe(v.string(), v.minLength(1)),
  profile: v.picklist(Object.keys(brokerConfigProfiles) as ProfileName[]),
  quickRejoin: v.optional(v.boolean()),
  engine: v.optional(v.string()),
  host: v.pipe(v.string(), v.minLength(1)),
  localName: v.optional(v.literal('localhost')),
  brokers: v.pipe(
    v.array(
      v.object({
        id,
        port,
        controllerPort: port,
        metricsPort: v.optional(port),
        securedPort: v.optional(port),
        externalPort: v.optional(port),
        rack: v.nullable(v.string()),
        countsForDefaults: v.optional(v.boolean()),
        isObserver: v.optional(v.boolean()),
        isVoter: v.optional(v.boolean()),
        engine: v.optional(v.string()),
      }),
    ),
    v.minLength(1),
    v.maxLength(brokersMax),
  ),
  controllers: v.optional(
    v.pipe(
      v.array(v.object({ id, controllerPort: port, metricsPort: v.optional(port), engine: v.optional(v.string()) })),
      v.minLength(1),
      v.maxLength(controllersMax),
    ),
  ),
  logDirs: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(logDirsMax))),
  configs: v.record(v.string(), v.string()),
  schemaRegistryPort: v.optional(port),
  advertise: v.optional(v.string()),
  ownAddress: v.optional(v.string()),
  savedAddress: v.nullish(v.string()),
  securedSchemaRegistryPort: v.optional(port),
  secured: v.optional(
    v.object({
      users: v.optional(v.record(v.string(), v.string())),
      tls: v.optional(v.object({ clientAuth: v.optional(v.picklist(['none', 'requested', 'required'])) })),
      betweenNodes: v.optional(v.object({ password: v.optional(v.string()) })),
      isOnlyWay: v.optional(v.boolean()),
    }),
  ),
} satisfies Record<keyof Topology, v.GenericSchema>);
