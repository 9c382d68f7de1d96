// FindCoordinator, versions 0 to 6, with key types (KIP-98), batched keys (KIP-699) and share groups (KIP-932). If the
// coordinator's internal topic does not exist yet, the handler starts creating it.

import { offsetsTopic } from '../coordinators/group/group-coordinator.ts';
import { shareStateTopic } from '../coordinators/share/share-coordinator.ts';
import { transactionsTopic } from '../coordinators/transaction/transaction-coordinator.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { Handler, RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { FindCoordinatorRequest, FindCoordinatorResponse } from '../../wire/protocol/messages/find-coordinator.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export type FindCoordinatorDependencies = {
  readonly image: () => MetadataImage;
  /** Maps a group id to its partition of `__consumer_offsets`. */
  readonly groupPartition: (groupId: string) => number;
  /** Maps a transactional id to its partition of `__transaction_state`. */
  readonly transactionPartition: (transactionalId: string) => number;
  /** Maps a share partition key to its partition of `__share_group_state`. */
  readonly sharePartition: (key: string) => number;
  /** Starts creating a coordinator's internal topic, such as `__consumer_offsets`, in the background. */
  readonly ensureInternalTopic: (name: string) => void;
};

type CoordinatorLookup = {
  readonly errorCode: number;
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
};

const groupKeyType = 0;
const transactionKeyType = 1;
const shareKeyType = 2;
const keyTypeVersionMin = 1;
const batchedKeysVersionMin = 4;
const shareKeyVersionMin = 6;

/** Matches `groupId:topicId:partition`. The group id may itself contain colons. */
const shareKeyPattern = /^.+:[\w-]{22}:\d+$/s;

function isShareKey(key: string): boolean {
  return shareKeyPattern.test(key);
}

const messages: ReadonlyMap<number, string> = new Map([
  [ErrorCode.COORDINATOR_NOT_AVAILABLE, 'The coordinator is not available.'],
  [
    ErrorCode.INVALID_REQUEST,
    'This most likely occurs because of a request being malformed by the client library or the message was sent ' +
      'to an incompatible broker. See the broker logs for more details.',
  ],
]);

export function createFindCoordinatorHandler(
  dependencies: FindCoordinatorDependencies,
): Handler<FindCoordinatorRequest, Encodable<FindCoordinatorResponse>> {
  return (context, request) => {
    const { apiVersion } = context;
    const keyType = apiVersion < keyTypeVersionMin ? groupKeyType : request.keyType;
    if (apiVersion < batchedKeysVersionMin) {
      const found = findCoordinator(dependencies, keyType, request.key, context);
      // Before version 4, Kafka always sets an error message, even for NONE.
      return { ...found, errorMessage: messages.get(found.errorCode) ?? errorName(found.errorCode) };
    }
    const coordinators = request.coordinatorKeys.map((key) => {
      const found = findCoordinator(dependencies, keyType, key, context);
      // From version 4 on, only an unknown key type gets an error message. An invalid share key also fails with
      // INVALID_REQUEST, but its message stays empty.
      const isMalformed = found.errorCode === ErrorCode.INVALID_REQUEST && keyType !== shareKeyType;
      return { key, ...found, errorMessage: isMalformed ? (messages.get(found.errorCode) ?? '') : '' };
    });
    return { coordinators };
  };
}

function findCoordinator(
  dependencies: FindCoordinatorDependencies,
  keyType: number,
  key: string,
  { apiVersion, listenerName }: RequestContext,
): CoordinatorLookup {
  switch (keyType) {
    case groupKeyType:
      return findLeader(dependencies, listenerName, offsetsTopic, () => dependencies.groupPartition(key));
    case transactionKeyType:
      return findLeader(dependencies, listenerName, transactionsTopic, () => dependencies.transactionPartition(key));
    case shareKeyType:
      if (apiVersion < shareKeyVersionMin || !isShareKey(key)) return notFound(ErrorCode.INVALID_REQUEST);
      return findLeader(dependencies, listenerName, shareStateTopic, () => dependencies.sharePartition(key));
    default:
      return notFound(ErrorCode.INVALID_REQUEST);
  }
}

function findLeader(
  dependencies: FindCoordinatorDependencies,
  listenerName: string,
  topicName: string,
  partition: () => number,
): CoordinatorLookup {
  const { image, ensureInternalTopic } = dependencies;
  const { topics, cluster } = image();
  const topic = topics.byName.get(topicName);
  if (topic === undefined) {
    ensureInternalTopic(topicName);
    return notFound(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }
  const leader = topic.partitions.get(partition())?.leader ?? -1;
  const broker = cluster.brokers.get(leader);
  const endpoint = broker?.isFenced === false ? broker.endpoints.find(({ name }) => name === listenerName) : undefined;
  if (endpoint === undefined) return notFound(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  return { errorCode: ErrorCode.NONE, nodeId: leader, host: endpoint.host, port: endpoint.port };
}

function notFound(errorCode: number): CoordinatorLookup {
  return { errorCode, nodeId: -1, host: '', port: -1 };
}
