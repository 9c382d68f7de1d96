// Leader hints (KIP-951), which give a client the current leader and its endpoint after an error such as
// NOT_LEADER_OR_FOLLOWER.

import type { BrokerId, TopicId } from '../../core/ids.ts';
import type { ClusterMetadata } from '../replication/contract.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';

export type LeaderHint = { readonly leaderId: number; readonly leaderEpoch: number };
export type NodeEndpoint = {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
};

/** Whether a partition's error calls for a leader hint. */
export function needsLeaderHint({ errorCode }: { readonly errorCode?: number | undefined }): boolean {
  return errorCode === ErrorCode.NOT_LEADER_OR_FOLLOWER || errorCode === ErrorCode.FENCED_LEADER_EPOCH;
}

export class LeaderHints {
  private readonly replicas: ReplicaManager;
  private readonly metadata: ClusterMetadata;
  private readonly listenerName: string;
  private readonly endpoints = new Map<number, NodeEndpoint>();

  /**
   * `listenerName` is the listener that the client connected to. The hints give each leader's endpoint on that
   * listener.
   */
  constructor(replicas: ReplicaManager, listenerName: string) {
    this.replicas = replicas;
    this.listenerName = listenerName;
    this.metadata = replicas.metadata;
  }

  /** Returns the partition's leader as this broker knows it, and adds the leader's endpoint to `nodeEndpoints`. */
  leaderOf(topicId: TopicId, topic: string, index: number): LeaderHint {
    const hint = this.find(topicId, topic, index);
    if (hint.leaderId < 0 || this.endpoints.has(hint.leaderId)) return hint;
    const endpoint = this.metadata.endpoint(hint.leaderId as BrokerId, this.listenerName);
    if (endpoint !== null) this.endpoints.set(hint.leaderId, { nodeId: hint.leaderId, ...endpoint });
    return hint;
  }

  get nodeEndpoints(): NodeEndpoint[] {
    return [...this.endpoints.values()];
  }

  private find(topicId: TopicId, topic: string, index: number): LeaderHint {
    const hosted = this.replicas.find(topicId, topic, index);
    if (typeof hosted !== 'number') {
      const { role, leaderEpoch } = hosted;
      if (role.kind === 'leader') return { leaderId: this.replicas.nodeId, leaderEpoch };
      return { leaderId: role.kind === 'follower' ? role.leader : -1, leaderEpoch };
    }
    const id = topic === '' ? topicId : (this.metadata.topicId(topic) ?? topicId);
    const known = this.metadata.partitionLeader(id, index);
    return known === null
      ? { leaderId: -1, leaderEpoch: -1 }
      : { leaderId: known.leader, leaderEpoch: known.leaderEpoch };
  }
}
