// Decides the precedence between the sources of a cluster's settings: options, then the project file, then the stored
// cluster, then the defaults. The module does no I/O.

import { ClusterError } from '../cluster-error.ts';
import { mergeSecuredListenerSettings } from '../security/secured-access.ts';
import { defaultDefinition, definitionOf, type ClusterDefinition } from './cluster-definition.ts';
import type { LaunchOptions } from './launch-options.ts';
import { supportsQuickRejoin } from './quick-rejoin-control.ts';
import { brokersMax, type Topology } from './topology.ts';

/** Only the app's form saves an address, because a project file must not open a cluster to other machines. */
type DefinitionField = Exclude<keyof ClusterDefinition, 'savedAddress'>;
type Field = DefinitionField | 'brokerIds' | 'racks' | 'port' | 'ports' | 'schemaRegistryPort';

/**
 * The definition and the ports that a source requests. Undefined leaves a value to the next source. No field is
 * optional, so a new field of the definition does not compile until the project file and the precedence have it.
 */
export type RequestedSettings = { readonly [Name in Field]: LaunchOptions[Name] | undefined };
type Layer = { readonly [Name in Field]?: LaunchOptions[Name] | undefined };

type SettingSources = {
  readonly options: Layer & Pick<LaunchOptions, 'prefersQuickRejoin'>;
  /** The options of the app's launch, if an earlier start has already stored them. */
  readonly applied?: Layer | undefined;
  readonly file?: RequestedSettings;
  readonly stored: Topology | null;
};

/** Returns the values that the options and the file request together, and the definition that results from them. */
export function resolveSettings({ options, applied, file, stored }: SettingSources): {
  readonly requested: RequestedSettings;
  readonly definition: ClusterDefinition;
} {
  const known = stored === null ? defaultDefinition : definitionOf(stored);
  const requested = overlay(options, file && stored ? fitToCluster(file, known, applied) : (file ?? {}));
  const engine = requested.engine ?? known.engine;
  const prefersQuickRejoin = stored === null && options.prefersQuickRejoin === true && supportsQuickRejoin(engine);
  const definition: ClusterDefinition = {
    brokers: resolveBrokers(requested, stored),
    controllers: requested.controllers ?? known.controllers,
    engine,
    host: requested.host ?? known.host,
    savedAddress: known.savedAddress,
    profile: requested.profile ?? known.profile,
    quickRejoin: requested.quickRejoin ?? (prefersQuickRejoin || known.quickRejoin),
    logDirs: requested.logDirs ?? known.logDirs,
    schemaRegistry: requested.schemaRegistry ?? known.schemaRegistry,
    secured: mergeSecuredListenerSettings(known.secured, requested.secured),
    configs: { ...known.configs, ...requested.configs },
  };
  return { requested, definition };
}

function overlay(options: Layer, file: Layer): RequestedSettings {
  const brokers = options.brokers ?? file.brokers;
  return {
    brokers,
    brokerIds: options.brokerIds ?? (file.brokerIds?.length === brokers ? file.brokerIds : undefined),
    racks: options.racks ?? file.racks,
    controllers: options.controllers ?? file.controllers,
    engine: options.engine ?? file.engine,
    host: options.host ?? file.host,
    profile: options.profile ?? file.profile,
    quickRejoin: options.quickRejoin ?? file.quickRejoin,
    logDirs: options.logDirs ?? file.logDirs,
    schemaRegistry: options.schemaRegistry ?? file.schemaRegistry,
    secured: mergeSecuredListenerSettings(file.secured, options.secured),
    configs: { ...file.configs, ...options.configs },
    port: options.port ?? file.port,
    ports: options.ports ?? file.ports,
    // The registry follows an overridden port. Otherwise two clusters from one file would compete for its port.
    schemaRegistryPort:
      options.schemaRegistryPort ?? (options.port === undefined ? file.schemaRegistryPort : undefined),
  };
}

/**
 * Drops the file's values that an existing cluster must keep. Wherever the app's launch had an option, the stored value
 * replaces the file's. The option thus keeps overriding the file, without reverting later changes in the app.
 */
function fitToCluster(
  file: RequestedSettings,
  known: ClusterDefinition,
  applied: Layer | undefined,
): RequestedSettings {
  const choose = <Name extends DefinitionField>(name: Name) =>
    applied?.[name] === undefined ? file[name] : known[name];
  const users = pickNamed(known.secured?.users, applied?.secured?.users);
  // Free ports are picked once per launch, so that clients find the cluster again.
  const keepsPorts = applied !== undefined && (applied.port !== undefined || file.port === 0);
  return {
    // The data and the quorum depend on the present nodes and log directories.
    brokers: undefined,
    brokerIds: undefined,
    controllers: undefined,
    logDirs: Math.max(choose('logDirs') ?? 1, known.logDirs),
    racks: applied?.racks === undefined ? file.racks : known.brokers.map(({ rack }) => rack),
    engine: choose('engine'),
    host: choose('host'),
    profile: choose('profile'),
    quickRejoin: choose('quickRejoin'),
    schemaRegistry: choose('schemaRegistry'),
    secured: mergeSecuredListenerSettings(file.secured, Object.keys(users).length > 0 ? { users } : undefined),
    configs: { ...file.configs, ...pickNamed(known.configs, applied?.configs) },
    port: keepsPorts ? undefined : file.port,
    ports: keepsPorts ? undefined : file.ports,
    schemaRegistryPort: keepsPorts ? undefined : file.schemaRegistryPort,
  };
}

function pickNamed(values: Readonly<Record<string, string>> = {}, named: object = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(values).filter(([name]) => Object.hasOwn(named, name)));
}

/**
 * Assigns the racks in turn. A list that only repeats the racks of the initial brokers is the cluster's original
 * option, so it leaves added brokers in the racks that they were given, unless it has one entry for each broker.
 */
function resolveBrokers(requested: RequestedSettings, stored: Topology | null): ClusterDefinition['brokers'] {
  const { brokers: count = defaultDefinition.brokers.length, brokerIds, racks = [] } = requested;
  if (!Number.isInteger(count) || count < 1 || count > brokersMax) {
    throw new ClusterError('BAD_OPTION', `--brokers must be 1 to ${brokersMax}, not ${count}`);
  }
  const rackAt = (index: number) => racks[index % racks.length] ?? null;
  if (stored === null) {
    const ids = brokerIds ?? Array.from({ length: count }, (_, index) => index + 1);
    return ids.map((id, index) => ({ id, rack: rackAt(index) }));
  }
  const { brokers } = stored;
  const isRepeated = brokers.every(({ isObserver, rack }, index) => isObserver === true || rack === rackAt(index));
  const keepsRacks = racks.length === 0 || (isRepeated && racks.length !== brokers.length);
  return brokers.map(({ id, rack }, index) => ({ id, rack: keepsRacks ? rack : rackAt(index) }));
}
