// Authorizes requests like Kafka's StandardAuthorizer. Super users may do everything, and a matching DENY overrides
// every ALLOW. If a resource has no ACLs, `allow.everyone.if.no.acl.found` decides (by default, access is denied). The
// only state is a cached index of the current ACLs.

import type { AclsImage } from '../metadata/settings-image.ts';
import type { Requester } from '../../wire/net/handler.ts';
import {
  AclOperation,
  PatternType,
  PermissionType,
  wildcardResourceName,
  wildcardPrincipal,
  type Acl,
  type ResourceType,
} from './acl.ts';
import { AclIndex } from './acl-index.ts';

export type AuthorizerOptions = {
  /** The principals listed in `super.users`, such as `User:alice`. */
  readonly superUsers: ReadonlySet<string>;
  /** The value of `allow.everyone.if.no.acl.found`. */
  readonly allowsWithoutAcl: boolean;
  readonly acls: () => AclsImage;
};

/** Allowing one of these operations also allows DESCRIBE. The implication does not apply to DENY ACLs. */
const impliesDescribe: ReadonlySet<number> = new Set([
  AclOperation.DESCRIBE,
  AclOperation.READ,
  AclOperation.WRITE,
  AclOperation.DELETE,
  AclOperation.ALTER,
]);
const impliesDescribeConfigs: ReadonlySet<number> = new Set([
  AclOperation.DESCRIBE_CONFIGS,
  AclOperation.ALTER_CONFIGS,
]);

export class Authorizer {
  readonly #options: AuthorizerOptions;
  #index: { readonly of: AclsImage; readonly acls: AclIndex } | null = null;

  constructor(options: AuthorizerOptions) {
    this.#options = options;
  }

  isSuperUser(principal: string): boolean {
    return this.#options.superUsers.has(principal);
  }

  allows(requester: Requester, operation: AclOperation, resourceType: ResourceType, resourceName: string): boolean {
    if (this.isSuperUser(requester.principal)) return true;
    let hasAcls = false;
    let isAllowed = false;
    let isDenied = false;
    this.#acls().visit(resourceType, resourceName, (acl) => {
      hasAcls = true;
      if (matchesRequester(acl, requester) && covers(acl, operation)) {
        if (acl.permissionType === PermissionType.ALLOW) isAllowed = true;
        else isDenied = true;
      }
      return isDenied;
    });
    if (isDenied) return false;
    return isAllowed || (!hasAcls && this.#options.allowsWithoutAcl);
  }

  /**
   * Whether the requester may perform the operation on at least one resource of the given type (KIP-679).
   *
   * Like Kafka, it first authorizes a dummy resource name, which succeeds for a requester with access to every name,
   * such as a super user. If that is denied, it searches for an ALLOW ACL that no DENY ACL overrides. The search
   * ignores implied operations, such as READ implying DESCRIBE.
   */
  allowsAnyResource(requester: Requester, operation: AclOperation, resourceType: ResourceType): boolean {
    if (this.allows(requester, operation, resourceType, 'hardcode')) return true;
    const allowed: Acl[] = [];
    const deniedNames = new Set<string>();
    const deniedPrefixes = new Set<string>();
    for (const acl of this.#acls().ofType(resourceType)) {
      if (!matchesRequester(acl, requester)) continue;
      if (acl.operation !== operation && acl.operation !== AclOperation.ALL) continue;
      if (acl.permissionType === PermissionType.ALLOW) allowed.push(acl);
      else if (acl.patternType === PatternType.PREFIXED) deniedPrefixes.add(acl.resourceName);
      else if (acl.resourceName === wildcardResourceName) return false;
      else deniedNames.add(acl.resourceName);
    }
    return allowed.some(({ resourceName, patternType }) => {
      if (patternType === PatternType.LITERAL && resourceName === wildcardResourceName) return true;
      if (patternType === PatternType.LITERAL && deniedNames.has(resourceName)) return false;
      return !prefixesOf(resourceName).some((prefix) => deniedPrefixes.has(prefix));
    });
  }

  #acls(): AclIndex {
    const acls = this.#options.acls();
    if (this.#index?.of !== acls) this.#index = { of: acls, acls: new AclIndex(acls) };
    return this.#index.acls;
  }
}

function matchesRequester(acl: Acl, { principal, clientAddress }: Requester): boolean {
  const isForPrincipal = acl.principal === principal || acl.principal === wildcardPrincipal;
  return isForPrincipal && (acl.host === clientAddress || acl.host === wildcardResourceName);
}

function covers(acl: Acl, operation: AclOperation): boolean {
  if (acl.operation === AclOperation.ALL || acl.operation === operation) return true;
  if (acl.permissionType !== PermissionType.ALLOW) return false;
  if (operation === AclOperation.DESCRIBE) return impliesDescribe.has(acl.operation);
  return operation === AclOperation.DESCRIBE_CONFIGS && impliesDescribeConfigs.has(acl.operation);
}

function prefixesOf(name: string): string[] {
  return Array.from({ length: name.length }, (_each, index) => name.slice(0, index + 1));
}
