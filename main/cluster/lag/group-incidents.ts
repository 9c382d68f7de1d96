// Remembers a group's last incident, so that it stays visible after the group has recovered. The caller passes the time.

import type { GroupIncident, GroupJudgment, GroupStatusCause, GroupView, JournalEvent } from '../../contract/views.ts';
import { formatPeriod } from '../../core/text/format.ts';
import { partitionName } from '../../core/ids.ts';
import { explainGroupStatus } from '../common/group-status-words.ts';

/** A lag that merely grows for a while is no incident. These causes of "falling behind" are. */
const interruptions: ReadonlySet<GroupStatusCause> = new Set(['no-commit', 'disconnected', 'restarted']);
/** The Java consumer gives this reason when it leaves its group after `max.poll.interval.ms`. */
export const pollTimeoutReason = 'poll timeout has expired';

/** An incident keeps its most specific explanation. A stall explains more than the milder states around it. */
const specificities = { interruption: 0, stall: 1, knownCause: 2 } as const;

/** Returns the service of a member, which may have left. */
type ServiceLookup = (memberId: string) => string | undefined;
type Explanation = { readonly sentence: string; readonly specificity: number; readonly memberId: string | null };
type OpenIncident = {
  explanation: Explanation;
  /** The affected partitions at the latest observation of the incident, and their committed offsets at that time. */
  readonly partitions: readonly string[];
  readonly offsets: readonly (number | null)[];
};

export class GroupIncidents {
  #open: OpenIncident | null = null;
  #last: GroupIncident | undefined;
  #lastRemoval: JournalEvent | undefined;

  /**
   * Returns the last incident, unless the status itself shows one. `events` are the group's, oldest first. `isDead` means
   * that its consumers have crashed and not returned, so that only a reset can move its offsets.
   */
  observe(
    group: GroupView,
    events: readonly JournalEvent[],
    wallMs: number,
    isDead = false,
    findService: ServiceLookup = () => undefined,
  ): GroupIncident | undefined {
    const current = explainIncident(group);
    const isOld = !group.status && group.judgment?.coverage === 'old';
    if (current !== null) {
      const known = this.#open?.explanation ?? current;
      const partitions = group.judgment?.subject?.partitions ?? [];
      const explanation = known.specificity > current.specificity ? known : current;
      this.#open = { explanation, partitions, offsets: listCommittedOffsets(group, partitions) };
    } else if (this.#open !== null && (isDead || isReset(group))) {
      this.#open = { ...this.#open, offsets: listCommittedOffsets(group, this.#open.partitions) };
    } else if (this.#open !== null && !isOld && hasProgressed(group, this.#open)) {
      this.#last = { sentence: describeOutcome(this.#open.explanation, group), endedWallMs: wallMs };
      this.#open = null;
    }
    this.#observeRemoval(group, findLastRemoval(events), findService);
    if (this.#open === null) return this.#last;
    if (current !== null || isOld) return undefined;
    return { sentence: describeOutcome(this.#open.explanation, group), endedWallMs: null };
  }

  #observeRemoval({ coordinator }: GroupView, removal: JournalEvent | undefined, findService: ServiceLookup): void {
    if (removal === this.#lastRemoval) return;
    this.#lastRemoval = removal;
    if (removal?.entry.kind !== 'group.memberRemoved') return;
    // A former coordinator that is cut off expires the sessions of the members that have moved to the new one.
    if (removal.source !== `broker-${coordinator}`) return;
    const sentence = describeTimeout(removal, findService(removal.entry.memberId));
    if (sentence === null) return;
    this.#last = { sentence, endedWallMs: removal.wallMs };
    const { knownCause } = specificities;
    if (this.#open?.explanation.memberId === removal.entry.memberId && this.#open.explanation.specificity < knownCause)
      this.#open.explanation = { sentence, specificity: knownCause, memberId: null };
  }
}

/** Returns null if the group's status shows no incident. */
function explainIncident(group: GroupView): Explanation | null {
  const { status, judgment } = group;
  if (judgment === undefined) return null;
  if (status !== 'stalled' && !(status === 'falling-behind' && interruptions.has(judgment.cause))) return null;
  const stall = judgment.cause === 'no-commit' && judgment.isHeldBack !== true ? 'stall' : 'knownCause';
  return {
    sentence: explainGroupStatus(group) ?? '',
    specificity: specificities[status === 'stalled' ? stall : 'interruption'],
    memberId: judgment.subject?.memberId ?? null,
  };
}

function listCommittedOffsets({ partitions }: GroupView, names: readonly string[]): (number | null)[] {
  return names.map(
    (name) => partitions.find((each) => partitionName(each.topic, each.partition) === name)?.committedOffset ?? null,
  );
}

/** An offset that moves while records wait and no consumer is known has been reset, which is no recovery. */
function isReset({ members, status, totalLag, judgment }: GroupView): boolean {
  const hasConsumer = members.length > 0 || ![null, 'stopped', 'rewound'].includes(status ?? null);
  return !hasConsumer && totalLag !== 0 && judgment?.coverage !== 'old';
}

/** A status can also change because the evidence for it is lost, so only progress ends an incident. */
function hasProgressed(group: GroupView, { partitions, offsets }: OpenIncident): boolean {
  if (group.status === 'caught-up' || group.status === 'catching-up' || group.totalLag === 0) return true;
  return listCommittedOffsets(group, partitions).some((offset, index) => offset !== offsets[index]);
}

function describeOutcome({ sentence, memberId }: Explanation, { members }: GroupView): string {
  const hasLeft = memberId !== null && !members.some((each) => each.memberId === memberId);
  return hasLeft ? `${sentence} That member is no longer in the group.` : sentence;
}

const findLastRemoval = (events: readonly JournalEvent[]): JournalEvent | undefined =>
  events.findLast(({ entry }) => entry.kind === 'group.memberRemoved');

function describeTimeout({ entry }: JournalEvent, service: string | undefined): string | null {
  if (entry.kind !== 'group.memberRemoved') return null;
  const member = `Member ${service ?? entry.memberId}`;
  if (entry.expiredSessionMs !== undefined)
    return `${member} was removed, because it sent no heartbeat for ${formatPeriod(entry.expiredSessionMs)}.`;
  if (!entry.reason.includes(pollTimeoutReason)) return null;
  return `${member} hung or was too slow: it left the group, because it had not polled within max.poll.interval.ms.`;
}

/** Adds to an observation that the client's last member was removed for missing heartbeats, and did not leave. */
export function addExpiredSession(judgment: GroupJudgment, events: readonly JournalEvent[]): GroupJudgment {
  const { observation } = judgment;
  if (observation === undefined) return judgment;
  const entry = findLastRemoval(events)?.entry;
  // The coordinator of a classic group derives a member's id from its client id.
  if (entry?.kind !== 'group.memberRemoved' || !entry.memberId.startsWith(`${observation.clientId}-`)) return judgment;
  const { expiredSessionMs } = entry;
  return expiredSessionMs === undefined ? judgment : { ...judgment, observation: { ...observation, expiredSessionMs } };
}
