// Manages ACLs, SCRAM users and client quotas over the Kafka protocol, like kafka-acls and kafka-configs.

import type { InputOf } from '../../contract/contract.ts';
import {
  aclOperations,
  aclPatternTypes,
  aclPermissionTypes,
  quotaKeys,
  aclResourceTypes,
  type AccessEndpointOutputs,
  type AclList,
  type AclView,
  type QuotaKey,
  type QuotaView,
  type ScramUserView,
} from '../../contract/endpoints/access.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { scramMechanisms, scramMechanismOfType } from '../../wire/net/sasl/scram-keys.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterClientQuotasApi } from '../../wire/protocol/messages/alter-client-quotas.ts';
import {
  alterUserScramCredentialsApi,
  type AlterUserScramCredentialsRequest,
} from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { createAclsApi } from '../../wire/protocol/messages/create-acls.ts';
import { deleteAclsApi } from '../../wire/protocol/messages/delete-acls.ts';
import { describeAclsApi } from '../../wire/protocol/messages/describe-acls.ts';
import { describeClientQuotasApi } from '../../wire/protocol/messages/describe-client-quotas.ts';
import { describeUserScramCredentialsApi } from '../../wire/protocol/messages/describe-user-scram-credentials.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, requireOk } from '../cluster-error.ts';
import { buildScramUpsertion } from './scram-upsertion.ts';
import { pollUntil } from '../client/poll-until.ts';

const matchAny = 1;
/** The level of metadata.version 4.4-IV1. A broker that supports it matches address ranges in ACLs. */
const addressRangesMetadataVersion = 32;
/**
 * In DescribeUserScramCredentials, both an empty list and null select all users. Use the empty list, because Kafka
 * sends no response if the list is null and the client is unauthorized.
 */
const allUsers: readonly { readonly name: string }[] = [];
const controllerTimeoutMs = 10_000;
const entityTypes = { user: 'user', clientId: 'client-id', ip: 'ip' } as const;
const entityParts = ['user', 'clientId', 'ip'] as const;

export class AccessAdmin {
  readonly #client: ClusterClient;
  readonly #runtime: Pick<Runtime, 'clock' | 'random'>;

  constructor(client: ClusterClient, runtime: Pick<Runtime, 'clock' | 'random'>) {
    this.#client = client;
    this.#runtime = runtime;
  }

  handlers(): Pick<EndpointHandlers, keyof AccessEndpointOutputs> {
    return {
      'access.acls': () => this.#describeAcls(),
      'access.createAcls': ({ acls }) => this.#createAcls(acls),
      'access.deleteAcl': (acl) => this.#deleteAcl(acl),
      'access.users': () => this.#describeUsers(),
      'access.setPassword': ({ user, password, isNew = false }) => this.#setPassword(user, password, isNew),
      'access.deleteUser': ({ user }) => this.#deleteUser(user),
      'access.quotas': () => this.#describeQuotas(),
      'access.setQuota': (input) => this.#setQuota(input),
    };
  }

  async #describeAcls(): Promise<AclList> {
    const response = await this.#client.sendToAny(describeAclsApi, {
      resourceTypeFilter: matchAny,
      resourceNameFilter: null,
      patternTypeFilter: matchAny,
      principalFilter: null,
      hostFilter: null,
      operation: matchAny,
      permissionType: matchAny,
    });
    if (response.errorCode === ErrorCode.SECURITY_DISABLED) return { isOff: true, acls: [] };
    requireOk(response.errorCode, response.errorMessage);
    const acls = response.resources.flatMap(({ resourceType, resourceName, patternType, acls: entries }) =>
      entries.map((entry): AclView => ({
        resourceType: aclResourceTypes[resourceType] ?? '',
        resourceName,
        patternType: aclPatternTypes[patternType] ?? '',
        principal: entry.principal,
        host: entry.host,
        operation: aclOperations[entry.operation] ?? '',
        permission: aclPermissionTypes[entry.permissionType] ?? '',
      })),
    );
    const isIgnored = acls.some(({ host }) => host.includes('/')) && !(await this.#supportsAddressRanges());
    return { isOff: false, acls, ...(isIgnored && { ignoresAddressRanges: true }) };
  }

  async #supportsAddressRanges(): Promise<boolean> {
    const request = { clientSoftwareName: 'highwater', clientSoftwareVersion: '1' };
    const { errorCode, supportedFeatures } = await this.#client.sendToAny(apiVersionsApi, request);
    requireOk(errorCode, null);
    return supportedFeatures.some(
      ({ name, maxVersion }) => name === 'metadata.version' && maxVersion >= addressRangesMetadataVersion,
    );
  }

  async #createAcls(acls: readonly AclView[]): Promise<null> {
    const creations = acls.map((acl) => ({
      resourceType: aclResourceTypes.indexOf(acl.resourceType),
      resourceName: acl.resourceName,
      resourcePatternType: aclPatternTypes.indexOf(acl.patternType),
      principal: acl.principal,
      host: acl.host,
      operation: aclOperations.indexOf(acl.operation),
      permissionType: aclPermissionTypes.indexOf(acl.permission),
    }));
    const { results } = await this.#client.sendToAny(createAclsApi, { creations });
    for (const { errorCode, errorMessage } of results) requireOk(errorCode, errorMessage);
    const wanted = acls.map(aclKey);
    await this.#waitForAcls((current) => {
      const known = new Set(current.map(aclKey));
      return wanted.every((each) => known.has(each));
    });
    return null;
  }

  async #deleteAcl(acl: AclView): Promise<null> {
    const filter = {
      resourceTypeFilter: aclResourceTypes.indexOf(acl.resourceType),
      resourceNameFilter: acl.resourceName,
      patternTypeFilter: aclPatternTypes.indexOf(acl.patternType),
      principalFilter: acl.principal,
      hostFilter: acl.host,
      operation: aclOperations.indexOf(acl.operation),
      permissionType: aclPermissionTypes.indexOf(acl.permission),
    };
    const { filterResults } = await this.#client.sendToAny(deleteAclsApi, { filters: [filter] });
    for (const { errorCode, errorMessage } of filterResults) requireOk(errorCode, errorMessage);
    await this.#waitForAcls((current) => !current.some((each) => aclKey(each) === aclKey(acl)));
    return null;
  }

  /**
   * Waits until a broker shows an accepted change. A failed read ends the wait without failing the change, which may
   * itself have revoked the permission to read ACLs.
   */
  async #waitForAcls(showsChange: (current: readonly AclView[]) => boolean): Promise<void> {
    await pollUntil(this.#runtime.clock, async () => {
      try {
        return showsChange((await this.#describeAcls()).acls);
      } catch (error) {
        if (error instanceof ClusterError) return true;
        throw error;
      }
    });
  }

  async #describeUsers(): Promise<readonly ScramUserView[]> {
    const response = await this.#client.sendToAny(describeUserScramCredentialsApi, { users: allUsers });
    requireOk(response.errorCode, response.errorMessage);
    return response.results.map(({ user, credentialInfos }) => ({
      user,
      credentials: credentialInfos.map(({ mechanism, iterations }) => ({
        mechanism: scramMechanismOfType(mechanism)?.name ?? String(mechanism),
        iterations,
      })),
    }));
  }

  /**
   * Sets a user's SCRAM password. An existing user keeps its mechanisms and iteration counts, and a new user gets all
   * mechanisms. Kafka requires one request per mechanism.
   */
  async #setPassword(name: string, password: string, isNew: boolean): Promise<null> {
    const before = (await this.#describeUsers()).find(({ user }) => user === name)?.credentials ?? [];
    if (isNew && before.length > 0) {
      throw new ClusterError('USER_EXISTS', `user ${name} already exists`, 'change that user’s password instead');
    }
    const chosen = scramMechanisms.filter(
      (each) => before.length === 0 || before.some((one) => one.mechanism === each.name),
    );
    for (const mechanism of chosen) {
      const iterations = before.find((one) => one.mechanism === mechanism.name)?.iterations;
      const upsertions = [buildScramUpsertion(mechanism, { name, password }, this.#runtime.random, iterations)];
      await this.#alterUser({ deletions: [], upsertions });
    }
    await pollUntil(this.#runtime.clock, async () => {
      const known = (await this.#describeUsers()).find(({ user }) => user === name);
      return known?.credentials.length === chosen.length;
    });
    return null;
  }

  async #deleteUser(name: string): Promise<null> {
    const known = (await this.#describeUsers()).find(({ user }) => user === name);
    for (const { mechanism } of known?.credentials ?? []) {
      const type = scramMechanisms.find((each) => each.name === mechanism)?.type ?? 0;
      await this.#alterUser({ deletions: [{ name, mechanism: type }], upsertions: [] });
    }
    await pollUntil(this.#runtime.clock, async () => !(await this.#describeUsers()).some(({ user }) => user === name));
    return null;
  }

  async #alterUser(body: Encodable<AlterUserScramCredentialsRequest>): Promise<void> {
    const { results } = await this.#client.sendToController(alterUserScramCredentialsApi, body, controllerTimeoutMs);
    for (const { errorCode, errorMessage } of results) requireOk(errorCode, errorMessage);
  }

  async #describeQuotas(): Promise<readonly QuotaView[]> {
    const response = await this.#client.sendToAny(describeClientQuotasApi, { components: [], strict: false });
    requireOk(response.errorCode, response.errorMessage);
    return (response.entries ?? []).map(({ entity, values }) => ({
      entity: Object.fromEntries(
        entityParts.flatMap((part) => {
          const found = entity.find(({ entityType }) => entityType === entityTypes[part]);
          return found === undefined ? [] : [[part, found.entityName]];
        }),
      ),
      values: Object.fromEntries(values.filter(({ key }) => isQuotaKey(key)).map(({ key, value }) => [key, value])),
    }));
  }

  async #setQuota({ entity, values }: InputOf<'access.setQuota'>): Promise<null> {
    const parts = entityParts.flatMap((part) => {
      const entityName = entity[part];
      return entityName === undefined ? [] : [{ entityType: entityTypes[part], entityName }];
    });
    const ops = Object.entries(values).map(([key, value]) => ({ key, value: value ?? 0, remove: value === null }));
    const { entries } = await this.#client.sendToAny(alterClientQuotasApi, {
      entries: [{ entity: parts, ops }],
      validateOnly: false,
    });
    for (const { errorCode, errorMessage } of entries) requireOk(errorCode, errorMessage);
    await pollUntil(this.#runtime.clock, async () => {
      const known = (await this.#describeQuotas()).find((each) =>
        entityParts.every((part) => each.entity[part] === entity[part]),
      );
      return ops.every(
        ({ key, value, remove }) => (known?.values[key as QuotaKey] ?? null) === (remove ? null : value),
      );
    });
    return null;
  }
}

function isQuotaKey(key: string): key is QuotaKey {
  return quotaKeys.some((each) => each === key);
}

function aclKey(acl: AclView): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permission } = acl;
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permission]);
}
