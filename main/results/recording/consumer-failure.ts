// Describes the latest failure of a consumer: a group member that stopped sending heartbeats without leaving its group.
// Kafka notices this only when the member's session expires, and cannot distinguish a crash from a hang or a network cut.

import { findServiceOfMember } from '../../cluster/common/group-services.ts';
import { toFailureRunId, type ConsumerFailureAccount } from '../../contract/failure-runs.ts';
import { isExperimentGroup, type Ownership } from '../../contract/ownership.ts';
import type { ClusterView, JournalEvent } from '../../contract/views.ts';
import { capitalize, formatDuration, formatList, plural } from '../../core/text/format.ts';
import { buildGroupHistory } from '../timeline/rebalances.ts';

export type ConsumerFailure = {
  readonly groupId: string;
  /** The id of the failure's run, which exists unless the failure is part of one of the brokers. */
  readonly runId: string;
  readonly title: string;
  readonly sentences: readonly string[];
  readonly caveat: string;
  /** The text during a broker failure, which can expire the session of a healthy consumer. */
  readonly brief: string;
  /** When the coordinator removed the member. */
  readonly atMs: number;
  /** When the member's last session began, which is the earliest time at which it can have failed. */
  readonly silentMs: number;
  /** When the last of its partitions got a new owner. */
  readonly endMs: number;
  /** The topic of one of the member's partitions, or '' if it had none. */
  readonly topic: string;
  /** Whether new members have replaced the failed ones, and all of their partitions have an owner again. */
  readonly isRepaired: boolean;
};

/** A consumer may need this long after a repair to find its coordinator, which then starts a new session for it. */
const reconnectMs = 5000;
const namesMax = 3;
const failures = new WeakMap<readonly JournalEvent[], ConsumerFailure | null>();

export function findConsumerFailure(
  events: readonly JournalEvent[],
  facts: Ownership & Pick<ClusterView, 'services'> = {},
): ConsumerFailure | null {
  if (!failures.has(events)) {
    const latest = events.findLast((event) => isUserExpiry(event, facts));
    failures.set(events, describeExpiry(latest, events, facts.services));
  }
  return failures.get(events) ?? null;
}

/** Whether a consumer's failure is unrelated to the brokers' episode that ended at `endMs`, or has not ended (null). */
export function isAfterEpisode(consumer: ConsumerFailure | null, endMs: number | null): boolean {
  return consumer !== null && endMs !== null && consumer.silentMs > endMs + reconnectMs;
}

/** Whether the user has reset the group's offsets since the failure, for example to skip a record, and so knows of it. */
export function isFollowedByReset({ groupId, silentMs }: ConsumerFailure, events: readonly JournalEvent[]): boolean {
  return events.some(
    ({ entry, monotonicMs }) =>
      entry.kind === 'group.offsetsReset' && entry.groupId === groupId && monotonicMs > silentMs,
  );
}

/**
 * Returns the account for the run of a broker failure. The consumer may have been healthy, and its partitions may have
 * gone unread for the whole outage, so this states only that its session expired.
 */
export const reduceToExpiry = (consumer: ConsumerFailure): ConsumerFailure => ({
  ...consumer,
  sentences: [consumer.brief],
  caveat: 'A failure of brokers can expire the session of a healthy consumer.',
});

/** Returns the duration of the suspension that caused a session to expire, or null if there was none. */
function findExplainingSuspensionMs(
  events: readonly JournalEvent[],
  expiredWallMs: number,
  sessionMs: number,
): number | null {
  const suspension = events.findLast(
    ({ entry, wallMs }) => entry.kind === 'cluster.suspended' && wallMs - entry.durationMs < expiredWallMs,
  );
  if (suspension?.entry.kind !== 'cluster.suspended') return null;
  const hasLaterCause = events.some(
    ({ entry, wallMs }) =>
      /^(fault\.added|process\.)/.test(entry.kind) && wallMs > suspension.wallMs && wallMs < expiredWallMs,
  );
  return hasLaterCause || expiredWallMs - sessionMs > suspension.wallMs + reconnectMs
    ? null
    : suspension.entry.durationMs;
}

/** Returns the session timeout of a member that was removed for missing heartbeats, or null for any other event. */
export function findExpiredSessionMs({ entry }: JournalEvent): number | null {
  return entry.kind === 'group.memberRemoved' ? (entry.expiredSessionMs ?? null) : null;
}

/** The groups of a drill are left to its verdict. */
export const isUserExpiry = (event: JournalEvent, facts: Ownership): boolean =>
  findExpiredSessionMs(event) !== null && 'groupId' in event.entry && !isExperimentGroup(facts, event.entry.groupId);

/** `events` are the cluster's events in time order, including those after `event`. */
export function describeExpiry(
  event: JournalEvent | undefined,
  events: readonly JournalEvent[],
  services?: ClusterView['services'],
): ConsumerFailure | null {
  if (event?.entry.kind !== 'group.memberRemoved') return null;
  const { groupId, memberId } = event.entry;
  const sessionMs = findExpiredSessionMs(event) ?? 0;
  const ids = { groupId, runId: toFailureRunId(Math.round(event.wallMs)) };
  const suspendedMs = findExplainingSuspensionMs(events, event.wallMs, sessionMs);
  if (suspendedMs !== null) {
    const sentence = `Highwater was paused for at least ${formatDuration(suspendedMs)}.`;
    const caveat = `It was suspended, or the computer was asleep or overloaded. A session in group ${groupId} expired as a result.`;
    const atMs = event.monotonicMs;
    const times = { atMs, silentMs: atMs - sessionMs, endMs: atMs };
    const title = 'Highwater was paused';
    return { ...ids, title, sentences: [sentence], brief: sentence, caveat, ...times, topic: '', isRepaired: true };
  }
  const isShared = events.some(
    ({ entry }) => entry.kind === 'group.memberJoined' && entry.groupId === groupId && entry.protocol === 'share',
  );
  const { lanes, rebalances } = buildGroupHistory(
    groupId,
    isShared ? 'share' : 'consumer',
    events,
    new Map(),
    (member) => findServiceOfMember({ groupId, members: [] }, member, services),
  );
  const nameOf = (id: string): string => `“${lanes.find((lane) => lane.memberId === id)?.name ?? id}”`;
  const moves = rebalances
    .flatMap((rebalance) => rebalance.moves)
    .filter(({ from, lostMs }) => from === memberId && lostMs === event.wallMs);
  const successors = [...new Set(moves.flatMap(({ to }) => to ?? []))];
  const unassigned = moves.filter(({ to }) => to === null).length;
  const takeoverMs = moves.reduce((longest, { gainedMs }) => Math.max(longest, (gainedMs ?? 0) - event.wallMs), 0);
  const ofGroup = events.filter(({ entry }) => 'groupId' in entry && entry.groupId === groupId);
  // A coordinator that is cut off and its successor both report the same member.
  const expired = new Set(
    ofGroup
      .filter((each) => findExpiredSessionMs(each) !== null && event.wallMs - each.wallMs <= sessionMs)
      .map(({ entry }) => 'memberId' in entry && entry.memberId),
  ).size;
  const joined = ofGroup.filter(
    ({ entry, wallMs }) => entry.kind === 'group.memberJoined' && wallMs > event.wallMs - sessionMs,
  ).length;
  // The id of a member that joined before the oldest event means nothing to the user.
  const isNamed = lanes.some((lane) => lane.memberId === memberId && !lane.name.includes(memberId));
  const consumer = isNamed ? `consumer ${nameOf(memberId)}` : 'a consumer';
  const sentences = [`${capitalize(consumer)} of group ${groupId} crashed or stopped responding.`];
  if (unassigned > 0)
    sentences.push(`No member has taken over ${unassigned} of its ${plural(moves.length, 'partition')}.`);
  else if (moves.length > 0) {
    const owners =
      successors.length > namesMax ? plural(successors.length, 'member') : formatList(successors.map(nameOf));
    sentences.push(
      `${owners} took over its ${plural(moves.length, 'partition')}.`,
      // An assignment is not a read, so this does not show for how long their records waited.
      `They had a new owner at most ${formatDuration(sessionMs + takeoverMs)} after the failure.`,
    );
  }
  if (expired > 1) sentences.push(`${plural(expired - 1, 'other member')} failed at about the same time.`);
  const subject = expired > 1 ? `sessions of ${expired} consumers` : `session of ${consumer}`;
  const repeats = moves.length > 0 ? ' Records after its last commit are read again.' : '';
  return {
    ...ids,
    title: `A consumer of group ${groupId} stopped responding`,
    sentences,
    brief: `The ${subject} in group ${groupId} expired.`,
    caveat: `The consumer’s session expired after ${formatDuration(sessionMs)}.${repeats}`,
    atMs: event.monotonicMs,
    silentMs: event.monotonicMs - sessionMs,
    endMs: event.monotonicMs + takeoverMs,
    topic: moves[0]?.partition.replace(/-\d+$/, '') ?? '',
    isRepaired: unassigned === 0 && joined >= expired,
  };
}

/** Moves the times of a failure to the clock that begins at `originMs`. */
export function toConsumerAccount(consumer: ConsumerFailure, originMs: number): ConsumerFailureAccount {
  const { groupId, sentences, caveat, topic, isRepaired } = consumer;
  const shift = (monotonicMs: number): number => Math.round(monotonicMs - originMs);
  const times = { silentMs: shift(consumer.silentMs), atMs: shift(consumer.atMs), endMs: shift(consumer.endMs) };
  return { groupId, sentences, caveat, topic, ...times, isRepaired };
}
