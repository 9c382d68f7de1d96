// Indexes the ACLs of one metadata image by resource. A resource matches the literal ACLs for its name or the wildcard,
// and the prefixed ACLs for any prefix of its name. A new index is built after an ACL is added or removed, which is
// rare.

import type { AclsImage } from '../metadata/settings-image.ts';
import { PatternType, wildcardResourceName, type Acl } from './acl.ts';

type AclsByName = Map<string, Acl[]>;

type TypeIndex = {
  readonly literal: AclsByName;
  readonly prefixed: AclsByName;
  /** The distinct lengths of the prefixed patterns. A lookup only tries prefixes of these lengths. */
  readonly prefixLengths: Set<number>;
};

const noAcls: readonly Acl[] = [];

export class AclIndex {
  readonly #byType = new Map<number, TypeIndex>();

  constructor(acls: AclsImage) {
    for (const acl of acls.values()) this.#add(acl);
  }

  /** Calls `visit` for each ACL whose pattern matches the resource, until `visit` returns true. */
  visit(resourceType: number, resourceName: string, visit: (acl: Acl) => boolean): void {
    const ofType = this.#byType.get(resourceType);
    if (ofType === undefined) return;
    if ((ofType.literal.get(resourceName) ?? noAcls).some(visit)) return;
    if (resourceName !== wildcardResourceName && (ofType.literal.get(wildcardResourceName) ?? noAcls).some(visit))
      return;
    for (const length of ofType.prefixLengths) {
      if (length > resourceName.length) continue;
      if ((ofType.prefixed.get(resourceName.slice(0, length)) ?? noAcls).some(visit)) return;
    }
  }

  /** Yields all ACLs of one resource type. */
  *ofType(resourceType: number): Generator<Acl> {
    const ofType = this.#byType.get(resourceType);
    if (ofType === undefined) return;
    for (const acls of ofType.literal.values()) yield* acls;
    for (const acls of ofType.prefixed.values()) yield* acls;
  }

  #add(acl: Acl): void {
    let ofType = this.#byType.get(acl.resourceType);
    if (ofType === undefined) {
      ofType = { literal: new Map(), prefixed: new Map(), prefixLengths: new Set() };
      this.#byType.set(acl.resourceType, ofType);
    }
    const byName = acl.patternType === PatternType.PREFIXED ? ofType.prefixed : ofType.literal;
    const { resourceName } = acl;
    const acls = byName.get(resourceName);
    if (acls === undefined) byName.set(resourceName, [acl]);
    else acls.push(acl);
    if (byName === ofType.prefixed) ofType.prefixLengths.add(resourceName.length);
  }
}
