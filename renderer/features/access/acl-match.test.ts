import { expect, test } from 'vitest';
import type { AclView } from '../../../main/contract/endpoints/access.ts';
import { concerns, matches, verdictOf } from './acl-match.ts';

const acl = (principal: string, resourceName: string, changes: Partial<AclView> = {}): AclView => ({
  principal: `User:${principal}`,
  resourceName,
  resourceType: 'topic',
  patternType: 'literal',
  host: '*',
  operation: 'Write',
  permission: 'allow',
  ...changes,
});
const acls = [
  acl('alice', 'orders'),
  acl('bob', '*'),
  acl('carol', 'ord', { patternType: 'prefixed', operation: 'All' }),
  acl('dave', 'orders-old'),
  acl('erin', 'payments'),
  acl('frank', 'orders', { resourceType: 'group' }),
  acl('bob', 'orders', { permission: 'deny' }),
  acl('carol', 'orders', { permission: 'deny', host: '10.0.0.7' }),
  acl('grace', 'orders', { operation: 'Read' }),
];
const onOrders = acls.filter((each) => matches(each, { type: 'topic', name: 'orders' }));

test('entries on all names and on prefixes decide, too', () => {
  expect(onOrders.map(({ principal, resourceName }) => `${principal} ${resourceName}`)).toEqual([
    'User:alice orders',
    'User:bob *',
    'User:carol ord',
    'User:bob orders',
    'User:carol orders',
    'User:grace orders',
  ]);
});

test('who may write is whoever is allowed and not denied', () => {
  expect(verdictOf(onOrders.filter((each) => concerns(each, 'Write')))).toEqual({
    allowed: ['User:alice', 'User:carol'],
    denied: ['User:bob', 'User:carol from 10.0.0.7'],
  });
  const everybody = [...onOrders, acl('*', 'orders', { permission: 'deny' })];
  expect(verdictOf(everybody.filter((each) => concerns(each, 'Write'))).allowed).toEqual([]);
});

test('whoever may read may describe, but who may not read may still', () => {
  expect(concerns(acl('a', 'b', { operation: 'Read' }), 'Describe')).toBe(true);
  expect(concerns(acl('a', 'b', { operation: 'Read', permission: 'deny' }), 'Describe')).toBe(false);
  expect(concerns(acl('a', 'b', { operation: 'AlterConfigs' }), 'DescribeConfigs')).toBe(true);
  expect(concerns(acl('a', 'b', { operation: 'Read' }), 'Write')).toBe(false);
});
