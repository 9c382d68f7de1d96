// ACL types and constants: resource types, pattern types, operations and permission types, with the codes used on the
// wire and in the metadata log. Also matches ACLs against filters (KIP-11, KIP-290).

import type { AccessControlEntryRecord } from '../../wire/protocol/messages/metadata-records.ts';

export const ResourceType = {
  UNKNOWN: 0,
  ANY: 1,
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;
export type ResourceType = (typeof ResourceType)[keyof typeof ResourceType];

export const PatternType = { UNKNOWN: 0, ANY: 1, MATCH: 2, LITERAL: 3, PREFIXED: 4 } as const;

export const AclOperation = {
  UNKNOWN: 0,
  ANY: 1,
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const;
export type AclOperation = (typeof AclOperation)[keyof typeof AclOperation];

/** The operations that can appear in a response's "authorized operations" field, for topics, groups and the cluster. */
export const operationsByResourceType: Readonly<Partial<Record<ResourceType, readonly AclOperation[]>>> = {
  [ResourceType.TOPIC]: [
    AclOperation.READ,
    AclOperation.WRITE,
    AclOperation.CREATE,
    AclOperation.DESCRIBE,
    AclOperation.DELETE,
    AclOperation.ALTER,
    AclOperation.DESCRIBE_CONFIGS,
    AclOperation.ALTER_CONFIGS,
  ],
  [ResourceType.GROUP]: [
    AclOperation.READ,
    AclOperation.DESCRIBE,
    AclOperation.DELETE,
    AclOperation.DESCRIBE_CONFIGS,
    AclOperation.ALTER_CONFIGS,
  ],
  [ResourceType.CLUSTER]: [
    AclOperation.CREATE,
    AclOperation.CLUSTER_ACTION,
    AclOperation.DESCRIBE_CONFIGS,
    AclOperation.ALTER_CONFIGS,
    AclOperation.IDEMPOTENT_WRITE,
    AclOperation.ALTER,
    AclOperation.DESCRIBE,
  ],
};

/** Encodes operations as an "authorized operations" bit set, indexed by operation code. */
export function encodeAuthorizedOperations(operations: readonly AclOperation[] = []): number {
  return operations.reduce<number>((bits, operation) => bits | (1 << operation), 0);
}

export const PermissionType = { UNKNOWN: 0, ANY: 1, DENY: 2, ALLOW: 3 } as const;

/** The wildcard that matches any resource name in an ACL. It is also used to match any host. */
export const wildcardResourceName = '*';
export const wildcardPrincipal = 'User:*';
/** The fixed name of the CLUSTER resource. */
export const clusterResourceName = 'kafka-cluster';

/**
 * An ACL binding. It allows or denies one operation on the resources that match a pattern, for a principal that
 * connects from a given host.
 */
export type Acl = Omit<AccessControlEntryRecord, 'id'>;

/** Selects ACLs, as in DescribeAcls and DeleteAcls. A field that is null or ANY matches any value. */
export type AclFilter = {
  readonly resourceType: number;
  readonly resourceName: string | null;
  readonly patternType: number;
  readonly principal: string | null;
  readonly host: string | null;
  readonly operation: number;
  readonly permissionType: number;
};

/**
 * Looks up the name of a numeric code in a name-to-code table such as `AclOperation`. Returns `UNKNOWN` if the table
 * lacks the code.
 */
export function enumNameOfCode(codes: Readonly<Record<string, number>>, code: number): string {
  for (const [name, each] of Object.entries(codes)) if (each === code) return name;
  return 'UNKNOWN';
}

export function isKnownEnumCode(codes: Readonly<Record<string, number>>, code: number): boolean {
  return enumNameOfCode(codes, code) !== 'UNKNOWN';
}

/** Returns a key that is equal for identical ACLs, used to detect duplicates. */
export function aclKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permissionType]);
}

export function matchesAclFilter(filter: AclFilter, acl: Acl): boolean {
  return (
    matchesPattern(filter, acl) &&
    (filter.principal === null || filter.principal === acl.principal) &&
    (filter.host === null || filter.host === acl.host) &&
    (filter.operation === AclOperation.ANY || filter.operation === acl.operation) &&
    (filter.permissionType === PermissionType.ANY || filter.permissionType === acl.permissionType)
  );
}

/**
 * A MATCH filter selects every pattern that applies to a resource with the given name. Other filters compare the name
 * exactly. A null name matches any name.
 */
function matchesPattern(filter: AclFilter, acl: Acl): boolean {
  if (filter.resourceType !== ResourceType.ANY && filter.resourceType !== acl.resourceType) return false;
  const { patternType, resourceName } = filter;
  const isAnyPattern = patternType === PatternType.ANY || patternType === PatternType.MATCH;
  if (!isAnyPattern && patternType !== acl.patternType) return false;
  if (resourceName === null) return true;
  if (patternType !== PatternType.MATCH) return resourceName === acl.resourceName;
  if (acl.patternType === PatternType.PREFIXED) return resourceName.startsWith(acl.resourceName);
  return resourceName === acl.resourceName || acl.resourceName === wildcardResourceName;
}
