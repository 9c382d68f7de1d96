// The role of a replica, and the invariants on which the safety of acknowledged records depends. A violation is a bug,
// so the operation is aborted before it can acknowledge a record that the next leader might lack.

import { assert } from '../../core/assert.ts';
import type { BrokerId, LeaderEpoch } from '../../core/ids.ts';
import type { LocalReplicaAssignment } from './contract.ts';
import {
  isIsrChangePending,
  maximalIsr,
  type FollowerProgress,
  type IsrProposal,
  type IsrState,
} from './in-sync-replicas.ts';

export type LeaderRole = {
  readonly kind: 'leader';
  /** The first offset of this leader's epoch. A follower must reach it before joining the ISR. */
  readonly epochStartOffset: number;
  readonly followers: readonly FollowerProgress[];
  inSync: IsrState;
};

export type ReplicaRole =
  | { readonly kind: 'unassigned' }
  | LeaderRole
  | { readonly kind: 'follower'; readonly leader: BrokerId | -1 };

type ReplicaState = { readonly name: string; readonly role: ReplicaRole; readonly leaderEpoch: LeaderEpoch };

/**
 * Asserts that a replica may apply an assignment. Followers find their truncation point by leader epoch, so epochs must
 * never decrease and each must have only one leader.
 */
export function assertValidTransition(
  { name, role, leaderEpoch }: ReplicaState,
  assignment: LocalReplicaAssignment,
  nodeId: BrokerId,
): void {
  assert(assignment.leaderEpoch >= leaderEpoch, `the leader epoch of ${name} must not decrease`);
  const isLeader = assignment.leader === nodeId;
  const keepsRole = role.kind === 'unassigned' || (role.kind === 'leader') === isLeader;
  assert(keepsRole || assignment.leaderEpoch > leaderEpoch, `a new leader of ${name} must have a new epoch`);
  if (!isLeader) return;
  const { inSyncReplicas, replicas } = assignment;
  assert(inSyncReplicas.includes(nodeId), `the leader of ${name} must be in its ISR`);
  // The leader tracks only its replicas, so the high watermark would not wait for any other member of the ISR.
  assert(
    inSyncReplicas.every((id) => replicas.includes(id)),
    `every ISR member of ${name} must be a replica`,
  );
}

/**
 * Asserts that the leader may propose an ISR change. A second proposal would replace the first, and the high watermark
 * would stop waiting for a follower that the controller may already have added.
 */
export function assertValidIsrProposal(role: LeaderRole, proposal: IsrProposal, nodeId: BrokerId): void {
  assert(!isIsrChangePending(role.inSync), 'only one ISR change may be in flight');
  assert(proposal.proposed.includes(nodeId), 'a leader must not remove itself from the ISR');
}

/** Asserts that every replica that the controller could elect cleanly has all records below `highWatermark`. */
export function assertHighWatermarkIsReplicated(role: LeaderRole, highWatermark: number, logEndOffset: number): void {
  assert(highWatermark <= logEndOffset, 'the high watermark must not pass the log end offset');
  const electable = maximalIsr(role.inSync);
  for (const follower of role.followers) {
    const hasRecords = follower.logEndOffset >= highWatermark || !electable.includes(follower.brokerId);
    assert(hasRecords, 'the high watermark must not pass an in-sync follower');
  }
}
