import { expect, test } from 'vitest';
import { warnAboutFirstAcls, warnAboutLastAcls, warnAboutUnmatchedAcls } from './acl-warnings.ts';
import type { AclView } from './endpoints/access.ts';

/** A pattern that ends in a period is a prefix. */
const aclOn = (pattern: string, principal: string): AclView => ({
  resourceType: 'topic',
  resourceName: pattern,
  patternType: pattern.endsWith('.') ? 'prefixed' : 'literal',
  principal,
  host: '*',
  operation: 'Read',
  permission: 'allow',
});

test.each([
  ['shop.a', 'shop.a', false],
  ['shop.a', 'shop.', false],
  ['shop.eu.', 'shop.', false],
  ['shop.', '*', false],
  ['shop.a', 'shop.b', true],
  ['shop.', 'shop.a', true],
  ['*', 'shop.', true],
])('adding or removing an ACL on %s beside one on %s warns: %s', (pattern, otherPattern, warns) => {
  const [acl, other] = [aclOn(pattern, 'User:ann'), aclOn(otherPattern, 'User:bob')];
  expect(warnAboutFirstAcls([acl], [other]).length > 0).toBe(warns);
  expect(warnAboutLastAcls([acl], [{ ...acl }, other]).length > 0).toBe(warns);
});

test('an ACL may be the first if the existing ones cannot be read', () => {
  expect(warnAboutFirstAcls([aclOn('orders', 'User:ann')], null)[0]).toContain('may be the first ACL for topic orders');
});

test.each([
  [{ resourceName: 'gro*' }, 'matches no prefix'],
  [{ resourceName: 'gro*', patternType: 'prefixed' }, 'literally'],
  [{ host: 'localhost' }, 'IP address'],
  [{ host: '::1' }, 'eight groups'],
  [{ resourceName: '*', host: '127.0.0.1' }, null],
  [{ host: '0:0:0:0:0:0:0:1' }, null],
  [{ host: '10.0.0.0/8' }, null],
] as const)('an ACL with %j gets a warning only if it cannot match as it appears to', (fields, warning) => {
  const entry = { resourceType: 'group', resourceName: 'shop', patternType: 'literal', host: '*', ...fields } as const;
  expect(warnAboutUnmatchedAcls([{ ...entry, principal: 'User:a', operation: 'Read', permission: 'allow' }])).toEqual(
    warning === null ? [] : [expect.stringContaining(warning)],
  );
});
