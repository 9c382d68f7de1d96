// The "authorized operations" bit sets that Kafka returns without an authorizer: every operation of the resource type.

import { operationBits, operationsOf, ResourceType } from '../access/acl.ts';

/** The value of an "authorized operations" field that the client did not request. */
export const operationsNotAsked = -2147483648;

export const topicOperations = operationBits(operationsOf[ResourceType.TOPIC]);
export const clusterOperations = operationBits(operationsOf[ResourceType.CLUSTER]);
export const groupOperations = operationBits(operationsOf[ResourceType.GROUP]);
