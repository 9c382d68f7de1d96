// Decides whether the loss of a record is excusable: no in-sync replica that held it kept its disk, Kafka accepts the
// loss (KIP-966), or the topic allowed an unclean election. Any other loss violates Kafka's guarantees.

import type { DiskLoss, ClientHistory, IsrSnapshot } from './history.ts';

type GuaranteedWrite = {
  readonly topic: string;
  /** The partition that was written to, or null if it is unknown and may be any partition of the topic. */
  readonly partition: number | null;
  readonly atMs: number;
  /**
   * The epoch of the leader that responded, if known. A deposed leader keeps responding until it learns of its
   * successor.
   */
  readonly leaderEpoch?: number | null;
};

export type LossClassification =
  /** At least one trusted in-sync replica still had the record. */
  | 'broken-promise'
  /** No in-sync replica's disk survived. */
  | 'no-disk-left'
  /** Disks survived, but all in-sync replicas shut down uncleanly and an unclean election followed. */
  | 'given-up'
  /** The topic allows unclean elections, and one took place. */
  | 'unclean-election';

type Facts = Pick<ClientHistory, 'inSync' | 'diskLosses' | 'uncleanEnds' | 'uncleanTopics'>;
type Step = { readonly atMs: number; readonly fact: IsrSnapshot | null; readonly end: DiskLoss | null };

export function isLossExcused(write: GuaranteedWrite, facts: Facts): boolean {
  return classifyLoss(write, facts) !== 'broken-promise';
}

export function classifyLoss(write: GuaranteedWrite, facts: Facts): LossClassification {
  const { diskLosses, uncleanEnds = [], uncleanTopics = [] } = facts;
  if (diskLosses.length === 0 && uncleanEnds.length === 0 && uncleanTopics.length === 0) return 'broken-promise';
  const ofTopic = facts.inSync.filter((fact) => fact.topic === write.topic);
  const partition = write.partition ?? ofTopic[0]?.partition;
  const own = ofTopic.filter((fact) => fact.partition === partition);
  const isrAtWrite = own.findLast((fact) => fact.atMs <= write.atMs) ?? own[0];
  if (isrAtWrite === undefined) return 'broken-promise';
  const later = own.filter((fact) => fact.atMs > write.atMs);
  const { leaderEpoch = null } = write;
  const newer = leaderEpoch === null ? later : own.filter((fact) => (fact.leaderEpoch ?? -1) > leaderEpoch);
  if (uncleanTopics.includes(write.topic) && newer.some((fact) => fact.isUnclean === true)) return 'unclean-election';
  const areComplete = facts.uncleanEnds !== undefined;
  if (areAllDisksLost(isrAtWrite, inOrder(write, later, diskLosses), areComplete)) return 'no-disk-left';
  if (areComplete && isGivenUp(isrAtWrite, inOrder(write, later, uncleanEnds))) return 'given-up';
  return 'broken-promise';
}

/** Whether any partition of the topic could at some time have lost records in a way that Kafka permits. */
export function mayHaveLostRecords(topic: string, facts: Facts): boolean {
  const isExcused = ({ partition, atMs }: IsrSnapshot): boolean => isLossExcused({ topic, partition, atMs }, facts);
  return facts.inSync.some((fact) => fact.topic === topic && isExcused(fact));
}

function inOrder(write: GuaranteedWrite, facts: readonly IsrSnapshot[], ends: readonly DiskLoss[]): Step[] {
  return [
    ...facts.map((fact) => ({ atMs: fact.atMs, fact, end: null })),
    ...ends.filter((end) => end.atMs > write.atMs).map((end) => ({ atMs: end.atMs, fact: null, end })),
  ].sort((a, b) => a.atMs - b.atMs);
}

/**
 * Whether every disk that certainly held the record has lost it. The holders are the ISR at the time of the write, plus
 * replicas that later joined the ISR under a leader that held the record. A broker stops being a holder when it loses
 * its unsynced data or is removed from the assignment. If the ISR history is incomplete, a broker already stops being a
 * holder when it leaves the ISR.
 */
function areAllDisksLost(isrAtWrite: IsrSnapshot, steps: readonly Step[], areComplete: boolean): boolean {
  const holders = new Set(isrAtWrite.inSyncReplicas);
  for (const { fact, end } of steps) {
    if (end !== null) holders.delete(end.broker);
    if (fact !== null) {
      const kept = areComplete ? (fact.replicas ?? [...holders]) : fact.inSyncReplicas;
      for (const holder of [...holders]) if (!kept.includes(holder)) holders.delete(holder);
      if (holders.has(fact.leader)) for (const replica of fact.inSyncReplicas) holders.add(replica);
    }
    if (holders.size === 0) return true;
  }
  return false;
}

/**
 * Whether Kafka accepts the loss under KIP-966. Kafka assumes that every broker that was in the ISR or ELR since the
 * write holds the record, unless the broker registered after an unclean shutdown. The last known leader may be elected
 * only when no such trusted replica is left. If the last trusted replica leaves the ISR without an unclean shutdown,
 * the loss is a violation.
 */
function isGivenUp(isrAtWrite: IsrSnapshot, steps: readonly Step[]): boolean {
  const trusted = new Set(isrAtWrite.inSyncReplicas);
  for (const { fact, end } of steps) {
    if (end !== null) trusted.delete(end.broker);
    if (fact === null) continue;
    if (fact.isUnclean === true) return trusted.size === 0;
    const stay = [...trusted].filter((each) => fact.inSyncReplicas.includes(each));
    if (trusted.size > 0 && stay.length === 0) return false;
    for (const each of [...trusted]) if (!stay.includes(each)) trusted.delete(each);
    if (trusted.has(fact.leader)) for (const replica of fact.inSyncReplicas) trusted.add(replica);
  }
  return false;
}
