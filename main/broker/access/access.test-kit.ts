// Test helpers that build an authorizer from ACL strings and topic names.

import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import type { AclsImage } from '../metadata/settings-image.ts';
import type { DelegationTokenRecord, MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { AccessControl, standardAuthorizerClassName, type AccessControlOptions } from './access.ts';
import { AclOperation, PatternType, PermissionType, ResourceType, type Acl } from './acl.ts';

/**
 * Parses an ACL such as `ALLOW User:alice READ on TOPIC foo` or `DENY User:* ALL on GROUP g* from 10.0.0.1`. A resource
 * name such as `g*` is a prefixed pattern, and `*` alone is the wildcard.
 */
export function acl(text: string): Acl {
  const [, permission, principal, operation, type, name = '', host = '*'] =
    /^(ALLOW|DENY) (\S+) (\S+) on (\S+) (\S+)(?: from (\S+))?$/.exec(text) ?? [];
  if (permission === undefined) throw new Error(`not an entry: ${text}`);
  const isPrefixed = name.length > 1 && name.endsWith('*');
  return {
    permissionType: PermissionType[permission as 'ALLOW' | 'DENY'],
    principal: principal as string,
    operation: AclOperation[operation as keyof typeof AclOperation],
    resourceType: ResourceType[type as keyof typeof ResourceType],
    resourceName: isPrefixed ? name.slice(0, -1) : name,
    patternType: isPrefixed ? PatternType.PREFIXED : PatternType.LITERAL,
    host,
  };
}

export function aclsImage(texts: readonly string[]): AclsImage {
  return new Map(texts.map((text, index) => [String(index), { id: String(index), ...acl(text) }]));
}

/** Derives a topic id that starts with the topic's name. */
export function topicIdOf(name: string): string {
  return name.padEnd(21, '0') + 'A';
}

function imageWith(topics: readonly string[], acls: readonly string[]): MetadataImage {
  const records = topics.map((name): MetadataRecord => ({
    name: 'TopicRecord',
    version: 0,
    value: { name, topicId: topicIdOf(name) },
  }));
  const provenance = { lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };
  const image = new MetadataDelta(emptyMetadataImage).replayAll(records).apply(provenance);
  return { ...image, acls: aclsImage(acls) };
}

export type TestAccessControlOptions = {
  readonly acls?: readonly string[];
  readonly topics?: readonly string[];
  readonly tokens?: readonly DelegationTokenRecord[];
  readonly log?: AccessControlOptions['log'];
  readonly superUsers?: string;
  readonly whenReady?: Promise<void>;
};

/**
 * Creates an `AccessControl` whose default super user is `User:root`. Waits until it is ready, unless the test passes
 * its own `whenReady`.
 */
export async function createTestAccessControl(given: TestAccessControlOptions = {}): Promise<AccessControl> {
  const delegationTokens = new Map(given.tokens?.map((token) => [token.tokenId, token]));
  const image = { ...imageWith(given.topics ?? [], given.acls ?? []), delegationTokens };
  const settings = new BrokerSettings({
    'node.id': '1',
    'authorizer.class.name': standardAuthorizerClassName,
    'super.users': given.superUsers ?? 'User:root',
  });
  const access = new AccessControl({
    settings,
    image: () => image,
    whenReady: given.whenReady ?? Promise.resolve(),
    ...(given.log && { log: given.log }),
  });
  if (given.whenReady === undefined) await access.whenReady;
  return access;
}
