// Recognizes inter-broker requests on the simulated network, so that a fault can be injected right when one is sent.

import { addPartitionsToTxnApi } from '../../main/wire/protocol/messages/add-partitions-to-txn.ts';
import { alterPartitionApi } from '../../main/wire/protocol/messages/alter-partition.ts';
import { assignReplicasToDirsApi } from '../../main/wire/protocol/messages/assign-replicas-to-dirs.ts';
import { writeTxnMarkersApi } from '../../main/wire/protocol/messages/write-txn-markers.ts';
import type { InterBrokerFaultTrigger } from './fault-plan.ts';

const triggersByApiKey: ReadonlyMap<number, InterBrokerFaultTrigger> = new Map([
  [writeTxnMarkersApi.key, 'WriteTxnMarkers.sent'],
  [alterPartitionApi.key, 'AlterPartition.sent'],
  [addPartitionsToTxnApi.key, 'AddPartitionsToTxn.sent'],
  [assignReplicasToDirsApi.key, 'AssignReplicasToDirs.sent'],
]);

/**
 * The byte position of the API key in a request frame. In a response frame, these bytes are the upper half of the
 * correlation id, which stays 0 in a simulation. A response therefore reads as API key 0 (Produce), which is not in
 * `triggersByApiKey`.
 */
const keyPosition = 4;

export function findFaultTriggerForRequest(bytes: Buffer): InterBrokerFaultTrigger | null {
  return bytes.length < keyPosition + 2 ? null : (triggersByApiKey.get(bytes.readInt16BE(keyPosition)) ?? null);
}
