// The "authorized operations" bit sets that Kafka returns without an authorizer: every operation of the resource type.

import { encodeAuthorizedOperations, operationsByResourceType, ResourceType } from '../access/acl.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';

/** The value of an "authorized operations" field that the client did not request. */
export const authorizedOperationsOmitted = -2147483648;

export const allTopicOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.TOPIC]);
export const allClusterOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.CLUSTER]);
const allGroupOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.GROUP]);

/**
 * Adds the authorized operations to a group's description, if the client requested them and the description is not an
 * error.
 */
export function withAuthorizedGroupOperations<Group extends { readonly errorCode?: number | undefined }>(
  group: Group,
  isRequested: boolean,
): Group & { readonly authorizedOperations: number } {
  const isSuccess = group.errorCode === undefined || group.errorCode === ErrorCode.NONE;
  return {
    ...group,
    authorizedOperations: isSuccess && isRequested ? allGroupOperationBits : authorizedOperationsOmitted,
  };
}
