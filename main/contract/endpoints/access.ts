// Endpoints of the Access screen: who logs in (SCRAM), who may do what (ACLs), and how much anybody may use (quotas).
// The words are those that kafka-acls and kafka-configs take.

import * as v from 'valibot';

/** By their numbers on the wire. */
export const resourceTypes = [
  '',
  '',
  'topic',
  'group',
  'cluster',
  'transactional-id',
  'delegation-token',
  'user',
] as const;
export const patternTypes = ['', '', '', 'literal', 'prefixed'] as const;
export const aclOperations = [
  '',
  '',
  'All',
  'Read',
  'Write',
  'Create',
  'Delete',
  'Alter',
  'Describe',
  'ClusterAction',
  'DescribeConfigs',
  'AlterConfigs',
  'IdempotentWrite',
  'CreateTokens',
  'DescribeTokens',
  'TwoPhaseCommit',
] as const;
export const permissionTypes = ['', '', 'deny', 'allow'] as const;

export const quotaKeys = [
  'producer_byte_rate',
  'consumer_byte_rate',
  'request_percentage',
  'controller_mutation_rate',
  'connection_creation_rate',
] as const;
export type QuotaKey = (typeof quotaKeys)[number];

/** As Kafka has it, spaces at the ends included: without them it may be somebody else’s name. */
const nonEmptyString = v.pipe(v.string(), v.minLength(1));
const acl = v.object({
  resourceType: v.pipe(v.picklist(resourceTypes), v.minLength(1)),
  resourceName: nonEmptyString,
  patternType: v.pipe(v.picklist(patternTypes), v.minLength(1)),
  /** `User:alice` or `User:*`. */
  principal: nonEmptyString,
  /** An address, or `*`. */
  host: nonEmptyString,
  operation: v.pipe(v.picklist(aclOperations), v.minLength(1)),
  permission: v.pipe(v.picklist(permissionTypes), v.minLength(1)),
});
/** Null as name: the default for all that have no quota of their own. A missing part: any. */
const quotaEntity = v.object({
  user: v.optional(v.nullable(nonEmptyString)),
  clientId: v.optional(v.nullable(nonEmptyString)),
  ip: v.optional(v.nullable(nonEmptyString)),
});

export const accessInputs = {
  'access.acls': v.object({}),
  'access.createAcls': v.object({ acls: v.pipe(v.array(acl), v.minLength(1), v.maxLength(100)) }),
  'access.deleteAcl': acl,
  'access.users': v.object({}),
  /** Makes the user, with all mechanisms, or gives it another password for those that it has; `isNew`: only the first. */
  'access.setPassword': v.object({
    user: nonEmptyString,
    password: v.pipe(v.string(), v.minLength(1)),
    isNew: v.optional(v.boolean()),
  }),
  'access.deleteUser': v.object({ user: nonEmptyString }),
  'access.quotas': v.object({}),
  /** Null as value: no limit any more. */
  'access.setQuota': v.object({
    entity: quotaEntity,
    values: v.record(v.picklist(quotaKeys), v.nullable(v.pipe(v.number(), v.minValue(0)))),
  }),
} as const;

export type AclView = v.InferOutput<typeof acl>;
export type QuotaEntityView = v.InferOutput<typeof quotaEntity>;

export type AclList = {
  /** No authorizer: everybody may do everything, and no entry can be made. */
  readonly isOff: boolean;
  readonly acls: readonly AclView[];
};

export type ScramUserView = {
  readonly user: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
};

export type QuotaView = {
  readonly entity: QuotaEntityView;
  readonly values: Readonly<Partial<Record<QuotaKey, number>>>;
};

export type AccessOutputs = {
  'access.acls': AclList;
  'access.createAcls': null;
  'access.deleteAcl': null;
  'access.users': readonly ScramUserView[];
  'access.setPassword': null;
  'access.deleteUser': null;
  'access.quotas': readonly QuotaView[];
  'access.setQuota': null;
};
