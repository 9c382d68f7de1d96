// Defines the settings that SettingsAdmin changes (quotas, SCRAM credentials, ACLs and configs), with the requests that
// write and read each kind.

import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { alterClientQuotasApi } from '../../../main/wire/protocol/messages/alter-client-quotas.ts';
import { alterUserScramCredentialsApi } from '../../../main/wire/protocol/messages/alter-user-scram-credentials.ts';
import { createAclsApi } from '../../../main/wire/protocol/messages/create-acls.ts';
import { deleteAclsApi } from '../../../main/wire/protocol/messages/delete-acls.ts';
import { describeAclsApi } from '../../../main/wire/protocol/messages/describe-acls.ts';
import { describeClientQuotasApi } from '../../../main/wire/protocol/messages/describe-client-quotas.ts';
import { describeConfigsApi } from '../../../main/wire/protocol/messages/describe-configs.ts';
import { describeUserScramCredentialsApi } from '../../../main/wire/protocol/messages/describe-user-scram-credentials.ts';
import { incrementalAlterConfigsApi } from '../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import type { Api, Encodable } from '../../../main/wire/protocol/schema.ts';
import type { Random } from '../../../main/runtime/runtime.ts';

/** Sends a request and resolves to its response, or null if there was none. */
export type RequestSender = <Q, P>(api: Api<Q, P>, request: Encodable<Q>) => Promise<P | null>;

export type ClusterSettingKind = {
  readonly name: string;
  /** True if the cluster has only one setting of this kind, rather than one per user, topic or other named resource. */
  readonly isSingle?: boolean;
  draw(random: Random): string;
  /** Sets the value, or removes it if `value` is null. Returns the error code, or null if there was no response. */
  set(send: RequestSender, key: string, value: string | null): Promise<number | null>;
  /** Returns the value, null if it is not set, or undefined if the request failed. */
  get(send: RequestSender, key: string): Promise<string | null | undefined>;
};

const quota: ClusterSettingKind = {
  name: 'quota of user',
  draw: (random) => String(1_000_000 + random.below(1000)),
  async set(send, key, value) {
    const op = { key: 'consumer_byte_rate', value: Number(value ?? 0), remove: value === null };
    const entries = [{ entity: [{ entityType: 'user', entityName: key }], ops: [op] }];
    return (await send(alterClientQuotasApi, { entries, validateOnly: false }))?.entries[0]?.errorCode ?? null;
  },
  async get(send, key) {
    const components = [{ entityType: 'user', matchType: 0, match: key }];
    const response = await send(describeClientQuotasApi, { components, strict: true });
    if (response?.errorCode !== ErrorCode.NONE) return undefined;
    const value = response.entries?.[0]?.values[0]?.value;
    return value === undefined ? null : String(value);
  },
};

const scramSha256 = 1;
const scram: ClusterSettingKind = {
  name: 'SCRAM iterations of user',
  draw: (random) => String(4096 + random.below(1000)),
  async set(send, name, value) {
    const mechanism = scramSha256;
    const secrets = { salt: Buffer.from('salt'), saltedPassword: Buffer.alloc(32, 7) };
    const upsertions = value === null ? [] : [{ name, mechanism, iterations: Number(value), ...secrets }];
    const deletions = value === null ? [{ name, mechanism }] : [];
    return (await send(alterUserScramCredentialsApi, { upsertions, deletions }))?.results[0]?.errorCode ?? null;
  },
  async get(send, name) {
    const response = await send(describeUserScramCredentialsApi, { users: [{ name }] });
    const found = response?.results[0];
    if (found?.errorCode === ErrorCode.RESOURCE_NOT_FOUND) return null;
    if (found?.errorCode !== ErrorCode.NONE) return undefined;
    const iterations = found.credentialInfos[0]?.iterations;
    return iterations === undefined ? null : String(iterations);
  },
};

const topicResource = 2;
const literal = 3;
const readOperation = 3;
const anyOperation = 1;
const allow = 3;
const anyPermission = 1;
/**
 * Treats a topic's ACL as a setting that is either present or absent. It always uses the same host, because CreateAcls
 * with another host would add a second ACL instead of replacing the first.
 */
const acl: ClusterSettingKind = {
  name: 'ACL of topic',
  draw: () => '10.0.0.1',
  async set(send, key, value) {
    const filter = { resourceTypeFilter: topicResource, resourceNameFilter: key, patternTypeFilter: literal };
    const filters = [
      { ...filter, principalFilter: null, hostFilter: null, operation: anyOperation, permissionType: anyPermission },
    ];
    if (value === null) return (await send(deleteAclsApi, { filters }))?.filterResults[0]?.errorCode ?? null;
    const resource = { resourceType: topicResource, resourceName: key, resourcePatternType: literal };
    const entry = { principal: 'User:somebody', host: value, operation: readOperation, permissionType: allow };
    return (await send(createAclsApi, { creations: [{ ...resource, ...entry }] }))?.results[0]?.errorCode ?? null;
  },
  async get(send, key) {
    const filter = { resourceTypeFilter: topicResource, resourceNameFilter: key, patternTypeFilter: literal };
    const entry = { principalFilter: null, hostFilter: null, operation: anyOperation, permissionType: anyPermission };
    const response = await send(describeAclsApi, { ...filter, ...entry });
    if (response?.errorCode !== ErrorCode.NONE) return undefined;
    const hosts = response.resources.flatMap(({ acls }) => acls.map(({ host }) => host));
    return hosts.length === 0 ? null : hosts.sort().join(' and ');
  },
};

function config(name: string, resourceType: number, setting: string, minValue: number): ClusterSettingKind {
  // Broker configs are set only as a cluster-wide default here, so there is a single resource to change, not one per
  // broker.
  const isSingle = resourceType === brokerResource;
  return {
    name,
    isSingle,
    draw: (random) => String(minValue + random.below(1000)),
    async set(send, resourceName, value) {
      const configs = [{ name: setting, configOperation: value === null ? removeOperation : setOperation, value }];
      const resources = [{ resourceType, resourceName, configs }];
      const response = await send(incrementalAlterConfigsApi, { resources, validateOnly: false });
      return response?.responses[0]?.errorCode ?? null;
    },
    async get(send, resourceName) {
      const resources = [{ resourceType, resourceName, configurationKeys: [setting] }];
      const found = (await send(describeConfigsApi, { resources }))?.results[0];
      if (found?.errorCode !== ErrorCode.NONE) return undefined;
      const entry = found.configs.find((each) => each.name === setting);
      return entry === undefined || defaultSources.has(entry.configSource) ? null : entry.value;
    },
  };
}

const setOperation = 0;
const removeOperation = 1;
const brokerResource = 4;
const clientMetricsResource = 16;
const groupResource = 32;
/** The DescribeConfigs sources that are not dynamic: STATIC_BROKER_CONFIG and DEFAULT_CONFIG. */
const defaultSources: ReadonlySet<number> = new Set([4, 5]);

export const clusterSettingKinds: readonly ClusterSettingKind[] = [
  quota,
  scram,
  acl,
  config('log.retention.ms of all brokers', brokerResource, 'log.retention.ms', 3_600_000_000),
  config('interval.ms of client metrics', clientMetricsResource, 'interval.ms', 60_000),
  config('consumer.session.timeout.ms of group', groupResource, 'consumer.session.timeout.ms', 10_000),
];
