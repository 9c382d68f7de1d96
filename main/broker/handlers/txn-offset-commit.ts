// TxnOffsetCommit, versions 0 to 5 (KIP-98), with leader epochs (KIP-320) and member validation (KIP-447). From version
// 5 on, the broker adds the offsets partition to the transaction on the client's behalf (KIP-890).

import {
  buildTxnOffsetCommitErrorResponse,
  offsetsTopic,
  type GroupCoordinator,
} from '../coordinators/group/group-coordinator.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  TxnOffsetCommitRequest,
  TxnOffsetCommitResponse,
} from '../../wire/protocol/messages/txn-offset-commit.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { mergeOffsetCommitResults } from './offset-commit.ts';
import type { TransactionVerificationMode, TransactionVerifier } from '../transaction-verifier.ts';

export type TxnOffsetCommitDependencies = {
  readonly groups: GroupCoordinator;
  readonly replicas: ReplicaManager;
  readonly transactionVerification: TransactionVerifier;
  readonly image: () => MetadataImage;
};

type Response = Encodable<TxnOffsetCommitResponse>;
type Topic = TxnOffsetCommitRequest['topics'][number];

const loadInProgressVersionMin = 2;
const abortableErrorVersionMin = 4;
const implicitAddVersionMin = 5;
const noSequence = -1;

export function createTxnOffsetCommitHandler(
  dependencies: TxnOffsetCommitDependencies,
): Handler<TxnOffsetCommitRequest, Response> {
  return async ({ apiVersion }, request) => {
    const { known, missing } = splitByExistence(request.topics, dependencies.image());
    const refused =
      buildTxnOffsetCommitErrorResponse({ topics: missing }, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION).topics ?? [];
    if (known.length === 0) return { topics: refused };
    const { topics } = await commit(dependencies, { ...request, topics: known }, apiVersion);
    const committed = (topics ?? []).map((topic) => ({
      ...topic,
      partitions: (topic.partitions ?? []).map((row) => ({
        ...row,
        errorCode: errorCodeForVersion(row.errorCode ?? ErrorCode.NONE, apiVersion),
      })),
    }));
    return { topics: mergeOffsetCommitResults(refused, committed) };
  };
}

async function commit(
  { groups, replicas, transactionVerification }: TxnOffsetCommitDependencies,
  request: TxnOffsetCommitRequest,
  apiVersion: number,
): Promise<Response> {
  if (request.groupId === '') return buildTxnOffsetCommitErrorResponse(request, ErrorCode.INVALID_GROUP_ID);
  const partition = replicas.findByName(offsetsTopic, groups.partitionFor(request.groupId));
  if (partition === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
    // The offsets topic has not been created yet.
    return buildTxnOffsetCommitErrorResponse(request, ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }
  if (typeof partition === 'number') return buildTxnOffsetCommitErrorResponse(request, ErrorCode.NOT_COORDINATOR);
  const target = { partition, baseSequence: noSequence };
  const [verification] = await transactionVerification.verify(request, verificationModeOf(apiVersion), [target], false);
  const code = verification?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR;
  if (code !== ErrorCode.NONE) return buildTxnOffsetCommitErrorResponse(request, coordinatorCode(code));
  return groups.commitTransactionalOffsets(request, verification?.guard ?? null);
}

function verificationModeOf(apiVersion: number): TransactionVerificationMode {
  if (apiVersion >= implicitAddVersionMin) return 'add';
  return apiVersion >= abortableErrorVersionMin ? 'verify-abortable' : 'verify';
}

function coordinatorCode(code: number): number {
  if (code === ErrorCode.NOT_LEADER_OR_FOLLOWER) return ErrorCode.NOT_COORDINATOR;
  // Convert NETWORK_EXCEPTION to COORDINATOR_LOAD_IN_PROGRESS. Older clients may not retry NETWORK_EXCEPTION, but they
  // retry COORDINATOR_LOAD_IN_PROGRESS without looking up the coordinator again.
  return code === ErrorCode.NETWORK_EXCEPTION ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : code;
}

function errorCodeForVersion(code: number, apiVersion: number): number {
  const isUnknown = code === ErrorCode.COORDINATOR_LOAD_IN_PROGRESS && apiVersion < loadInProgressVersionMin;
  return isUnknown ? ErrorCode.COORDINATOR_NOT_AVAILABLE : code;
}

function splitByExistence(
  topics: readonly Topic[],
  image: MetadataImage,
): { readonly known: Topic[]; readonly missing: Topic[] } {
  const known: Topic[] = [];
  const missing: Topic[] = [];
  for (const topic of topics) {
    const found = image.topics.byName.get(topic.name)?.partitions;
    const existing = topic.partitions.filter(({ partitionIndex }) => found?.has(partitionIndex) === true);
    const unknownPartitions = topic.partitions.filter(({ partitionIndex }) => found?.has(partitionIndex) !== true);
    if (existing.length > 0) known.push({ ...topic, partitions: existing });
    if (unknownPartitions.length > 0) missing.push({ ...topic, partitions: unknownPartitions });
  }
  return { known, missing };
}
