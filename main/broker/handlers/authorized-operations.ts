// The "authorized operations" bit sets that Kafka returns without an authorizer: every operation of the resource type.

import { encodeAuthorizedOperations, operationsByResourceType, ResourceType } from '../access/acl.ts';

/** The value of an "authorized operations" field that the client did not request. */
export const authorizedOperationsOmitted = -2147483648;

export const allTopicOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.TOPIC]);
export const allClusterOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.CLUSTER]);
export const allGroupOperationBits = encodeAuthorizedOperations(operationsByResourceType[ResourceType.GROUP]);
