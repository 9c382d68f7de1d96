// Tests how the share coordinator applies writes from share partition leaders.

import { expect, it } from 'vitest';
import { BrokerSettings } from '../../metadata/configs/broker-settings.ts';
import { MetadataDelta } from '../../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../../metadata/metadata-image.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { readShareCoordinatorConfig } from './share-coordinator-config.ts';
import { ShareStateMachine, type ShareStateWriteRequest } from './share-machine.ts';

const topicId = 'fZOYrdsgQeS0sd3Y312nGQ';
const key = { groupId: 'workers', topicId, partition: 0 };
const accepted = 2;

function imageWithTopic(): MetadataImage {
  const delta = new MetadataDelta(emptyMetadataImage);
  delta.replay({ name: 'TopicRecord', version: 0, value: { name: 'jobs', topicId } });
  const replicas = { replicas: [1], isr: [1], removingReplicas: [], addingReplicas: [], directories: [] };
  const leadership = { leader: 1, leaderRecoveryState: 0, leaderEpoch: 0, partitionEpoch: 0 };
  const eligible = { eligibleLeaderReplicas: null, lastKnownElr: null };
  const value = { topicId, partitionId: 0, ...replicas, ...leadership, ...eligible };
  delta.replay({ name: 'PartitionRecord', version: 2, value });
  return delta.apply({ lastContainedOffset: 0, lastContainedEpoch: 0, lastContainedLogTimeMs: 0 });
}

it('a delayed write does not move the start offset backwards', () => {
  const image = imageWithTopic();
  const config = readShareCoordinatorConfig(new BrokerSettings({}));
  const machine = new ShareStateMachine({ config, clock: { wallMs: () => 0 }, image: () => image });
  let offset = 0;
  const replay = ({ records }: ReturnType<ShareStateMachine['write']>): void => {
    for (const record of records) machine.replay(record, offset++);
  };
  const write = (startOffset: number, firstOffset: number, lastOffset: number): ShareStateWriteRequest => {
    const stateBatches = [{ firstOffset, lastOffset, deliveryState: accepted, deliveryCount: 1 }];
    return { stateEpoch: 1, leaderEpoch: 0, startOffset, deliveryCompleteCount: 1, stateBatches };
  };
  replay(machine.initialize(key, { stateEpoch: 1, startOffset: 0 }));
  replay(machine.write(key, write(92, 95, 95)));
  replay(machine.write(key, write(30, 30, 30)));
  const { response } = machine.read(key, 0, false);
  const stateBatches = [{ firstOffset: 95, lastOffset: 95, deliveryState: accepted, deliveryCount: 1 }];
  expect(response).toMatchObject({ errorCode: ErrorCode.NONE, state: { startOffset: 92, batches: stateBatches } });
});
