// DescribeAcls, versions 1 to 3 (KIP-11, KIP-290), on the client and controller listeners. Reads the metadata image and
// groups the ACLs by resource pattern.

import {
  AclOperation,
  isKnownEnumCode,
  matchesAclFilter,
  PatternType,
  PermissionType,
  ResourceType,
} from '../access/acl.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { DescribeAclsRequest, DescribeAclsResponse } from '../../wire/protocol/messages/describe-acls.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

type Resource = DescribeAclsResponse['resources'][number];

export type DescribeAclsOptions = {
  readonly image: () => MetadataImage;
  readonly isAuthorizerOn: boolean;
};

export function createDescribeAclsHandler({ image, isAuthorizerOn }: DescribeAclsOptions) {
  return (_context: RequestContext, request: DescribeAclsRequest): Encodable<DescribeAclsResponse> => {
    if (!isAuthorizerOn) {
      return {
        errorCode: ErrorCode.SECURITY_DISABLED,
        errorMessage: 'No Authorizer is configured on the broker',
        resources: [],
      };
    }
    // Reject a filter that contains an unknown enum code with INVALID_REQUEST. Kafka closes the connection for code 0
    // (UNKNOWN) and accepts other unknown codes.
    const isUnknown =
      !isKnownEnumCode(ResourceType, request.resourceTypeFilter) ||
      !isKnownEnumCode(PatternType, request.patternTypeFilter) ||
      !isKnownEnumCode(AclOperation, request.operation) ||
      !isKnownEnumCode(PermissionType, request.permissionType);
    if (isUnknown) {
      const errorMessage = 'DescribeAclsRequest contains UNKNOWN elements';
      return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage, resources: [] };
    }
    return { errorCode: ErrorCode.NONE, errorMessage: '', resources: findMatchingAcls(image(), request) };
  };
}

function findMatchingAcls(image: MetadataImage, request: DescribeAclsRequest): Resource[] {
  const filter = {
    resourceType: request.resourceTypeFilter,
    resourceName: request.resourceNameFilter,
    patternType: request.patternTypeFilter,
    principal: request.principalFilter,
    host: request.hostFilter,
    operation: request.operation,
    permissionType: request.permissionType,
  };
  const byPattern = new Map<string, Resource & { acls: Resource['acls'][number][] }>();
  for (const acl of image.acls.values()) {
    if (!matchesAclFilter(filter, acl)) continue;
    const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
    const key = JSON.stringify([resourceType, resourceName, patternType]);
    const resource = byPattern.get(key) ?? { resourceType, resourceName, patternType, acls: [] };
    resource.acls.push({ principal, host, operation, permissionType });
    byPattern.set(key, resource);
  }
  return [...byPattern.values()];
}
