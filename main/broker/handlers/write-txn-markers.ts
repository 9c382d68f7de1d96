// WriteTxnMarkers, versions 1 and 2 (KIP-98), normally sent by transaction coordinators. Version 2 carries the
// transaction version (KIP-1228). Markers for data partitions are appended directly. Markers for the offsets topic go
// through the group coordinator, which also applies them to its pending transactional offsets.

import { offsetsTopic, type GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  WriteTxnMarkersRequest,
  WriteTxnMarkersResponse,
} from '../../wire/protocol/messages/write-txn-markers.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import type { PartitionAppendRequest } from '../replication/appends.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import type { Clock } from '../../runtime/runtime.ts';

export type WriteTxnMarkersDependencies = {
  readonly replicas: ReplicaManager;
  readonly groups: GroupCoordinator;
  readonly clock: Pick<Clock, 'wallMs'>;
  /** How long a marker append to a data partition may wait for replication. */
  readonly requestTimeoutMs: number;
};

type Marker = WriteTxnMarkersRequest['markers'][number];
type Row = { readonly topic: string; readonly partitionIndex: number; readonly errorCode: number };
type MarkerPartition = { readonly topic: string; readonly partitionIndex: number };

export function createWriteTxnMarkersHandler(
  dependencies: WriteTxnMarkersDependencies,
): Handler<WriteTxnMarkersRequest, Encodable<WriteTxnMarkersResponse>> {
  return async (_context, { markers }) => {
    const written = await Promise.all(markers.map((marker) => write(dependencies, marker)));
    return {
      markers: markers.map(({ producerId }, index) => ({ producerId, topics: groupByTopic(written[index] ?? []) })),
    };
  };
}

async function write(dependencies: WriteTxnMarkersDependencies, marker: Marker): Promise<Row[]> {
  const data: MarkerPartition[] = [];
  const offsets: MarkerPartition[] = [];
  for (const { name, partitionIndexes } of marker.topics) {
    for (const partitionIndex of partitionIndexes) {
      (name === offsetsTopic ? offsets : data).push({ topic: name, partitionIndex });
    }
  }
  const rows = await Promise.all([
    writeData(dependencies, marker, data),
    ...offsets.map((markerPartition) => writeOffsets(dependencies, marker, markerPartition)),
  ]);
  return rows.flat();
}

async function writeData(
  { replicas, clock, requestTimeoutMs }: WriteTxnMarkersDependencies,
  marker: Marker,
  markerPartitions: readonly MarkerPartition[],
): Promise<Row[]> {
  if (markerPartitions.length === 0) return [];
  const { producerId, producerEpoch, coordinatorEpoch, transactionVersion } = marker;
  const type = typeOf(marker);
  const targets = markerPartitions.map(({ topic, partitionIndex }): PartitionAppendRequest => {
    const found = replicas.findByName(topic, partitionIndex);
    // The log writes the offset and leader epoch into the buffer, so each partition needs its own copy.
    const records = buildEndTransactionMarker({
      producerId,
      producerEpoch,
      type,
      coordinatorEpoch,
      baseOffset: 0,
      partitionLeaderEpoch: -1,
      timestampMs: clock.wallMs(),
    });
    // If this broker has no online replica of the partition, return UNKNOWN_TOPIC_OR_PARTITION, so that the transaction
    // coordinator looks up the leader again.
    return { partition: typeof found === 'number' ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : found, records };
  });
  const appendOptions = { acks: -1, timeoutMs: requestTimeoutMs, origin: 'coordinator', transactionVersion } as const;
  const outcomes = await replicas.appendRecords(targets, appendOptions);
  return markerPartitions.map((markerPartition, index) => ({
    ...markerPartition,
    errorCode: outcomes[index]?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR,
  }));
}

async function writeOffsets(
  { groups }: WriteTxnMarkersDependencies,
  marker: Marker,
  markerPartition: MarkerPartition,
): Promise<Row[]> {
  const { producerId, producerEpoch, coordinatorEpoch, transactionVersion } = marker;
  const end = { producerId, producerEpoch, type: typeOf(marker), coordinatorEpoch, transactionVersion };
  const code = await groups.endTransaction(markerPartition.partitionIndex, end);
  // Convert the group coordinator's errors that mean "this broker does not serve the partition" to
  // NOT_LEADER_OR_FOLLOWER. The transaction coordinator that sent this request expects partition errors, not
  // coordinator errors.
  const isCoordinatorUnavailable =
    code === ErrorCode.NOT_COORDINATOR ||
    code === ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ||
    code === ErrorCode.COORDINATOR_NOT_AVAILABLE;
  return [{ ...markerPartition, errorCode: isCoordinatorUnavailable ? ErrorCode.NOT_LEADER_OR_FOLLOWER : code }];
}

function typeOf({ transactionResult }: Marker): 'COMMIT' | 'ABORT' {
  return transactionResult ? 'COMMIT' : 'ABORT';
}

function groupByTopic(rows: readonly Row[]) {
  return [...Map.groupBy(rows, ({ topic }) => topic)].map(([name, ofTopic]) => ({
    name,
    partitions: ofTopic.map(({ partitionIndex, errorCode }) => ({ partitionIndex, errorCode })),
  }));
}
