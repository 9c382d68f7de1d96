// Holds each sentence about the mechanism of a pause to the simulation's state during that pause.

import { hasWorkingLeader, momentMs, type CheckedRun, type Moment } from '../casual-run.ts';
import { tightQuota } from '../generate-casual-drill.ts';
import { duration, parseDuration, type Words } from './sentence-words.ts';

export type PauseTruth = {
  readonly checked: CheckedRun;
  readonly client: string;
  /** The period of the pause, on the world's clock. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The moments of the pause, `momentMs` apart. */
  readonly moments: readonly Moment[];
  /** The moments just before the pause and just after it. */
  readonly before: Moment;
  readonly after: Moment;
  /** The moment at which the pause ended. Its leader may have been elected just before, and be replaced just after. */
  readonly end: Moment;
  /** The brokers that led the partition at some time before the pause ended. */
  readonly leaderIds: ReadonlySet<number>;
  readonly voterIds: readonly number[] | 'dedicated';
};

export type MechanismRule = {
  readonly pattern: RegExp;
  readonly isTrue: (truth: PauseTruth, words: Words, sentence: string) => boolean;
};

/** Returns the number of moments in which a mechanism was at work. */
type Mechanism = (truth: PauseTruth) => number;

const count = ({ moments }: PauseTruth, holds: (moment: Moment) => boolean): number => moments.filter(holds).length;

const lacksReplicas: Mechanism = (truth) =>
  count(truth, (each) => each.leader >= 0 && each.inSyncReplicas.length < each.minInSyncReplicas);

const awaitsFollower: Mechanism = (truth) =>
  count(truth, ({ leader, inSyncReplicas, impaired, backingOff, minInSyncReplicas }) => {
    // A leader that is cut off misses the fetches of all its followers.
    const isBehind = (id: number): boolean =>
      id !== leader && (impaired.has(id) || impaired.has(leader) || backingOff.has(id));
    return inSyncReplicas.length >= minInSyncReplicas && inSyncReplicas.some(isBehind);
  });

const lacksQuorum: Mechanism = (truth) =>
  truth.voterIds === 'dedicated' ? 0 : count(truth, ({ impaired }) => impaired.size >= 2);

/** The state can last longer than the stated time, because the client may have been waiting for another broker. */
const coversDuration = (momentCount: number, text: string): boolean =>
  momentCount * momentMs >= parseDuration(text) * 0.8 - 2 * momentMs;

/** Such a mechanism explains a whole pause, unless the sentence gives its duration. */
const lasting = (pattern: RegExp, mechanism: Mechanism): MechanismRule => ({
  pattern,
  isTrue: (truth, _words, sentence) => {
    const stated = new RegExp(`[Ff]or ${duration} of that time`).exec(sentence)?.groups?.['duration'];
    return stated === undefined
      ? mechanism(truth) >= truth.moments.length / 2
      : coversDuration(mechanism(truth), stated);
  },
});

const listStates = ({ before, moments, end, after }: PauseTruth): readonly Moment[] => [before, ...moments, end, after];

/** Whether a broker ended a time without a working leader, either as a new leader or as the one that had failed. */
function endedOutage(truth: PauseTruth, id: number, isNew: boolean): boolean {
  const states = listStates(truth);
  return states.some((state, index) => {
    if (hasWorkingLeader(state)) return false;
    const failedId = states.slice(0, index + 1).findLast(({ leader }) => leader >= 0)?.leader;
    const leadsLater = states.slice(index + 1).some(({ leader }) => leader === id);
    return leadsLater && (failedId === undefined || isNew === (failedId !== id));
  });
}

/** The first rule that matches a sentence checks it. */
export const mechanismRules = {
  'follower, then too few replicas': lasting(/waited until a follower left the ISR, and then had fewer/, (truth) =>
    awaitsFollower(truth) > 0 && lacksReplicas(truth) > 0 ? awaitsFollower(truth) + lacksReplicas(truth) : 0,
  ),
  'too few replicas': lasting(/fewer in-sync replicas than min\.insync\.replicas/, lacksReplicas),
  follower: lasting(/the leader of \S+ waited until a follower left the ISR|a follower was behind/, awaitsFollower),
  'no quorum': lasting(/quorum had no majority/, lacksQuorum),
  'all replicas down': lasting(/ll replicas of \S+ were down/, (truth) =>
    count(truth, ({ impaired, replicas }) => replicas.every((id) => impaired.has(id))),
  ),
  'no in-sync replica': lasting(/no in-sync replica was available/, (truth) =>
    count(truth, (each) => each.leader < 0 || each.inSyncReplicas.every((id) => each.impaired.has(id))),
  ),
  throttled: lasting(/throttled it, because it exceeded its quota/, ({ checked, client, fromMs, moments }) => {
    const { controls, run } = checked;
    const quotaAt = (atMs: number) =>
      controls.faults.findLast(({ verb, startMs }) => verb === 'quota' && run.originMs + startMs <= atMs);
    const isLimited = (index: number): boolean =>
      quotaAt(fromMs + index * momentMs)?.text.includes(`of: ${client}, bytesPerSecond: ${tightQuota} `) === true;
    return moments.filter((_, index) => isLimited(index)).length;
  }),
  'new partition': {
    pattern: /had not yet taken on the new partition \S+-(?<partition>\d+)\.$/,
    isTrue: ({ checked: { plan, offsets }, client, fromMs }, { partition }) =>
      Number(partition) >= (plan.topics[0]?.partitions ?? 0) &&
      !offsets.some(
        (each) =>
          each.group === client &&
          each.kind === 'received' &&
          each.partition === Number(partition) &&
          each.atMs < fromMs,
      ),
  },
  'no working leader': {
    pattern: /had no working leader(?: until broker (?<broker>\d+) (?<verb>took over|returned))?\.$/,
    isTrue: (truth, { broker, verb }) =>
      broker === undefined
        ? !listStates(truth).every(hasWorkingLeader)
        : endedOutage(truth, Number(broker), verb === 'took over'),
  },
  'leadership moved': {
    pattern: /leadership of \S+ moved to broker (?<broker>\d+)\.$/,
    isTrue: (truth, { broker }) => {
      const leaders = listStates(truth).flatMap(({ leader }) => (leader < 0 ? [] : leader === Number(broker)));
      return leaders.some((isNamed, index) => isNamed && leaders[index - 1] === false);
    },
  },
  'old leader': {
    pattern: new RegExp(
      String.raw`kept (?:waiting for|fetching from) the old leader, broker (?<broker>\d+)(?:, for (?:another )?${duration})?\.$`,
    ),
    isTrue: (truth, { broker, duration: stated }) => {
      const replaced = count(truth, ({ leader }) => leader >= 0 && leader !== Number(broker));
      const isLongEnough =
        stated === undefined ? replaced >= truth.moments.length * 0.4 : coversDuration(replaced, stated);
      return truth.leaderIds.has(Number(broker)) && isLongEnough;
    },
  },
  'producer’s timeout': {
    pattern: new RegExp(
      String.raw`producer waited for broker (?<broker>\d+) until its request\.timeout\.ms of ${duration} expired\.$`,
    ),
    isTrue: ({ checked: { plan, writes }, client, fromMs, toMs }, { broker, duration: stated }) => {
      const timeoutMs = plan.producers.find(({ name }) => name === client)?.settings.requestTimeoutMs ?? NaN;
      const own = writes.filter(
        (each) => each.client === client && each.brokerId === Number(broker) && !each.isAcknowledged,
      );
      const hasExpired = own.some(
        ({ sentMs, endMs }) => endMs - sentMs >= timeoutMs - 1 && sentMs <= toMs && endMs >= fromMs,
      );
      return parseDuration(stated) === timeoutMs && hasExpired;
    },
  },
  'consumer’s timeout': {
    pattern: new RegExp(
      String.raw`waited for a silent broker until its request\.timeout\.ms of ${duration} expired\.$`,
    ),
    isTrue: (truth, { duration: stated }) =>
      parseDuration(stated) ===
        truth.checked.plan.groups.find(({ name }) => name === truth.client)?.settings.requestTimeoutMs &&
      listStates(truth).some(({ impaired }) => impaired.size > 0),
  },
} satisfies Record<string, MechanismRule>;
