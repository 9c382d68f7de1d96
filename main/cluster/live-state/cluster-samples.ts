// Keeps a short history of broker and group metrics. The caller adds samples periodically and passes the time. The
// numbers of groups, partitions and samples are bounded.

import type { ClusterView, GroupStatusCause, GroupView } from '../../contract/views.ts';
import {
  maxRetainedMetricsSamples,
  type BrokerSample,
  type ClusterMetricsSample,
  type GroupMetricsSample,
} from '../../contract/sample-views.ts';
import { getGroupPosition } from '../../contract/lag-views.ts';
import { SteppedCounterRateEstimator } from './step-rate.ts';

const groupsMax = 500;
/** The number of recently viewed consumer groups whose metrics are always recorded. They count towards `groupsMax`. */
const openedGroupsMax = 20;
const partitionsMax = 500;
/**
 * A group without members must commit this many times before its commits count as consumption. An offset reset commits
 * once, whereas a consumer that assigns its own partitions keeps committing.
 */
const commitsWithoutMembers = 3;
/** With these causes, no commit is overdue, so a time without commits does not show that the members read nothing. */
const causesBetweenCommits: ReadonlySet<GroupStatusCause | undefined> = new Set([
  'keeping-up',
  'caught-up-where-visible',
  'shrinking',
  'growing',
  'unobserved',
  'fetching',
  'started-at-end',
] as const);

/**
 * A sample whose partition lags are packed, with NaN for an unknown lag. Consecutive samples share their list of names.
 * As objects, the lags of 10,000 partitions would fill hundreds of megabytes.
 */
type StoredGroupSample = Omit<GroupMetricsSample, 'partitionLags'> & {
  readonly wallMs: number;
  readonly names: readonly string[];
  readonly lags: readonly number[];
};

type GroupState = {
  readonly samples: StoredGroupSample[];
  readonly rates: GroupRateTracker;
  /** Set while further samples of the same view would be equal. They are added to `samples` only when needed. */
  steady: { readonly view: GroupView; readonly sample: GroupMetricsSample } | null;
  /** The number of the last round that `samples` includes. */
  storedRound: number;
};

export class ClusterSampler {
  readonly #brokers = new Map<number, (BrokerSample & { wallMs: number })[]>();
  readonly #groups = new Map<string, GroupState>();
  #openedGroups: readonly string[] = [];
  /** The number of calls of `add`, and the times of the latest ones. */
  #round = 0;
  readonly #roundsWallMs: number[] = [];

  get openedGroups(): readonly string[] {
    return this.#openedGroups;
  }

  brokerHistory(brokerId: number): readonly (BrokerSample & { readonly wallMs: number })[] {
    return this.#brokers.get(brokerId) ?? [];
  }

  groupHistory(groupId: string): readonly (GroupMetricsSample & { readonly wallMs: number })[] {
    this.#openedGroups = [...this.#openedGroups.filter((id) => id !== groupId), groupId].slice(-openedGroupsMax);
    const state = this.#groups.get(groupId);
    if (state === undefined) return [];
    this.#repeatSteadySample(state);
    return state.samples.map(unpackSample);
  }

  add(view: Pick<ClusterView, 'brokers' | 'groups'>, wallMs: number, monotonicMs: number): ClusterMetricsSample {
    const brokers: Record<string, BrokerSample> = {};
    for (const broker of view.brokers) {
      const { bytesInPerSecond, bytesOutPerSecond, messagesInPerSecond, cpuShare, residentBytes } = broker;
      // An unreachable external broker is sampled with null (unknown) metrics. Any other broker that is not running is
      // sampled with zeros.
      const hasMetrics = broker.process === 'running' || broker.process === 'unreachable';
      const sample = hasMetrics
        ? { bytesInPerSecond, bytesOutPerSecond, messagesInPerSecond, cpuShare, residentBytes }
        : zeroSample;
      brokers[broker.id] = sample;
      const history = this.#brokers.get(broker.id) ?? [];
      appendSample(history, { ...sample, wallMs });
      this.#brokers.set(broker.id, history);
    }
    return { wallMs, brokers, groups: this.#addGroups(view.groups, wallMs, monotonicMs) };
  }

  #addGroups(views: readonly GroupView[], wallMs: number, monotonicMs: number): Record<string, GroupMetricsSample> {
    const groups: Record<string, GroupMetricsSample> = {};
    const sampled = this.#chooseGroups(views);
    for (const view of sampled) groups[view.groupId] = this.#sampleGroup(view, wallMs, monotonicMs);
    if (this.#groups.size > sampled.length)
      for (const groupId of this.#groups.keys()) if (!Object.hasOwn(groups, groupId)) this.#groups.delete(groupId);
    this.#round += 1;
    appendSample(this.#roundsWallMs, wallMs);
    return groups;
  }

  /** Prefers the opened groups, then those with members, and then the first of the others. */
  #chooseGroups(views: readonly GroupView[]): readonly GroupView[] {
    if (views.length <= groupsMax) return views;
    const openedIds = new Set(this.#openedGroups);
    const opened = openedIds.size === 0 ? [] : views.filter(({ groupId }) => openedIds.has(groupId));
    const joined = views.filter(({ members }) => members.length > 0);
    return [...new Set([...opened, ...joined, ...views.slice(0, groupsMax)])].slice(0, groupsMax);
  }

  #sampleGroup(view: GroupView, wallMs: number, monotonicMs: number): GroupMetricsSample {
    const known = this.#groups.get(view.groupId);
    if (known?.steady?.view === view) return known.steady.sample;
    const state = known ?? { samples: [], rates: new GroupRateTracker(), steady: null, storedRound: this.#round };
    this.#groups.set(view.groupId, state);
    this.#repeatSteadySample(state);
    const sample = groupSample(view, state.rates, monotonicMs);
    appendSample(state.samples, packSample(sample, wallMs, state.samples.at(-1)?.names ?? []));
    state.storedRound += 1;
    const isStill = view.partitions.length === 0 || (sample.consumedPerSecond === 0 && sample.producedPerSecond === 0);
    state.steady = view.members.length === 0 && isStill ? { view, sample } : null;
    return sample;
  }

  #repeatSteadySample(state: GroupState): void {
    const [last, skipped] = [state.samples.at(-1), this.#round - state.storedRound];
    if (last === undefined || skipped === 0) return;
    for (const wallMs of this.#roundsWallMs.slice(-skipped)) appendSample(state.samples, { ...last, wallMs });
    state.storedRound = this.#round;
  }
}

const zeroSample: BrokerSample = {
  bytesInPerSecond: 0,
  bytesOutPerSecond: 0,
  messagesInPerSecond: 0,
  cpuShare: 0,
  residentBytes: 0,
};

function appendSample<T>(samples: T[], sample: T): void {
  samples.push(sample);
  if (samples.length > maxRetainedMetricsSamples) samples.shift();
}

function packSample(
  { partitionLags, ...totals }: GroupMetricsSample,
  wallMs: number,
  earlierNames: readonly string[],
): StoredGroupSample {
  const names = Object.keys(partitionLags);
  const isSame = names.length === earlierNames.length && names.every((name, index) => name === earlierNames[index]);
  const lags = names.map((name) => partitionLags[name] ?? NaN);
  return { ...totals, wallMs, names: isSame ? earlierNames : names, lags };
}

function unpackSample({ names, lags, ...totals }: StoredGroupSample): GroupMetricsSample & { readonly wallMs: number } {
  const entries = lags.map((lag, index) => [names[index] ?? '', Number.isNaN(lag) ? null : lag] as const);
  return { ...totals, partitionLags: Object.fromEntries(entries) };
}

function groupSample(view: GroupView, rates: GroupRateTracker, monotonicMs: number): GroupMetricsSample {
  const partitionLags: Record<string, number | null> = {};
  for (const each of view.partitions.slice(0, partitionsMax)) {
    partitionLags[`${each.topic}-${each.partition}`] = each.lag;
  }
  return { lag: view.totalLag, ...rates.add(view, monotonicMs), partitionLags };
}

/**
 * Computes a group's consumption rate, the produce rate of its partitions, and its time to drain (the time until its
 * lag reaches zero).
 */
class GroupRateTracker {
  readonly #commitRate = new SteppedCounterRateEstimator();
  readonly #produceRate = new SteppedCounterRateEstimator();
  /**
   * The rate estimates restart when this key changes. It combines the number of partitions whose offsets were summed,
   * whether the group had members, and the log starts that its positions have not passed. Example: `12 true 0`.
   */
  #sumKey = '';
  /** The lag right after the last commit. Between commits, lag grows even for a group that keeps up. */
  #lagAtCommit: number | null = null;

  add(
    { partitions, members, totalLag, status, judgment }: GroupView,
    nowMs: number,
  ): Pick<GroupMetricsSample, RateField> {
    let [committed, ends, counted, deleted] = [0, 0, 0, 0];
    for (const each of partitions) {
      const position = getGroupPosition(each);
      if (position === null || each.logEndOffset === null) continue;
      counted += 1;
      committed += position;
      ends += each.logEndOffset;
      // Start clean and retention move a position to the log start, although the group has read nothing.
      if (position <= (each.logStartOffset ?? -1)) deleted += each.logStartOffset ?? 0;
    }
    // Discard the earlier samples when the number of partitions changes, because the sum of the group's offsets can
    // then jump and distort the consumption rate. Also discard them when the group gains its first member or loses its
    // last, because an empty group's offsets can be reset.
    const hasMembers = members.length > 0;
    const sumKey = `${counted} ${hasMembers} ${deleted}`;
    if (sumKey !== this.#sumKey) {
      this.#commitRate.restart();
      this.#produceRate.restart();
      this.#lagAtCommit = null;
    }
    this.#sumKey = sumKey;
    if (counted === 0) return { consumedPerSecond: null, producedPerSecond: null, timeToDrainMs: null };
    const expectsCommit = hasMembers && ends > committed && causesBetweenCommits.has(judgment?.cause);
    if (this.#commitRate.add(nowMs, committed, expectsCommit)) this.#lagAtCommit = totalLag;
    this.#produceRate.add(nowMs, ends);
    const committedPerSecond = this.#commitRate.perSecond(nowMs, hasMembers ? 0 : commitsWithoutMembers);
    const consumedPerSecond = expectsCommit && committedPerSecond === 0 ? null : committedPerSecond;
    const producedPerSecond = this.#produceRate.perSecond(nowMs);
    return {
      consumedPerSecond,
      producedPerSecond,
      timeToDrainMs: this.#timeToDrain(totalLag, consumedPerSecond, producedPerSecond, status),
    };
  }

  #timeToDrain(
    lag: number | null,
    consumed: number | null,
    produced: number | null,
    status: GroupView['status'],
  ): number | null {
    if (lag === null) return null;
    if (lag === 0 || status === 'caught-up') return 0;
    // The rates are sums, in which a busy partition can hide one whose lag never drains.
    if (status === 'falling-behind' || status === 'stalled') return null;
    if (consumed === null || produced === null) return null;
    // Some lag is normal, because records arrive between a commit and the next sample. Use the smaller of the current
    // lag and the lag right after the last commit. A consuming group counts as caught up if that lag is at most one
    // second of consumption plus one second of production.
    const left = Math.min(lag, this.#lagAtCommit ?? lag);
    if (status !== 'catching-up' && consumed > 0 && left <= consumed + produced) return 0;
    const gainPerSecond = consumed - produced;
    return gainPerSecond <= 0 ? null : (left * 1000) / gainPerSecond;
  }
}

type RateField = 'consumedPerSecond' | 'producedPerSecond' | 'timeToDrainMs';
