// Computes the change to one partition: elects the leader, maintains the ISR and the eligible leader replicas (ELR,
// KIP-966), and completes reassignments. The functions are pure, and all elections for existing partitions go through
// them.

import type { MetadataRecord, PartitionChangeRecord } from '../../wire/protocol/messages/metadata-records.ts';
import {
  unchangedLeaderId,
  noLeader,
  type LeaderRecoveryState,
  type PartitionRegistration,
} from '../metadata/topics-image.ts';

/**
 * The type of a leader election:
 * - `online`: keep the current leader if possible. Otherwise elect from the ISR. If the ISR is empty, try the ELR and
 *   then the last known leader.
 * - `preferred`: elect the first replica if it qualifies, otherwise behave like `online`.
 * - `unclean`: like `online`, but fall back to an out-of-sync replica, which may lose acknowledged records.
 */
export type ElectionStrategy = 'preferred' | 'online' | 'unclean';

export type PartitionChangeOptions = {
  readonly topicId: string;
  readonly partitionId: number;
  readonly partition: PartitionRegistration;
  readonly isAcceptableLeader: (brokerId: number) => boolean;
  readonly minInSyncReplicas: number;
  readonly isElrEnabled: boolean;
  /** Returns the log directory for a newly added replica. */
  readonly defaultDirectory: (brokerId: number) => string;
  readonly election?: ElectionStrategy;
  readonly inSyncReplicas?: readonly number[];
  readonly replicas?: readonly number[];
  readonly removingReplicas?: readonly number[];
  readonly addingReplicas?: readonly number[];
  readonly recoveryState?: LeaderRecoveryState;
  /** Replicas that may have lost data and are therefore removed from the ELR. */
  readonly uncleanShutdownReplicas?: readonly number[];
  /** New log directories of replicas, keyed by broker id. */
  readonly directories?: ReadonlyMap<number, string>;
};

const partitionChangeVersion = 2;

type Target = {
  inSyncReplicas: readonly number[];
  replicas: readonly number[];
  removing: readonly number[];
  adding: readonly number[];
  eligible: readonly number[];
};

type Change = { -readonly [K in keyof PartitionChangeRecord]: PartitionChangeRecord[K] };

function sameList<T>(a: readonly T[], b: readonly T[]): boolean {
  return a.length === b.length && a.every((element, index) => element === b[index]);
}

function containsAll(list: readonly number[], elements: readonly number[]): boolean {
  return elements.every((element) => list.includes(element));
}

/** Returns the record that moves the partition to the target state, or null if nothing changes. */
export function buildPartitionChangeRecord(options: PartitionChangeOptions): MetadataRecord | null {
  const { partition } = options;
  const target: Target = {
    inSyncReplicas: options.inSyncReplicas ?? partition.inSyncReplicas,
    replicas: options.replicas ?? partition.replicas,
    removing: options.removingReplicas ?? partition.removingReplicas,
    adding: options.addingReplicas ?? partition.addingReplicas,
    eligible: partition.eligibleLeaderReplicas,
  };
  const change = emptyChange(options);
  completeReassignment(target);
  updateElr(options, target);
  elect(options, target, change);
  // Removing a replica must bump the leader epoch, so that requests from the removed replica are fenced. Setting the
  // record's leader field bumps the epoch, even if the leader stays the same.
  if (change.leader === unchangedLeaderId && !containsAll(target.replicas, partition.replicas)) {
    change.leader = partition.leader;
  }
  writeElr(options, target, change);
  const mayWriteIsr = target.inSyncReplicas.length > 0 || options.isElrEnabled;
  if (change.isr === null && mayWriteIsr && !sameList(target.inSyncReplicas, partition.inSyncReplicas)) {
    change.isr = target.inSyncReplicas;
  }
  writeLastKnownLeader(options, change);
  writeAssignment(options, target, change);
  const recoveryState = options.recoveryState ?? partition.leaderRecoveryState;
  if (recoveryState !== partition.leaderRecoveryState) change.leaderRecoveryState = recoveryState;
  return isNoOp(change) ? null : { name: 'PartitionChangeRecord', version: partitionChangeVersion, value: change };
}

function emptyChange({ topicId, partitionId }: { readonly topicId: string; readonly partitionId: number }): Change {
  return {
    partitionId,
    topicId,
    isr: null,
    leader: unchangedLeaderId,
    replicas: null,
    removingReplicas: null,
    addingReplicas: null,
    leaderRecoveryState: -1,
    directories: null,
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  };
}

function isNoOp(change: Change): boolean {
  return (
    change.isr === null &&
    change.leader === unchangedLeaderId &&
    change.replicas === null &&
    change.removingReplicas === null &&
    change.addingReplicas === null &&
    change.leaderRecoveryState === -1 &&
    change.directories === null &&
    change.eligibleLeaderReplicas === null &&
    change.lastKnownElr === null
  );
}

/**
 * Completes a reassignment once all added replicas are in sync, by dropping the replicas marked for removal.
 *
 * If the reassignment lowers the replication factor, it waits until the whole target replica set is in sync. As in
 * Kafka, min.insync.replicas plays no part, so completing can leave the ISR below its minimum.
 */
function completeReassignment(target: Target): void {
  const { removing, adding } = target;
  if (removing.length === 0 && adding.length === 0) return;
  const inSyncReplicas = target.inSyncReplicas.filter((replica) => !removing.includes(replica));
  const replicas = target.replicas.filter((replica) => !removing.includes(replica));
  if (inSyncReplicas.length === 0 || replicas.length === 0 || !containsAll(inSyncReplicas, adding)) return;
  if (adding.length < removing.length && !containsAll(inSyncReplicas, replicas)) return;
  target.inSyncReplicas = inSyncReplicas;
  target.replicas = replicas;
  target.removing = [];
  target.adding = [];
}

/**
 * Updates the eligible leader replicas (ELR). While the ISR is smaller than min.insync.replicas, the high watermark
 * cannot advance. A replica that leaves the ISR in that state therefore still has every committed record, and can
 * safely be elected. Once the ISR is large enough again, new records are committed without the ELR members, so the ELR
 * must be emptied.
 */
function updateElr(options: PartitionChangeOptions, target: Target): void {
  if (!options.isElrEnabled) return;
  if (target.inSyncReplicas.length >= options.minInSyncReplicas) {
    target.eligible = [];
    return;
  }
  const { partition, uncleanShutdownReplicas: unclean = [] } = options;
  // Unlike Kafka, drop a broker from the ELR when it leaves the replica set. The broker deletes its log, so it would
  // have no records if the partition were assigned to it again.
  const isStillReplica = (id: number): boolean => partition.replicas.includes(id) && target.replicas.includes(id);
  const candidates = [...new Set([...target.eligible, ...partition.inSyncReplicas])].sort((a, b) => a - b);
  target.eligible = candidates.filter(
    (id) => isStillReplica(id) && !target.inSyncReplicas.includes(id) && !unclean.includes(id),
  );
}

type ElectionResult = { readonly leader: number; readonly isUnclean: boolean };

function elect(options: PartitionChangeOptions, target: Target, change: Change): void {
  const { partition } = options;
  const { leader, isUnclean } = electionResult(options, target);
  if (leader === partition.leader) return;
  change.leader = leader;
  if (target.eligible.includes(leader)) {
    target.inSyncReplicas = [leader];
    // With min.insync.replicas of 1, the new leader commits records on its own. The other ELR members will lack those
    // records, so empty the ELR.
    const others = target.eligible.filter((replica) => replica !== leader);
    target.eligible = options.minInSyncReplicas <= 1 ? [] : others;
  }
  if (!isUnclean) return;
  // After an unclean election, the ISR contains only the new leader, because the other replicas may have diverged from
  // it.
  change.isr = [leader];
  if (partition.leaderRecoveryState === 0) change.leaderRecoveryState = 1;
}

function electionResult(options: PartitionChangeOptions, target: Target): ElectionResult {
  const { partition, isAcceptableLeader } = options;
  const isValid = (replica: number): boolean =>
    (target.inSyncReplicas.includes(replica) ||
      (target.inSyncReplicas.length === 0 && target.eligible.includes(replica))) &&
    isAcceptableLeader(replica);
  const preferred = target.replicas[0];
  if (options.election === 'preferred' && preferred !== undefined && isValid(preferred)) {
    return { leader: preferred, isUnclean: false };
  }
  if (isValid(partition.leader)) return { leader: partition.leader, isUnclean: false };
  const online = target.replicas.find(isValid);
  if (online !== undefined) return { leader: online, isUnclean: false };
  const lastKnown = lastKnownLeader(options, target);
  if (lastKnown !== null) return { leader: lastKnown, isUnclean: true };
  const unclean = options.election === 'unclean' ? target.replicas.find(isAcceptableLeader) : undefined;
  if (unclean !== undefined) return { leader: unclean, isUnclean: true };
  return { leader: noLeader, isUnclean: false };
}

/**
 * Returns the last known leader if the ISR and the ELR are both empty and that broker can lead, otherwise null. This is
 * a last resort and counts as an unclean election, because the broker may have lost data.
 */
function lastKnownLeader(options: PartitionChangeOptions, target: Target): number | null {
  const [lastKnown, ...others] = options.partition.lastKnownEligibleLeaders;
  if (!options.isElrEnabled || lastKnown === undefined || others.length > 0) return null;
  if (target.eligible.length > 0 || target.inSyncReplicas.length > 0) return null;
  return options.isAcceptableLeader(lastKnown) ? lastKnown : null;
}

function writeElr(options: PartitionChangeOptions, target: Target, change: Change): void {
  const isCleanElection = change.isr === null;
  if (!isCleanElection || !options.isElrEnabled) target.eligible = [];
  if (!sameList(target.eligible, options.partition.eligibleLeaderReplicas)) {
    change.eligibleLeaderReplicas = target.eligible;
  }
}

/** Stores the last known leader when the partition loses its leader, and clears it at the next election. */
function writeLastKnownLeader(options: PartitionChangeOptions, change: Change): void {
  if (!options.isElrEnabled) return;
  const { leader, inSyncReplicas, lastKnownEligibleLeaders: lastKnown } = options.partition;
  if (lastKnown.length > 0) {
    if (change.leader >= 0) change.lastKnownElr = [];
    return;
  }
  if (leader !== noLeader && change.leader === noLeader) change.lastKnownElr = [leader];
  // An older metadata log can hold a leaderless partition with an ISR and no last known leader. When that ISR becomes
  // empty, one of its members must remain a candidate.
  else if (change.isr?.length === 0) change.lastKnownElr = inSyncReplicas.slice(-1);
}

function writeAssignment(options: PartitionChangeOptions, target: Target, change: Change): void {
  const { partition } = options;
  if (target.replicas.length > 0) {
    const directories = target.replicas.map((replica) => {
      const known = partition.directories[partition.replicas.indexOf(replica)];
      return options.directories?.get(replica) ?? known ?? options.defaultDirectory(replica);
    });
    if (!sameList(directories, partition.directories)) change.directories = directories;
    if (!sameList(target.replicas, partition.replicas)) change.replicas = target.replicas;
  }
  if (!sameList(target.removing, partition.removingReplicas)) change.removingReplicas = target.removing;
  if (!sameList(target.adding, partition.addingReplicas)) change.addingReplicas = target.adding;
}
