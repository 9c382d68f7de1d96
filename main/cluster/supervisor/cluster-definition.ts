// The definition of a local cluster: everything that its user has chosen, apart from its ports. Flags, project files,
// the form, duplicates and exports all produce a whole definition. No field is optional, so a route that forgets one
// does not compile.
//
// cluster.json stores the definition together with its placement. The metadata log owns whatever can change at run
// time: topics, ACLs, dynamic configs, and the credentials that logins are checked against.

import type { ProfileName } from '../../core/settings/broker-profiles.ts';
import type { SecuredAccess } from '../security/secured-access.ts';
import { loopbackHost } from './port-assignment.ts';
import { quickRejoinField } from './quick-rejoin-control.ts';
import type { Topology } from './topology.ts';

export const localHosts = [loopbackHost, 'localhost'] as const;
export type LocalHost = (typeof localHosts)[number];

export type ClusterDefinition = {
  readonly brokers: readonly { readonly id: number; readonly rack: string | null }[];
  /** The number of dedicated controllers. */
  readonly controllers: number;
  /** Undefined for Highwater's own brokers. */
  readonly engine: string | undefined;
  readonly host: LocalHost;
  /** The address for other machines that applies to every start. */
  readonly savedAddress: string | undefined;
  readonly profile: ProfileName;
  readonly quickRejoin: boolean;
  readonly logDirs: number;
  readonly schemaRegistry: boolean;
  readonly secured: SecuredAccess | undefined;
  readonly configs: Readonly<Record<string, string>>;
};

/** The identity, quorum roles and addresses that a definition is given on this machine. */
export type ClusterPlacement = Pick<
  Topology,
  | 'clusterId'
  | 'brokers'
  | 'controllers'
  | 'advertise'
  | 'ownAddress'
  | 'schemaRegistryPort'
  | 'securedSchemaRegistryPort'
>;

export const defaultDefinition: ClusterDefinition = {
  brokers: [1, 2, 3].map((id) => ({ id, rack: null })),
  controllers: 0,
  engine: undefined,
  host: loopbackHost,
  savedAddress: undefined,
  profile: 'laptop',
  quickRejoin: false,
  logDirs: 1,
  schemaRegistry: false,
  secured: undefined,
  configs: {},
};

export function definitionOf(topology: Topology): ClusterDefinition {
  return {
    brokers: topology.brokers.map(({ id, rack }) => ({ id, rack })),
    controllers: topology.controllers?.length ?? 0,
    engine: topology.engine,
    host: topology.localName ?? loopbackHost,
    savedAddress: topology.savedAddress ?? undefined,
    profile: topology.profile,
    quickRejoin: topology.quickRejoin === true,
    logDirs: topology.logDirs ?? 1,
    schemaRegistry: topology.schemaRegistryPort !== undefined,
    secured: topology.secured,
    configs: topology.configs,
  };
}

/** Combines a definition with its placement, which must list the brokers in the same order. */
export function buildTopology(definition: ClusterDefinition, placement: ClusterPlacement): Topology {
  const advertise = placement.advertise ?? definition.savedAddress;
  return {
    formatVersion: 1 as const,
    clusterId: placement.clusterId,
    profile: definition.profile,
    quickRejoin: quickRejoinField(definition.quickRejoin, definition.engine).quickRejoin,
    engine: definition.engine,
    host: loopbackHost,
    localName: definition.host === 'localhost' ? definition.host : undefined,
    brokers: placement.brokers.map((broker, index) => ({ ...broker, ...definition.brokers[index] })),
    controllers: definition.controllers === 0 ? undefined : placement.controllers,
    logDirs: definition.logDirs === 1 ? undefined : definition.logDirs,
    configs: definition.configs,
    advertise,
    ownAddress: placement.ownAddress,
    savedAddress: advertise === undefined ? undefined : (definition.savedAddress ?? null),
    secured: definition.secured,
    schemaRegistryPort: definition.schemaRegistry ? placement.schemaRegistryPort : undefined,
    securedSchemaRegistryPort: definition.schemaRegistry ? placement.securedSchemaRegistryPort : undefined,
  } satisfies Record<keyof Topology, unknown>;
}
