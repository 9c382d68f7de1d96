// Warns about ACLs that cannot match, and about ACL changes that affect users whom the entries do not name.
//
// With `allow.everyone.if.no.acl.found=true`, a
// resource is open to all users exactly as long as no ACL matches it. Kafka does not report the value of that setting
// to clients, so the warnings state it as a condition.

import * as v from 'valibot';
import { capitalize, formatList } from '../core/text/format.ts';
import type { AclView } from './endpoints/access.ts';

const condition = 'If allow.everyone.if.no.acl.found is true, as it is by default on Amazon MSK,';

const isWildcard = (acl: AclView): boolean => acl.patternType !== 'prefixed' && acl.resourceName === '*';

/** Whether `outer` matches every resource that `inner` matches. */
function coversPattern(outer: AclView, inner: AclView): boolean {
  if (outer.resourceType !== inner.resourceType) return false;
  if (isWildcard(outer) || isWildcard(inner)) return isWildcard(outer);
  if (outer.patternType === 'prefixed') return inner.resourceName.startsWith(outer.resourceName);
  return inner.patternType !== 'prefixed' && inner.resourceName === outer.resourceName;
}

const listUncovered = (changed: readonly AclView[], others: readonly AclView[]): AclView[] =>
  changed.filter((acl) => !others.some((other) => coversPattern(other, acl)));

function nameResources(acls: readonly AclView[]): string {
  const names = acls.map((acl) => {
    const { resourceType, resourceName, patternType } = acl;
    if (resourceType === 'cluster') return 'the cluster';
    if (isWildcard(acl)) return `every ${resourceType}`;
    return patternType === 'prefixed'
      ? `the ${resourceType} prefix ${resourceName}`
      : `${resourceType} ${resourceName}`;
  });
  return formatList([...new Set(names)]);
}

/** Returns the sentences of a warning, or none. `existing` is null if the cluster's ACLs could not be read. */
export function warnAboutFirstAcls(added: readonly AclView[], existing: readonly AclView[] | null): string[] {
  const first = listUncovered(added, existing ?? []);
  if (first.length === 0) return [];
  const subject = existing === null ? 'the existing ACLs could not be read, so this may be' : 'this is';
  const isOnCluster = first.some(({ resourceType }) => resourceType === 'cluster');
  return [
    `${capitalize(subject)} the first ACL for ${nameResources(first)}.`,
    `${condition} all access that no ACL allows then ends, except for super users.`,
    ...(isOnCluster ? ['Without Alter on the cluster, you could not remove the ACL again.'] : []),
  ];
}

/** Returns a warning for a local cluster if an ACL concerns clients without a login, or null. */
export function warnAboutAnonymousAcls(added: readonly AclView[]): string | null {
  if (!added.some(({ principal }) => principal === 'User:*' || principal === 'User:ANONYMOUS')) return null;
  return 'ACLs do not restrict clients without a login, because User:ANONYMOUS is a super user of a local cluster unless you set super.users';
}

const addressSchema = v.pipe(v.string(), v.ip());

/** Returns a sentence for each name and host that Kafka accepts, but that does not match what it appears to match. */
export function warnAboutUnmatchedAcls(added: readonly AclView[]): string[] {
  const warnings = added.flatMap((acl) => [warnAboutAsterisk(acl), warnAboutHost(acl.host)]);
  return [...new Set(warnings.filter((warning) => warning !== null))];
}

function warnAboutAsterisk(acl: AclView): string | null {
  const { resourceType, resourceName, patternType } = acl;
  if (isWildcard(acl) || !resourceName.includes('*')) return null;
  return patternType === 'prefixed'
    ? `Kafka takes the * in the prefix ${resourceName} literally. Leave it out.`
    : `${resourceName} matches no prefix, but only a ${resourceType} with exactly that name. For a prefix, leave out the * and add a prefixed entry.`;
}

function warnAboutHost(host: string): string | null {
  if (host === '*' || host.includes('/')) return null;
  if (!v.is(addressSchema, host))
    return `Kafka compares the host with a client’s IP address, so ${host} matches no client. Enter an address, such as 127.0.0.1.`;
  return host.includes('::')
    ? `Kafka compares IPv6 addresses as text with all eight groups, such as 0:0:0:0:0:0:0:1, so ${host} matches no client.`
    : null;
}

const isSameAcl = (one: AclView, other: AclView): boolean =>
  (Object.keys(one) as (keyof AclView)[]).every((field) => one[field] === other[field]);

/** Returns the sentences of a warning, or none. `existing` includes the entries that are being removed. */
export function warnAboutLastAcls(removed: readonly AclView[], existing: readonly AclView[]): string[] {
  const remaining = existing.filter((acl) => !removed.some((each) => isSameAcl(each, acl)));
  const last = listUncovered(removed, remaining);
  if (last.length === 0) return [];
  return [
    `This removes the last ACL for ${nameResources(last)}.`,
    `${condition} every user has full access to a resource without ACLs.`,
  ];
}
