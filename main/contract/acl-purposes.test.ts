import { expect, test } from 'vitest';
import { buildAclEntries, type AclEntrySpec } from './acl-purposes.ts';

const baseRequest: AclEntrySpec = {
  purpose: 'produce',
  principal: 'alice',
  host: '',
  topic: 'orders',
  isPrefix: false,
  group: '',
  transactionalId: '',
  single: { operation: 'Delete', resourceType: 'topic', permission: 'deny' },
};
const lines = (change: Partial<AclEntrySpec>): readonly string[] =>
  buildAclEntries({ ...baseRequest, ...change }).map(
    ({ principal, host, operation, resourceType, resourceName, patternType }) =>
      `${principal} from ${host}: ${operation} on ${resourceType} ${resourceName} (${patternType})`,
  );

test('grants a producer Write, Describe and Create on its topic, like kafka-acls --producer', () => {
  expect(lines({})).toEqual([
    'User:alice from *: Write on topic orders (literal)',
    'User:alice from *: Describe on topic orders (literal)',
    'User:alice from *: Create on topic orders (literal)',
  ]);
});

test('grants a transactional producer Write and Describe on its transactional id', () => {
  expect(lines({ transactionalId: 'payments-1' }).slice(3)).toEqual([
    'User:alice from *: Write on transactional-id payments-1 (literal)',
    'User:alice from *: Describe on transactional-id payments-1 (literal)',
  ]);
});

test("applies the prefix option to a consumer's topic, but not to its group", () => {
  expect(lines({ purpose: 'consume', isPrefix: true, group: 'billing', principal: 'Group:ops' })).toEqual([
    'Group:ops from *: Read on topic orders (prefixed)',
    'Group:ops from *: Describe on topic orders (prefixed)',
    'Group:ops from *: Read on group billing (literal)',
  ]);
});

test('the wildcard name * always gets a LITERAL pattern, even if a prefix is requested', () => {
  expect(lines({ purpose: 'own', topic: '*', isPrefix: true })).toEqual([
    'User:alice from *: All on topic * (literal)',
  ]);
});

test('builds a custom ACL entry from the chosen operation, resource type and permission', () => {
  const single = { operation: 'Alter', resourceType: 'cluster', permission: 'allow' } as const;
  expect(buildAclEntries({ ...baseRequest, purpose: 'single', isPrefix: true })).toMatchObject([
    { operation: 'Delete', resourceName: 'orders', patternType: 'prefixed', permission: 'deny' },
  ]);
  expect(lines({ purpose: 'single', single, isPrefix: true })).toEqual([
    'User:alice from *: Alter on cluster kafka-cluster (literal)',
  ]);
});
