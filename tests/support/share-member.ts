// A minimal share group member (KIP-932) that joins and sends heartbeats. It uses the raw protocol, because kafkajs
// does not support share groups.

import { ErrorCode } from '../../main/wire/protocol/errors.ts';
import { findCoordinatorApi } from '../../main/wire/protocol/messages/find-coordinator.ts';
import { shareGroupHeartbeatApi } from '../../main/wire/protocol/messages/share-group-heartbeat.ts';
import { randomUuid } from '../../main/wire/protocol/uuid.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { eventually } from './cluster.ts';
import { RawClient } from './raw-client.ts';

const joinEpoch = 0;
const leaveEpoch = -1;

export class ShareMember {
  readonly #client: RawClient;
  readonly #groupId: string;
  readonly #memberId: string;
  readonly #timer: NodeJS.Timeout;

  private constructor(client: RawClient, groupId: string, memberId: string, epoch: number, intervalMs: number) {
    this.#client = client;
    this.#groupId = groupId;
    this.#memberId = memberId;
    this.#timer = setInterval(
      () =>
        void this.#heartbeat(epoch).then(
          (next) => (epoch = next),
          // Stop the heartbeats if the connection has closed, for example because the cluster has shut down.
          () => clearInterval(this.#timer),
        ),
      intervalMs,
    );
  }

  /** Joins the group and resolves once the coordinator has assigned partitions. */
  static async join(bootstrap: string, groupId: string, topic: string): Promise<ShareMember> {
    const memberId = randomUuid(nodeRuntime().random);
    let client = await RawClient.connect(bootstrap.split(',')[0] ?? '');
    const coordinator = { host: '', port: 0 };
    await eventually('the group has a coordinator', async () => {
      const { coordinators } = await client.request(findCoordinatorApi, 4, { keyType: 0, coordinatorKeys: [groupId] });
      Object.assign(coordinator, coordinators[0]);
      return coordinators[0]?.errorCode === ErrorCode.NONE;
    });
    client.close();
    client = await RawClient.connect(`${coordinator.host}:${coordinator.port}`);
    const join = { groupId, memberId, memberEpoch: joinEpoch, subscribedTopicNames: [topic] };
    let response = await client.request(shareGroupHeartbeatApi, 1, join);
    await eventually('the member has partitions', async () => {
      if ((response.assignment?.topicPartitions.length ?? 0) > 0) return true;
      const isIn = response.errorCode === ErrorCode.NONE;
      response = await client.request(shareGroupHeartbeatApi, 1, {
        ...join,
        memberEpoch: isIn ? response.memberEpoch : joinEpoch,
      });
      return false;
    });
    return new ShareMember(client, groupId, memberId, response.memberEpoch, response.heartbeatIntervalMs);
  }

  async leave(): Promise<void> {
    clearInterval(this.#timer);
    await this.#heartbeat(leaveEpoch);
    this.#client.close();
  }

  async #heartbeat(memberEpoch: number): Promise<number> {
    const body = { groupId: this.#groupId, memberId: this.#memberId, memberEpoch, subscribedTopicNames: null };
    const response = await this.#client.request(shareGroupHeartbeatApi, 1, body);
    return response.errorCode === ErrorCode.NONE ? response.memberEpoch : memberEpoch;
  }
}
