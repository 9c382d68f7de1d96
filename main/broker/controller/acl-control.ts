// Pure decision functions for CreateAcls and DeleteAcls (KIP-11, KIP-290). Each creation and each filter is validated
// separately, with Kafka's error messages. The ACLs are enforced in main/broker/access.

import {
  aclKey,
  AclOperation,
  clusterResourceName,
  enumNameOfCode,
  isKnownEnumCode,
  matchesAclFilter,
  PatternType,
  PermissionType,
  ResourceType,
  type Acl,
} from '../access/acl.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { CreateAclsRequest, CreateAclsResponse } from '../../wire/protocol/messages/create-acls.ts';
import type { DeleteAclsRequest, DeleteAclsResponse } from '../../wire/protocol/messages/delete-acls.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import {
  invalidRequest,
  runAndCatchApiError,
  noError,
  recordsPerRequestMax,
  checkRecordLimit,
  type ControllerDecisionContext,
  type ControllerResult,
  type RequestItemError,
} from './decision.ts';

type Creation = CreateAclsRequest['creations'][number];
type Filter = DeleteAclsRequest['filters'][number];
type FilterResult = DeleteAclsResponse['filterResults'][number];

export function createAcls(
  view: ControllerDecisionContext,
  request: CreateAclsRequest,
): ControllerResult<CreateAclsResponse> {
  const refusal = securityDisabledError(view);
  if (refusal !== null) {
    return { records: [], response: { throttleTimeMs: 0, results: request.creations.map(() => refusal) } };
  }
  const existing = new Set([...view.image.acls.values()].map(aclKey));
  const records: MetadataRecord[] = [];
  const results = request.creations.map((creation) =>
    runAndCatchApiError(() => {
      checkNewAcl(creation);
      const acl = aclOf(creation);
      const key = aclKey(acl);
      // Creating an ACL that already exists succeeds without writing a record.
      if (existing.has(key)) return;
      existing.add(key);
      records.push({ name: 'AccessControlEntryRecord', version: 0, value: { id: newAclId(view), ...acl } });
    }),
  );
  checkRecordLimit(records.length);
  const responses = results.map((each) => (each.errorCode === ErrorCode.NONE ? { ...each, errorMessage: '' } : each));
  return { records, response: { throttleTimeMs: 0, results: responses } };
}

export function deleteAcls(
  view: ControllerDecisionContext,
  request: DeleteAclsRequest,
): ControllerResult<DeleteAclsResponse> {
  const refusal = securityDisabledError(view);
  if (refusal !== null) {
    const filterResults = request.filters.map((): FilterResult => ({ ...refusal, matchingAcls: [] }));
    return { records: [], response: { throttleTimeMs: 0, filterResults } };
  }
  const ids = new Set<string>();
  const filterResults = request.filters.map((filter): FilterResult => {
    const matching: Acl[] = [];
    const error = runAndCatchApiError(() => {
      checkFilter(filter);
      for (const acl of view.image.acls.values()) {
        if (!matchesAclFilter(filterOf(filter), acl)) continue;
        matching.push(acl);
        ids.add(acl.id);
      }
    });
    return { ...error, matchingAcls: matching.map((acl) => ({ ...noError, ...withoutId(acl) })) };
  });
  if (ids.size > recordsPerRequestMax) {
    const message = `Cannot remove more than ${recordsPerRequestMax} acls in a single delete operation.`;
    throw invalidRequest(message);
  }
  const records = [...ids].map((id): MetadataRecord => ({
    name: 'RemoveAccessControlEntryRecord',
    version: 0,
    value: { id },
  }));
  return { records, response: { throttleTimeMs: 0, filterResults } };
}

function securityDisabledError({ settings }: ControllerDecisionContext): RequestItemError | null {
  if ((settings.text('authorizer.class.name') ?? '') !== '') return null;
  return { errorCode: ErrorCode.SECURITY_DISABLED, errorMessage: 'No Authorizer is configured.' };
}

function newAclId(view: ControllerDecisionContext): string {
  for (;;) {
    const id = randomUuid(view.random);
    if (!view.image.acls.has(id)) return id;
  }
}

function checkNewAcl(creation: Creation): void {
  const { resourceType, resourceName, resourcePatternType, principal, operation, permissionType } = creation;
  if (resourceType === ResourceType.CLUSTER && resourceName !== clusterResourceName) {
    throw invalidRequest(`The only valid name for the CLUSTER resource is ${clusterResourceName}`);
  }
  if (resourceName === '') throw invalidRequest('Invalid empty resource name');
  if (!isKnownEnumCode(ResourceType, resourceType) || resourceType === ResourceType.ANY) {
    throw invalidRequest(`Invalid resourceType ${enumNameOfCode(ResourceType, resourceType)}`);
  }
  if (resourcePatternType !== PatternType.LITERAL && resourcePatternType !== PatternType.PREFIXED) {
    throw invalidRequest(`Invalid patternType ${enumNameOfCode(PatternType, resourcePatternType)}`);
  }
  if (!isKnownEnumCode(AclOperation, operation) || operation === AclOperation.ANY) {
    throw invalidRequest(`Invalid operation ${enumNameOfCode(AclOperation, operation)}`);
  }
  if (permissionType !== PermissionType.DENY && permissionType !== PermissionType.ALLOW) {
    throw invalidRequest(`Invalid permissionType ${enumNameOfCode(PermissionType, permissionType)}`);
  }
  if (!principal.includes(':')) {
    const reason = '(no colon is present separating the principal type from the principal name)';
    throw invalidRequest(`Could not parse principal from \`${principal}\` ${reason}`);
  }
}

function checkFilter({ resourceTypeFilter, patternTypeFilter, operation, permissionType }: Filter): void {
  if (!isKnownEnumCode(ResourceType, resourceTypeFilter) || !isKnownEnumCode(PatternType, patternTypeFilter)) {
    throw invalidRequest('Unknown patternFilter.');
  }
  if (!isKnownEnumCode(AclOperation, operation) || !isKnownEnumCode(PermissionType, permissionType)) {
    throw invalidRequest('Unknown entryFilter.');
  }
}

function aclOf({ resourcePatternType, ...rest }: Creation): Acl {
  return { ...rest, patternType: resourcePatternType };
}

function filterOf(filter: Filter): Parameters<typeof matchesAclFilter>[0] {
  return {
    resourceType: filter.resourceTypeFilter,
    resourceName: filter.resourceNameFilter,
    patternType: filter.patternTypeFilter,
    principal: filter.principalFilter,
    host: filter.hostFilter,
    operation: filter.operation,
    permissionType: filter.permissionType,
  };
}

function withoutId({ resourceType, resourceName, patternType, principal, host, operation, permissionType }: Acl): Acl {
  return { resourceType, resourceName, patternType, principal, host, operation, permissionType };
}
