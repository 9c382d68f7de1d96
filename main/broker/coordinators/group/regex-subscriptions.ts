// Regex subscriptions (KIP-848). The coordinator resolves them asynchronously, outside the heartbeat that introduces
// them. All of a group's regexes are resolved together, so that they cause a single rebalance. A later heartbeat
// triggers another resolution if topics were created or the refresh interval has passed.

import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { areNamesEqual } from './consumer-group-member.ts';
import { resolvedRegexRecord, resolvedRegexTombstone, type ResolvedRegex } from './consumer-group-records.ts';
import type { ConsumerMembership } from './consumer-membership.ts';
import type { ConsumerMemberUpdate } from './consumer-member-update.ts';
import type { ClientIdentity, GroupContext } from './group-context.ts';
import { type GroupCoordinatorResult, noOpResult } from './group-records.ts';
import { membersAfterChanges, type TopicMetadataHasher, computeGroupSubscription } from './group-subscription.ts';
import { compileTopicRegex, InvalidRegex, type TopicRegex } from '../../../wire/protocol/topic-regex.ts';

/**
 * The effect of a request on the member's regex:
 * - `none`: the regex is unchanged.
 * - `changed`: the member has a new regex, which has not been matched against the topics yet.
 * - `resolved`: the member removed its regex, or switched to one whose matching topics are already known.
 */
export type RegexSubscriptionChange = 'none' | 'changed' | 'resolved';

/** The minimum time before a group's regex subscriptions are matched against the topics again, as in Kafka. */
const refreshMinIntervalMs = 10_000;
/** Regex matching yields to the event loop after running for this long. */
const timeSliceMs = 20;

/** The progress of matching all of a group's regexes against all topic names. */
type MatchProgress = {
  readonly groupId: string;
  readonly mayDescribe: ClientIdentity['mayDescribe'];
  readonly expressions: readonly {
    readonly regex: string;
    readonly expression: TopicRegex;
    readonly topics: string[];
  }[];
  readonly names: readonly string[];
  /** The offset of the metadata image that `names` came from. A topic created after it triggers another resolution. */
  readonly version: number;
  at: number;
};

export class RegexSubscriptions {
  readonly #context: GroupContext;
  readonly #membership: ConsumerMembership;
  readonly #hashes: TopicMetadataHasher;
  /**
   * The metadata offset at which a topic was last created or this `__consumer_offsets` partition was loaded, whichever
   * is later. Regexes that were resolved at an earlier offset are stale.
   */
  #newTopicsVersion = 0;

  constructor(context: GroupContext, membership: ConsumerMembership, hashes: TopicMetadataHasher) {
    this.#context = context;
    this.#membership = membership;
    this.#hashes = hashes;
  }

  onNewTopics(version: number): void {
    this.#newTopicsVersion = version;
  }

  /**
   * Handles a change of the member's regex subscription. If the group's regexes are due to be resolved again, schedules
   * that too. Only topics that `mayDescribe` allows can match. A null `mayDescribe` allows all topics. Throws
   * INVALID_REGULAR_EXPRESSION for an invalid regex.
   */
  update(progress: ConsumerMemberUpdate, mayDescribe: ClientIdentity['mayDescribe']): RegexSubscriptionChange {
    const { group, before, after, records } = progress;
    const oldRegex = before.subscribedTopicRegex;
    const newRegex = after.subscribedTopicRegex;
    const subscribers = (regex: string): number => countSubscribers(group, regex);
    let change: RegexSubscriptionChange = 'none';
    let isUnknown = false;
    if (oldRegex !== newRegex) {
      change = 'changed';
      if (oldRegex !== '' && subscribers(oldRegex) === 1) records.push(resolvedRegexTombstone(group.groupId, oldRegex));
      if (newRegex === '') change = 'resolved';
      else if (subscribers(newRegex) === 0) {
        compile(newRegex);
        isUnknown = true;
      } else if (group.regexes.has(newRegex)) change = 'resolved';
    }
    this.#refreshIfDue(progress, isUnknown, mayDescribe);
    return change;
  }

  #refreshIfDue(
    { group, before, after }: ConsumerMemberUpdate,
    isUnknown: boolean,
    mayDescribe: ClientIdentity['mayDescribe'],
  ): void {
    const { clock, config, timers } = this.#context;
    const members = membersAfterChanges(group, [{ before, after }]);
    const wanted = new Set(members.map(({ subscribedTopicRegex }) => subscribedTopicRegex));
    wanted.delete('');
    const timerKey = `regex\0${group.groupId}`;
    if (wanted.size === 0 || timers.has(timerKey)) return;
    const [known] = group.regexes.values();
    const nowMs = clock.wallMs();
    const lastMs = known?.timestampMs ?? Number.NEGATIVE_INFINITY;
    if (nowMs <= lastMs + refreshMinIntervalMs) return;
    const isDue =
      isUnknown ||
      wanted.size !== group.regexes.size ||
      (known?.version ?? -1) < this.#newTopicsVersion ||
      nowMs > lastMs + config.groupConsumerRegexRefreshIntervalMs;
    if (!isDue) return;
    timers.schedule(timerKey, 0, () => this.#begin(group.groupId, mayDescribe));
  }

  #begin(groupId: string, mayDescribe: ClientIdentity['mayDescribe']): void {
    const group = this.#context.groups.consumer(groupId);
    if (group === null) return;
    const expressions = subscribedRegexes(group).map((regex) => ({ regex, expression: compile(regex), topics: [] }));
    const { topics, provenance } = this.#context.image();
    const version = Math.max(0, provenance.lastContainedOffset);
    this.#continueMatching({ groupId, mayDescribe, expressions, names: [...topics.byName.keys()], version, at: 0 });
  }

  /**
   * Continues matching the regexes against the topic names. The work is split into time slices, so that many topics and
   * regexes do not block other requests.
   */
  #continueMatching(matching: MatchProgress): void {
    const { clock, timers } = this.#context;
    const { groupId, mayDescribe, expressions, names } = matching;
    const endMs = clock.monotonicMs() + timeSliceMs;
    for (; matching.at < names.length && clock.monotonicMs() <= endMs; matching.at++) {
      const name = names[matching.at] ?? '';
      for (const { expression, topics } of expressions) if (expression.matches(name)) topics.push(name);
    }
    const group = this.#context.groups.consumer(groupId);
    const isKnown = (regex: string): boolean => expressions.some((each) => each.regex === regex);
    const timerKey = `regex\0${groupId}`;
    if (matching.at < names.length) timers.schedule(timerKey, 0, () => this.#continueMatching(matching));
    else if (group === null || subscribedRegexes(group).every(isKnown))
      this.#context.run(() => this.#resolveAll(matching));
    // A member subscribed to an additional regex while the matching was in progress, so restart the matching with all
    // current regexes.
    else timers.schedule(timerKey, 0, () => this.#begin(groupId, mayDescribe));
  }

  /**
   * Builds the records that store each regex's matching topics, and bumps the group epoch if those topics changed. As
   * in Kafka, topic permissions are checked only for the member whose request triggered the resolution.
   */
  #resolveAll({ groupId, mayDescribe, expressions, version }: MatchProgress): GroupCoordinatorResult<null> {
    const group = this.#context.groups.consumer(groupId);
    if (group === null) return noOpResult;
    const image = this.#context.image();
    const timestampMs = this.#context.clock.wallMs();
    const records: GroupCoordinatorRecord[] = [];
    const resolved = new Map<string, ResolvedRegex>();
    let hasChanged = false;
    for (const { regex, topics: matched } of expressions) {
      // Skip a regex whose last subscriber left while the matching was in progress.
      if (countSubscribers(group, regex) === 0) continue;
      const topics = matched
        .filter((name) => image.topics.byName.has(name) && (mayDescribe === null || mayDescribe(name)))
        .sort();
      if (!areNamesEqual(group.regexes.get(regex)?.topics ?? [], topics)) hasChanged = true;
      const entry = { topics, version, timestampMs };
      resolved.set(regex, entry);
      records.push(resolvedRegexRecord(groupId, regex, entry));
    }
    const { topicNames } = computeGroupSubscription([...group.members.values()], resolved);
    const hash = this.#hashes.of(topicNames, image);
    if (hasChanged || hash !== group.metadataHash) {
      records.push(this.#membership.bumpEpochRecord(group, hash, 'the topics that match a subscribed regex changed'));
    }
    return { records, response: null };
  }
}

function subscribedRegexes(group: ConsumerGroup): string[] {
  const wanted = new Set([...group.members.values()].map(({ subscribedTopicRegex }) => subscribedTopicRegex));
  wanted.delete('');
  return [...wanted];
}

function countSubscribers(group: ConsumerGroup, regex: string): number {
  let count = 0;
  for (const { subscribedTopicRegex } of group.members.values()) if (subscribedTopicRegex === regex) count++;
  return count;
}

function compile(regex: string): TopicRegex {
  try {
    return compileTopicRegex(regex);
  } catch (error) {
    if (!(error instanceof InvalidRegex)) throw error;
    throw new CoordinatorError(
      ErrorCode.INVALID_REGULAR_EXPRESSION,
      `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${error.message}.`,
    );
  }
}
