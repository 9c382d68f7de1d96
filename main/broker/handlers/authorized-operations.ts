// The "authorized operations" bit sets that Kafka returns without an authorizer: every operation of the resource type.

import { operationBits, operationsByResourceType, ResourceType } from '../access/acl.ts';

/** The value of an "authorized operations" field that the client did not request. */
export const operationsOmitted = -2147483648;

export const topicOperations = operationBits(operationsByResourceType[ResourceType.TOPIC]);
export const clusterOperations = operationBits(operationsByResourceType[ResourceType.CLUSTER]);
export const groupOperations = operationBits(operationsByResourceType[ResourceType.GROUP]);
