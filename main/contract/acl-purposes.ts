// Builds the ACL entries for a use case, as `kafka-acls --producer` and `--consumer` do.

import type { AclView } from './endpoints/access.ts';

type Operation = AclView['operation'];
export type AclPurpose = 'produce' | 'consume' | 'own' | 'single';

/** The valid operations for each resource type, following Kafka's AclEntry.supportedOperations. */
export const operationsByResource: Readonly<Record<Exclude<AclView['resourceType'], ''>, readonly Operation[]>> = {
  topic: ['All', 'Read', 'Write', 'Create', 'Delete', 'Alter', 'Describe', 'DescribeConfigs', 'AlterConfigs'],
  group: ['All', 'Read', 'Describe', 'Delete', 'DescribeConfigs', 'AlterConfigs'],
  cluster: [
    ...(['All', 'Create', 'Alter', 'Describe', 'ClusterAction', 'DescribeConfigs', 'AlterConfigs'] as const),
    'IdempotentWrite',
  ],
  'transactional-id': ['All', 'Write', 'Describe', 'TwoPhaseCommit'],
  'delegation-token': ['All', 'Describe'],
  user: ['All', 'CreateTokens', 'DescribeTokens'],
};
export const clusterResourceName = 'kafka-cluster';

export type AclEntrySpec = {
  readonly purpose: AclPurpose;
  readonly principal: string;
  readonly host: string;
  readonly topic: string;
  /** Treats `topic` as a prefix instead of an exact name. */
  readonly isPrefix: boolean;
  readonly group: string;
  /** Empty if the producer does not use transactions. */
  readonly transactionalId: string;
  /**
   * Used only when `purpose` is `single`, which creates one ACL entry instead of a preset list. The `topic` field then
   * doubles as the resource name: for a group ACL, it holds the group id.
   */
  readonly single: Pick<AclView, 'operation' | 'resourceType' | 'permission'>;
};

export function buildAclEntries(request: AclEntrySpec): readonly AclView[] {
  const { purpose, isPrefix, topic, group, transactionalId } = request;
  const principal = request.principal.trim();
  const common = {
    principal: principal.includes(':') ? principal : `User:${principal}`,
    host: request.host.trim() || '*',
    permission: 'allow',
  } as const;
  const entries = (
    resourceType: AclView['resourceType'],
    typedName: string,
    operations: readonly Operation[],
    patternType: AclView['patternType'] = 'literal',
  ): AclView[] => {
    const resourceName = typedName.trim();
    if (resourceName === '') return [];
    return operations.map((operation) => ({ resourceType, resourceName, patternType, operation, ...common }));
  };
  const onTopic = (operations: readonly Operation[]): AclView[] =>
    entries('topic', topic, operations, isPrefix && topic.trim() !== '*' ? 'prefixed' : 'literal');
  switch (purpose) {
    case 'produce':
      return [
        ...onTopic(['Write', 'Describe', 'Create']),
        ...entries('transactional-id', transactionalId, ['Write', 'Describe']),
      ];
    case 'consume':
      return [...onTopic(['Read', 'Describe']), ...entries('group', group, ['Read'])];
    case 'own':
      return onTopic(['All']);
    case 'single': {
      const { operation, resourceType, permission } = request.single;
      const name = resourceType === 'cluster' ? clusterResourceName : topic;
      const pattern = isPrefix && name.trim() !== '*' && resourceType !== 'cluster' ? 'prefixed' : 'literal';
      return entries(resourceType, name, [operation], pattern).map((entry) => ({ ...entry, permission }));
    }
  }
}
