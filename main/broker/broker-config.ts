// Validates a broker's settings, and derives the typed configuration of Raft, replication and the listeners. The names,
// defaults and validation rules follow Kafka's (see metadata/configs).

import { errorMessage } from '../core/error-message.ts';
import { resolveAssignorNames } from './coordinators/group/target-assignment.ts';
import { toBrokerId } from '../core/ids.ts';
import { findBrokerSettingsConflict } from './metadata/configs/broker-rules.ts';
import { BrokerSettings, InvalidSettingsError } from './metadata/configs/broker-settings.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import { normalizeIpAddress } from '../wire/net/connection-admission.ts';
import { noConnectionLimit } from '../wire/net/connection-quotas.ts';
import type { ServerLimits } from '../wire/net/server.ts';
import type { RaftConfig, Voter } from './raft/contract.ts';
import { parseQuorumVoters } from './raft/voter-set.ts';
import type { ReplicationConfig } from './replication/contract.ts';
import { readListenerNumber, type ListenerAddress } from './listeners/listener-config.ts';
import { StartupError } from './startup-error.ts';

/** Kafka also accepts its built-in share assignor by class name. */
const simpleAssignorClass = 'org.apache.kafka.coordinator.group.assignor.SimpleAssignor';

/** Parses and validates the properties. Throws a StartupError if a setting is invalid. */
export function parseBrokerSettings(
  properties: Readonly<Record<string, string>>,
  shortensWaits = true,
): BrokerSettings {
  try {
    const settings = new BrokerSettings(properties, shortensWaits);
    parseVoters(settings);
    parseBootstrapServers(settings);
    const overrides = addressOverrides(settings);
    if (settings.number('max.connections.per.ip') === 0 && overrides.size === 0) {
      throw new InvalidSettingsError(
        'max.connections.per.ip can be set to zero only if max.connections.per.ip.overrides property is set.',
      );
    }
    checkCordonedDirectories(settings);
    checkGroups(settings);
    checkPolicies(settings);
    const ruleError = findBrokerSettingsConflict((name) => settings.number(name));
    if (ruleError !== null) throw new InvalidSettingsError(ruleError);
    return settings;
  } catch (error) {
    if (!(error instanceof InvalidSettingsError)) throw error;
    throw new StartupError(
      error.message,
      'correct the setting (highwater up --config name=value) and start again',
      error,
    );
  }
}

/** Parses `controller.quorum.voters`. Throws an InvalidSettingsError that names the invalid entry. */
export function parseVoters(settings: BrokerSettings): Voter[] {
  try {
    return parseQuorumVoters(settings.text('controller.quorum.voters') ?? '', (id, host, port) => ({
      id: toBrokerId(id),
      host,
      port,
    }));
  } catch (error) {
    throw new InvalidSettingsError(errorMessage(error));
  }
}

/**
 * Parses the `host:port` entries of `controller.quorum.bootstrap.servers`. Throws an InvalidSettingsError that names
 * the invalid entry.
 */
export function parseBootstrapServers(settings: BrokerSettings): { host: string; port: number }[] {
  return settings.list('controller.quorum.bootstrap.servers').map((entry) => {
    const match = /^(\[[^\]]+\]|[^:]+):(\d+)$/.exec(entry);
    if (match === null)
      throw new InvalidSettingsError(`controller.quorum.bootstrap.servers: "${entry}" is not host:port`);
    return { host: (match[1] ?? '').replace(/^\[|\]$/g, ''), port: Number(match[2]) };
  });
}

export function readRaftConfig(settings: BrokerSettings): RaftConfig {
  const number = (name: string) => settings.number(name);
  return {
    electionTimeoutMs: number('controller.quorum.election.timeout.ms'),
    // A new node starts its first election after a random delay of up to a quarter of the election timeout. Kafka waits
    // one to two full timeouts. The shorter delay lets a new cluster start sooner, and still makes simultaneous
    // candidates unlikely.
    firstElectionTimeoutMs: Math.ceil(number('controller.quorum.election.timeout.ms') / 4),
    fetchTimeoutMs: number('controller.quorum.fetch.timeout.ms'),
    electionBackoffMaxMs: number('controller.quorum.election.backoff.max.ms'),
    requestTimeoutMs: number('controller.quorum.request.timeout.ms'),
    retryBackoffMs: number('controller.quorum.retry.backoff.ms'),
    fetchBytesMax: number('controller.quorum.fetch.max.bytes'),
    fetchSnapshotBytesMax: number('controller.quorum.fetch.snapshot.max.bytes'),
    segmentBytes: number('metadata.log.segment.bytes'),
    segmentMs: number('metadata.log.segment.ms'),
    retentionBytes: number('metadata.max.retention.bytes'),
    retentionMs: number('metadata.max.retention.ms'),
    recordBytesBetweenSnapshotsMax: number('metadata.log.max.record.bytes.between.snapshots'),
    snapshotIntervalMaxMs: number('metadata.log.max.snapshot.interval.ms'),
    batchBytesMax: number('internal.metadata.max.batch.size.in.bytes'),
  };
}

export function readReplicationConfig(settings: BrokerSettings): ReplicationConfig {
  const number = (name: string) => settings.number(name);
  return {
    replicaLagTimeMaxMs: number('replica.lag.time.max.ms'),
    replicaFetchMaxBytes: number('replica.fetch.max.bytes'),
    replicaFetchResponseMaxBytes: number('replica.fetch.response.max.bytes'),
    replicaFetchMinBytes: number('replica.fetch.min.bytes'),
    replicaFetchWaitMaxMs: number('replica.fetch.wait.max.ms'),
    replicaFetchBackoffMs: number('replica.fetch.backoff.ms'),
    retriesFetchesEarly: settings.shortensWaits,
    fetchMaxBytes: number('fetch.max.bytes'),
    fetchSessionSlotsMax: number('max.incremental.fetch.session.cache.slots'),
    isRackAwareReads: (settings.text('replica.selector.class') ?? '').endsWith('RackAwareReplicaSelector'),
  };
}

/** Returns the connection and request limits of one listener. Pass `image` to include dynamic config changes. */
export function readServerLimits(
  settings: BrokerSettings,
  listener: ListenerAddress,
  image?: MetadataImage,
): Partial<ServerLimits> {
  const ofListener = (name: string): number =>
    readListenerNumber({ text: (each) => settings.text(each, image) }, listener, name);
  return {
    listenerCountMax: ofListener('max.connections'),
    listenerRateMax: ofListener('max.connection.creation.rate'),
    requestBytesMax: settings.number('socket.request.max.bytes', image),
    connectionCountMax: settings.number('max.connections', image),
    connectionsPerAddressMax: settings.number('max.connections.per.ip', image),
    connectionsPerAddressOverrides: validOverrides(settings, image),
    connectionRateMax: settings.number('max.connection.creation.rate', image),
    connectionRateMaxOf: connectionRates(image),
    rateSampleCount: settings.number('quota.window.num'),
    rateSampleMs: settings.number('quota.window.size.seconds') * 1000,
    connectionIdleMsMax: settings.number('connections.max.idle.ms', image),
    queuedRequestBytesMax: settings.number('queued.max.request.bytes', image),
  };
}

/**
 * Returns the parsed `max.connections.per.ip.overrides`. Falls back to the static setting if the dynamic value cannot
 * be parsed.
 */
function validOverrides(settings: BrokerSettings, image?: MetadataImage): Map<string, number> {
  try {
    return addressOverrides(settings, image);
  } catch (error) {
    if (!(error instanceof InvalidSettingsError)) throw error;
    return addressOverrides(settings);
  }
}

/** Parses the `host:count` pairs of `max.connections.per.ip.overrides`. Throws InvalidSettingsError. */
function addressOverrides(settings: BrokerSettings, image?: MetadataImage): Map<string, number> {
  const name = 'max.connections.per.ip.overrides';
  const overrides = new Map<string, number>();
  for (const entry of settings.list(name, image)) {
    const at = entry.lastIndexOf(':');
    const count = entry.slice(at + 1).trim();
    if (at < 0 || !/^\d+$/.test(count)) {
      throw new InvalidSettingsError(`Error parsing configuration property '${name}': ${entry} is not host:count`);
    }
    overrides.set(normalizeIpAddress(entry.slice(0, at)), Number(count));
  }
  return overrides;
}

/**
 * Returns a lookup for the `connection_creation_rate` quota of an address, falling back to the default IP quota
 * (KIP-612).
 */
function connectionRates(image?: MetadataImage): (address: string) => number {
  const rates = new Map<string | null, number>();
  for (const { entity, quotas } of image?.clientQuotas.values() ?? []) {
    const [ip, ...others] = entity;
    const rate = quotas.get('connection_creation_rate');
    if (ip?.entityType !== 'ip' || others.length > 0 || rate === undefined) continue;
    rates.set(ip.entityName === null ? null : normalizeIpAddress(ip.entityName), rate);
  }
  const byDefault = rates.get(null) ?? noConnectionLimit;
  return (address) => rates.get(address) ?? byDefault;
}

function checkGroups(settings: BrokerSettings): void {
  if (!settings.list('group.coordinator.rebalance.protocols').includes('classic')) {
    throw new InvalidSettingsError("Disabling the 'classic' protocol is not supported.");
  }
  resolveAssignorNames(settings.list('group.consumer.assignors'));
  const shareAssignors = settings.list('group.share.assignors');
  const unknown = shareAssignors.find((name) => name !== 'simple' && name !== simpleAssignorClass);
  if (unknown === undefined) return;
  throw new InvalidSettingsError(
    `group.share.assignors: Class ${unknown} cannot be found. Highwater cannot load Java classes. Use simple.`,
  );
}

/**
 * Throws InvalidSettingsError if a policy or quota callback class is configured, because Java classes cannot be loaded.
 * Ignoring the setting would allow operations that the operator meant to forbid.
 */
function checkPolicies(settings: BrokerSettings): void {
  for (const name of [
    'create.topic.policy.class.name',
    'alter.config.policy.class.name',
    'client.quota.callback.class',
  ]) {
    const value = settings.text(name) ?? '';
    if (value === '') continue;
    throw new InvalidSettingsError(
      `Invalid value ${value} for configuration ${name}: Class ${value} could not be found. Highwater cannot load Java classes.`,
    );
  }
}

function checkCordonedDirectories(settings: BrokerSettings): void {
  const cordoned = settings.list('cordoned.log.dirs');
  if (cordoned.includes('*')) {
    if (cordoned.length === 1) return;
    throw new InvalidSettingsError('When cordoned.log.dirs is set to *, it must not contain other values');
  }
  const known = settings.list('log.dirs');
  if (cordoned.every((path) => known.includes(path))) return;
  throw new InvalidSettingsError('All entries in cordoned.log.dirs must be present in log.dirs or log.dir');
}
