// Judges a watch. It fails if a record was lost, the operator's command failed, or a pause or a stall was not allowed.
// Otherwise it passes only if every requested check has a result.

import type { ClientOutage, ClientTimelineEvent, DrillVerdict, ProducerVerdict } from '../../contract/drill-views.ts';
import type { ClientPause, Episode } from '../../contract/episode-views.ts';
import {
  type CommitStall,
  type WatchedCommand,
  type WatchFindings,
  type WatchPlan,
  type WatchResult,
} from '../../contract/watch-views.ts';
import { capitalize, formatDuration, formatList, plural } from '../../core/text/format.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';
import { checkExpectation } from '../../drills/verdict/expectations.ts';
import { attributeCosts } from '../../results/episodes/client-costs.ts';
import { formatBrokers } from '../../results/episodes/episode-words.ts';
import { clipPeriods, largestOf } from '../../results/episodes/periods.ts';
import { describeWatchOutcome, formatGroups, noCanaryReasons } from '../../results/words/watch-words.ts';
import type { CanaryCounts } from './canary-ledger.ts';
import type { Canary } from './canary.ts';
import type { ClusterHistory } from './cluster-history.ts';
import { canaryRequestTimeoutMs } from './pause-tracker.ts';
import type { WatchClock } from './watch-clock.ts';

type FindingsInput = {
  readonly history: ClusterHistory;
  readonly canary: Pick<Canary, 'partitions' | 'writes' | 'reads'> | null;
  readonly time: Pick<WatchClock, 'gaps'>;
  readonly endMs: number;
};

export type WatchVerdictInput = FindingsInput & {
  readonly plan: WatchPlan;
  readonly maxPauseMs: number | undefined;
  readonly failsOnStall: boolean;
  /** Why partitions of the canary could not be read back. */
  readonly unreadable: readonly string[];
  readonly hasRecovered: boolean;
  readonly isRecoveryExpected: boolean;
  readonly command: WatchedCommand | null;
  /** The lists that the user is not authorized to read in full. */
  readonly incomplete: readonly ('topics' | 'groups')[];
  readonly notes: readonly string[];
};

const client = 'canary';
const lostRecordsMax = 100;

/** Adds the canary's costs to the episodes. `isVerified` means that every acknowledged record has been checked. */
export function collectFindings({ history, canary, time, endMs }: FindingsInput, isVerified = false) {
  const logged = history.log.episodes;
  const observationGaps = time.gaps();
  const lost = (canary?.partitions ?? []).flatMap(({ partition, ledger }) =>
    ledger.listLost().map((record) => ({ ...record, partition })),
  );
  const affected = lost.map(({ partition, number, sentMs }) => ({ id: `${partition}:${number}`, atMs: sentMs }));
  const costsOf = (activity: 'writes' | 'reads') => {
    const pauses = canary?.[activity].list() ?? null;
    const evidence = { client, activity, pauses, lost: activity === 'writes' ? affected : null, repeated: null };
    return attributeCosts(
      logged.map(({ startMs, endMs: toMs }) => ({ fromMs: startMs, toMs })),
      evidence,
      endMs,
    );
  };
  const [writes, reads] = [costsOf('writes'), costsOf('reads')];
  const results = logged.map(({ episode, elections: _, controllerElections: __, ...summary }, index) => {
    // The changes during a gap are first seen when it ends, and their cost to the canary is unknown.
    const period = { fromMs: summary.startMs - 1, toMs: summary.endMs };
    const isBlind = clipPeriods(observationGaps, period).length > 0;
    const [write, read] = [writes[index], reads[index]].map(
      (cost) =>
        cost && {
          ...cost,
          pauseMs: isBlind && cost.pauseMs === 0 ? null : cost.pauseMs,
          lost: isVerified || (cost.lost?.count ?? 0) > 0 ? cost.lost : null,
        },
    );
    const pauses = { writePauseMs: write?.pauseMs ?? null, readPauseMs: read?.pauseMs ?? null };
    const clients = canary === null ? [] : [write, read].flatMap((cost) => cost ?? []);
    return { summary: { ...summary, ...pauses, lost: write?.lost ?? null }, episode: { ...episode, clients } };
  });
  const findings: WatchFindings = {
    episodes: results.map(({ summary }) => summary),
    stalls: history.groups.list(),
    rewinds: [...history.logs.rewinds],
    observationGaps,
  };
  return { findings, episodes: results.map(({ episode }): Episode => episode), lost };
}

export function buildWatchVerdict(input: WatchVerdictInput): DrillVerdict & { readonly watch: WatchResult } {
  const { canary, plan, maxPauseMs, command, endMs, hasRecovered } = input;
  const counts = canary === null ? null : sumCounts(canary.partitions.map(({ ledger }) => ledger.count()));
  const isVerified = counts?.unverified === 0 && input.unreadable.length === 0;
  const { findings, episodes, lost } = collectFindings(input, isVerified);
  const measures = measure(input, findings, counts, isVerified);
  const checks = [
    ...(canary === null ? [] : [checkExpectation('lost', 0, measures)]),
    checkExpectation('rewoundOffsets', 0, measures),
    ...(maxPauseMs === undefined ? [] : ['writesUnavailableMs', 'readsUnavailableMs']).map((name) =>
      checkExpectation(name, { atMost: maxPauseMs ?? 0 }, measures),
    ),
    ...(input.failsOnStall ? [checkExpectation('stalledGroups', 0, measures)] : []),
    ...(command === null ? [] : [checkExpectation('commandExitCode', 0, measures)]),
  ];
  // An unknown value is a doubt, and must not appear as a failed expectation. A command can fail without an exit code.
  const hasCommandFailed = command !== null && (command.signal ?? command.problem) !== null;
  const expectations = checks.filter(
    ({ measure: name, actual }) => actual !== null || (name === 'commandExitCode' && hasCommandFailed),
  );
  const doubts = listDoubts(input, findings, counts, measures);
  const outcome = expectations.some(({ passed }) => !passed) ? 'failed' : doubts.length > 0 ? 'undecided' : 'passed';
  const canaryTopic = plan.canary?.topic ?? null;
  const notes = listNotes(input);
  const watch: WatchResult = { ...findings, outcome, doubts, notes, hasRecovered, command, canaryTopic };
  const toOutages = (kind: 'writes' | 'reads', pauses: readonly ClientPause[] = []): ClientOutage[] =>
    pauses.map(({ partition, fromMs, toMs }) => ({ client, kind, partition, fromMs, toMs: toMs ?? endMs }));
  const judged = { measures, expectations };
  const headline = describeWatchOutcome(judged, watch).parts.map(({ text }) => text);
  return {
    ...judged,
    passed: outcome === 'passed',
    summary: headline.join(''),
    failure: outcome === 'undecided' ? `The watch could not judge. ${doubts.join(' ')}` : null,
    chart: 'writes',
    // A producer's verdict has no way to express unknown losses, so `measures` alone reports them then.
    producers: counts === null || !isVerified ? [] : [toProducerVerdict(counts, measures)],
    groups: [],
    episodes,
    elections: [],
    gaps: [...toOutages('writes', canary?.writes.list()), ...toOutages('reads', canary?.reads.list())].sort(
      (one, other) => one.fromMs - other.fromMs,
    ),
    lostRecords: lost.slice(0, lostRecordsMax).map(({ number, partition, offset, sentMs }) => {
      return { producer: client, number, topic: canaryTopic ?? '', partition, offset, acknowledgedAtMs: sentMs };
    }),
    violations: [],
    questions: [],
    watch,
  };
}

function measure(
  { history, canary, command, incomplete }: WatchVerdictInput,
  { stalls, observationGaps, episodes }: WatchFindings,
  counts: CanaryCounts | null,
  isVerified: boolean,
): DrillVerdict['measures'] {
  const logged = history.log.episodes;
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
  /** Without a complete read, a count above 0 is still a lower bound. */
  const found = (count = 0): number | null => (isVerified || count > 0 ? count : null);
  const areGroupsKnown =
    stalls.length > 0 || (!incomplete.includes('groups') && history.groups.listUndecided().length === 0);
  const recoveries = logged.filter(({ episode }) => episode.isrShrinks > 0).map(({ episode }) => episode.isrRecoveryMs);
  return {
    sent: counts?.sent ?? null,
    acknowledged: counts?.acknowledged ?? null,
    failed: counts?.failed ?? null,
    lost: found(counts?.lost),
    duplicated: found(counts?.duplicated),
    reordered: found(counts?.reordered),
    writesUnavailableMs: canary?.writes.longestMs ?? null,
    readsUnavailableMs: canary?.reads.longestMs ?? null,
    // Polls can prove a loss, but never its absence.
    rewoundOffsets: history.logs.rewoundOffsets > 0 ? history.logs.rewoundOffsets : null,
    stalledGroups: areGroupsKnown ? new Set(stalls.map(({ groupId }) => groupId)).size : null,
    longestStallMs: largestOf(stalls.map(({ fromMs, untilMs }) => untilMs - fromMs)),
    episodes: episodes.length,
    elections: sum(logged.map(({ elections }) => elections)),
    controllerElections: history.isQuorumKnown ? sum(logged.map((each) => each.controllerElections)) : null,
    isrShrinks: sum(logged.map(({ episode }) => episode.isrShrinks)),
    isrRecoveryMs: recoveries.includes(null) ? null : largestOf(recoveries.flatMap((each) => each ?? [])),
    offlineMs: largestOf(logged.flatMap(({ episode }) => episode.offlineMs ?? [])),
    uncleanElections: null,
    truncatedRecords: null,
    unobservedMs: sum(observationGaps.map(({ durationMs }) => durationMs)),
    resolutionMs: history.pollCount > 1 ? history.resolutionMs : null,
    commandExitCode: command?.code ?? null,
  };
}

function listDoubts(
  input: WatchVerdictInput,
  findings: WatchFindings,
  counts: CanaryCounts | null,
  measures: DrillVerdict['measures'],
): string[] {
  const { plan, maxPauseMs, command, unreadable, hasRecovered, isRecoveryExpected, canary } = input;
  const { observationGaps: gaps } = findings;
  const unobservedMs = gaps.reduce((sum, { durationMs }) => sum + durationMs, 0);
  const unverified = counts?.unverified ?? 0;
  const isPaused = [...(canary?.writes.list() ?? []), ...(canary?.reads.list() ?? [])].some((each) => !each.toMs);
  return [
    gaps.length > 0 && `The cluster was not observed for ${formatDuration(unobservedMs)}.`,
    plan.noCanaryReason === 'denied' && 'The canary was not allowed to run, so losses and pauses are unknown.',
    canary === null && maxPauseMs !== undefined && 'The limit on pauses cannot be checked without a canary.',
    ...unreadable.slice(0, 3).map((reason) => `${reason}.`),
    unverified > 0 && `${plural(unverified, 'acknowledged record')} could not be checked.`,
    isPaused && maxPauseMs !== undefined && 'A pause had not ended.',
    command !== null && (command.code ?? command.signal ?? command.problem) === null && 'The command had not ended.',
    input.failsOnStall && measures['stalledGroups'] === null && 'It is unknown whether a group stalled.',
    isRecoveryExpected && !hasRecovered && describeMissingRecovery(input.history, isPaused),
  ].filter((doubt) => doubt !== false);
}

function describeMissingRecovery(history: ClusterHistory, isPaused: boolean): string {
  const down = history.listStillDown();
  if (down.length > 0) return `${capitalize(formatBrokers(down))} ${down.length === 1 ? 'was' : 'were'} still down.`;
  const episode = history.log.episodes.find(({ endMs }) => endMs === null)?.episode;
  if (episode?.outages.some(({ toMs }) => toMs === null)) return 'Some partitions were still offline.';
  if (episode?.isrRecoveryMs === null) return 'Some replicas were still out of sync.';
  return isPaused ? 'The canary still could not write or read.' : 'No poll confirmed the recovery.';
}

function listNotes({ history, canary, plan, incomplete, notes }: WatchVerdictInput): string[] {
  const { initiallyDown, deniedData, resolutionMs, pollCount, log, logs, groups } = history;
  const waiting = groups.listUndecided();
  return [
    plan.canary === null
      ? `${noCanaryReasons[plan.noCanaryReason]} Pauses and lost records were not measured.`
      : `The canary wrote to ${plural(plan.canary.partitions.length, 'partition')} every ${formatDuration(plan.canary.intervalMs)} with acks=all. Episodes list its pauses from ${formatDuration(stallMsMin)}.`,
    Math.max(canary?.writes.longestMs ?? 0, canary?.reads.longestMs ?? 0) >= canaryRequestTimeoutMs &&
      `The canary waits up to ${formatDuration(canaryRequestTimeoutMs)} for a broker that hangs, even if another has taken over. Your clients wait for their own request timeout.`,
    pollCount > 1 &&
      `Polls were up to ${formatDuration(resolutionMs)} apart. The times of brokers and groups have that resolution, and shorter changes can be missed.`,
    'Unclean elections and truncated records are unknown. A client sees only whether a new leader lacks offsets that a poll had seen committed.',
    logs.uncheckedCount > 0 && `That could not be checked after ${plural(logs.uncheckedCount, 'leader change')}.`,
    waiting.length > 0 &&
      `The watch ended too early to tell whether ${formatGroups(waiting)} had stalled or ${waiting.length === 1 ? 'commits' : 'commit'} rarely.`,
    initiallyDown.length > 0 && `${capitalize(formatBrokers(initiallyDown))} had been down before the watch began.`,
    incomplete.length > 0 && `Some ${formatList(incomplete)} could not be read and were not watched.`,
    deniedData.size > 0 && `This user may not read ${formatList([...deniedData])}.`,
    log.abridged > 0 && `${plural(log.abridged, 'episode')} had to be dropped or cut short to bound the memory.`,
    ...notes,
  ].filter((note) => note !== false);
}

function sumCounts(all: readonly CanaryCounts[]): CanaryCounts {
  const sum = (name: keyof CanaryCounts): number => all.reduce((total, counts) => total + counts[name], 0);
  return {
    sent: sum('sent'),
    acknowledged: sum('acknowledged'),
    failed: sum('failed'),
    failedButWritten: sum('failedButWritten'),
    lost: sum('lost'),
    duplicated: sum('duplicated'),
    reordered: sum('reordered'),
    unverified: sum('unverified'),
  };
}

function toProducerVerdict(
  { unverified: _, ...counts }: CanaryCounts,
  measures: DrillVerdict['measures'],
): ProducerVerdict {
  return {
    producer: client,
    preset: 'kafka-defaults',
    acks: 'all',
    ...counts,
    latencyP50Ms: null,
    latencyP99Ms: null,
    latencyMaxMs: null,
    unavailableMs: measures['writesUnavailableMs'] ?? 0,
    isSlow: false,
  };
}

/** Returns the stalls as events for the timeline. */
export function listStallMarks(stalls: readonly CommitStall[]): readonly ClientTimelineEvent[] {
  return stalls.flatMap(({ groupId, fromMs, untilMs, hasResumed }) => {
    const mark = (atMs: number, kind: ClientTimelineEvent['kind'], text: string): ClientTimelineEvent => {
      return { atMs, untilMs: atMs, count: 1, client: groupId, kind, text };
    };
    const start = mark(fromMs, 'failed', 'stopped committing');
    return hasResumed ? [start, mark(untilMs, 'recovered', 'resumed committing')] : [start];
  });
}
