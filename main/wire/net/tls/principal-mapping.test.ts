// Compares mapping results with those of Kafka 4.3.1's SslPrincipalMapper for the same rules and names.

import { describe, expect, it } from 'vitest';
import { MappingRuleError, NoMatchingRuleError, compilePrincipalMappingRules } from './principal-mapping.ts';

describe('compilePrincipalMappingRules', () => {
  it.each([
    ['DEFAULT', 'CN=a,O=b', 'CN=a,O=b'],
    ['RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/', 'CN=kafka1,OU=ServiceUsers,O=U', 'kafka1'],
    ['RULE:^CN=(.*?),OU=(.*?),O=.*$/$1@$2/L, RULE:^CN=(.*)$/$1/U,DEFAULT', 'CN=Ab,OU=Cd,O=e', 'ab@cd'],
    ['RULE:^CN=(.*?),OU=(.*?),O=.*$/$1@$2/L, RULE:^CN=(.*)$/$1/U,DEFAULT', 'CN=Ab', 'AB'],
    ['RULE:^CN=(.*?),OU=(.*?),O=.*$/$1@$2/L, RULE:^CN=(.*)$/$1/U,DEFAULT', 'OU=Ab', 'OU=Ab'],
    // The pattern has only one group. `$2` therefore stays literal, and `$12` means `$1` followed by "2".
    ['RULE:^CN=(.*)$/$1-$2-$12/', 'CN=x', 'x-$2-x2'],
    ['RULE:CN=(.),O=a\\/b/$1\\$1/', 'CN=x,O=a/b', 'x$1'],
    ['RULE:^CN=(.*?),.*$/a,b $1/ , DEFAULT', 'CN=x,O=y', 'a,b x'],
    // A rule replaces every match of its pattern. `.*` matches the whole name and then the empty string at its end, so
    // "z" appears twice.
    ['RULE:.*/z/', 'CN=x', 'zz'],
    ['RULE:^CN=(.*)$/$0|$1/', 'CN=X', 'CN=X|X'],
    // Java treats any punctuation character after a backslash as a literal.
    [String.raw`RULE:^CN\=([a-z\-\.]+)\,OU\=\"?\w+\"?\-a$/$1/`, 'CN=a-b.c,OU=x-a', 'a-b.c'],
    [String.raw`RULE:^CN=(.*)\\\,(.*)$/$1$2/`, String.raw`CN=a\,b`, 'ab'],
    ['RULE:(?i)^cn=(.*?),o=.*$/$1/', 'CN=Ab,O=c', 'Ab'],
    [' DEFAULT , ', 'CN=x', 'CN=x'],
  ])('with rules %s, maps %s to %s', (rules, name, mapped) => {
    expect(compilePrincipalMappingRules(rules)(name)).toBe(mapped);
  });

  it.each([
    ['RULE:CN=/y/', 'CN=x'],
    ['', 'CN=x'],
  ])('throws when no rule in %s matches', (rules, name) => {
    expect(() => compilePrincipalMappingRules(rules)(name)).toThrow(NoMatchingRuleError);
  });
});

it.each([
  ['RULE:^CN=(.*)$/$1/LU', 'unmatched substring: `U`'],
  ['RULE:^CN=(.*)$/$1', 'Invalid rule: `RULE:^CN=(.*)$/$1`'],
  ['default', 'Invalid rule: `default`'],
  ['RULE:^CN=(/$1/', 'Invalid rule: `RULE:^CN=(/$1/`'],
  ['RULE:^CN=(.*)$/$1/Lfoo,DEFAULT', 'unmatched substring: `foo`'],
])('rejects the invalid rule %s', (rules, message) => {
  expect(() => compilePrincipalMappingRules(rules)).toThrow(MappingRuleError);
  expect(() => compilePrincipalMappingRules(rules)).toThrow(message);
});
