// Describes a watch in sentences. The terminal, the report and the page all use these, so that they agree.

import type { OutageTableRow } from '../../contract/outage-views.ts';
import type { DrillVerdict } from '../../contract/drill-views.ts';
import {
  type CommitStall,
  type LogRewind,
  type NoCanaryReason,
  type ObservationGap,
  type WatchedCommand,
  type WatchEpisode,
  type WatchFindings,
  type WatchPlan,
  type WatchResult,
} from '../../contract/watch-views.ts';
import {
  capitalize,
  formatCount,
  formatDuration,
  formatList,
  plural,
  unknownValueText,
} from '../../core/text/format.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';
import { describeOutageSideEffects, describeOutageTarget } from '../../cluster/common/check-words.ts';
import { formatBrokers } from '../episodes/episode-words.ts';
import type { StatusColor } from '../timeline/lane-types.ts';
import { formatMeasureValue } from './measure-words.ts';
import type { SummaryStatistic } from './verdict-figures.ts';
import { isDurationKey, isKeyOf } from '../../contract/measures.ts';

type Sentence = { readonly text: string; readonly tone: StatusColor };

export const noCanaryReasons: Readonly<Record<NoCanaryReason, string>> = {
  declined: 'The watch only reads.',
  readOnly: 'The connection is read-only, so the watch only reads.',
  denied: 'This user may not create the canary’s topic, so the watch only reads.',
};

export const watchOutcomeLabels = { passed: 'Passed', failed: 'Failed', undecided: 'Undecided' } as const;

/** Lists everything that a watch will change, for the user to confirm. */
export function describeWatchPlan({ canary, noCanaryReason }: WatchPlan): readonly string[] {
  if (canary === null) return [noCanaryReasons[noCanaryReason]];
  const { topic, replicas, partitions, intervalMs, leftovers } = canary;
  const rate = plural(Math.round((partitions.length * 1000) / intervalMs), 'numbered record');
  if (replicas === null) {
    const listed = `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatList(partitions)}`;
    return [
      `Writes ${rate} per second to ${listed} of ${topic}. Keys and values look like “highwater-watch-…#17;”.`,
      'The records stay in the topic, and its consumers will receive them.',
    ];
  }
  return [
    ...leftovers.map((name) => `Deletes the topic ${name}, which an earlier watch left behind.`),
    `Creates the topic ${topic} with ${plural(partitions.length, 'partition')} of ${plural(replicas[0]?.length ?? 0, 'replica')}.`,
    `Writes ${rate} per second to it, and deletes it at the end.`,
  ];
}

/** Formats a time since the start of a watch, such as `4:07` or `2:04:07`. */
export function formatWatchTime(atMs: number): string {
  const seconds = Math.floor(atMs / 1000);
  const pad = (value: number): string => String(value % 60).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${pad(minutes)}`}:${pad(seconds)}`;
}

export function formatGroups(ids: readonly string[]): string {
  return ids.length > 3 ? plural(ids.length, 'group') : `${ids.length === 1 ? 'group' : 'groups'} ${formatList(ids)}`;
}

/** Describes what the loss of a row's broker would stop. */
export function describePredictedEffect(row: OutageTableRow): string {
  const { verdict, offline, writesRefused, groupsStopped } = row;
  if (verdict === 'safe') return 'Nothing stops, apart from the failover.';
  if (verdict === 'down') return 'It is already down.';
  return [
    offline > 0 && `${plural(offline, 'partition goes', 'partitions go')} offline.`,
    writesRefused > 0 && `${plural(writesRefused, 'partition refuses', 'partitions refuse')} writes with acks=all.`,
    (groupsStopped ?? 0) > 0 && `${plural(groupsStopped ?? 0, 'group stops', 'groups stop')}.`,
    describeOutageSideEffects(row),
    row.isMinimumUnknown && 'min.insync.replicas could not be read, which needs DescribeConfigs on the topics.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** States which brokers are safe to restart next. */
export function describeRestartSafety(rows: readonly OutageTableRow[] | null): string {
  if (rows === null) return 'Safe to restart: unknown, because the cluster is not being observed.';
  const list = (label: string, wanted: OutageTableRow['verdict']): string[] => {
    const ids = rows.flatMap(({ target, verdict }) => (verdict === wanted && 'id' in target ? target.id : []));
    return ids.length === 0 ? [] : [`${label}: ${formatBrokers(ids)}.`];
  };
  if (rows.every(({ verdict }) => verdict === 'safe')) return 'Safe to restart: any one broker.';
  const none = rows.some(({ verdict }) => verdict === 'unknown') ? 'none for certain' : 'none';
  const [safe = `Safe to restart: ${none}.`] = list('Safe to restart, one at a time', 'safe');
  return [safe, ...list('Not safe', 'unsafe'), ...list('Unknown', 'unknown'), ...list('Down', 'down')].join(' ');
}

/** One finding of a watch: an episode, a stalled group, a shortened log or a gap in the observation. */
export type WatchEntry = {
  /** Changes whenever the terminal should print the entry again. */
  readonly key: string;
  readonly atMs: number;
  readonly period: string;
  readonly text: string;
  readonly tone: StatusColor;
  /** Both are empty unless the entry is an episode. */
  readonly predicted: readonly string[];
  readonly observed: readonly Sentence[];
  /** False while the entry is too new to be printed. */
  readonly isSettled: boolean;
};

export function listWatchEntries({ episodes, stalls, rewinds, observationGaps }: WatchFindings): readonly WatchEntry[] {
  const entry = (key: string, atMs: number, toMs: number | null, sentence: Sentence): WatchEntry => {
    const end = toMs === atMs ? '' : `–${toMs === null ? '…' : formatWatchTime(toMs)}`;
    const period = formatWatchTime(atMs) + end;
    return { key: `${key} ${atMs}`, atMs, period, ...sentence, predicted: [], observed: [], isSettled: true };
  };
  return [
    ...episodes.map((each) => ({
      ...entry('episode', each.startMs, each.endMs, { text: each.sentences.join(' '), tone: 'muted' }),
      predicted: each.predictions.map(
        (row) => `Without ${describeOutageTarget(row.target)}: ${describePredictedEffect(row)}`,
      ),
      observed: describeObservedEffect(each),
      isSettled: each.isSettled,
    })),
    ...stalls.map((each) => {
      const toMs = each.hasResumed ? each.untilMs : null;
      return entry(`stall ${each.groupId} ${each.hasResumed}`, each.fromMs, toMs, describeStall(each));
    }),
    ...rewinds.map((each) => entry(`rewind ${each.partition}`, each.atMs, each.atMs, describeRewind(each))),
    ...observationGaps.map((each) => entry(`gap ${each.toMs}`, each.fromMs, each.toMs, describeGap(each))),
  ].sort((one, other) => one.atMs - other.atMs);
}

function describeObservedEffect(episode: WatchEpisode): readonly Sentence[] {
  const { leaderless, belowMinimum, writePauseMs, readPauseMs, lost } = episode;
  const sentences: Sentence[] = [];
  const add = (tone: StatusColor, text: string): void => void sentences.push({ text, tone });
  if (leaderless > 0) add('degraded', `${plural(leaderless, 'partition')} had no leader.`);
  if (belowMinimum) add('degraded', `${plural(belowMinimum, 'partition')} fell below min.insync.replicas.`);
  if (writePauseMs) add('degraded', `Writes paused for ${formatDuration(writePauseMs)}.`);
  if (readPauseMs) add('degraded', `Reads paused for ${formatDuration(readPauseMs)}.`);
  if (writePauseMs === 0 && readPauseMs === 0) add('ok', `No pause reached ${formatDuration(stallMsMin)}.`);
  if (lost?.count) add('lost', `The canary lost ${plural(lost.count, 'acknowledged record')}.`);
  if (!writePauseMs && !readPauseMs && (writePauseMs === null || readPauseMs === null))
    add('muted', 'Pauses were not measured.');
  return sentences;
}

function describeStall(stall: CommitStall): Sentence {
  const { groupId, fromMs, untilMs, hasResumed, wasCommitting, partitions, partitionCount, lag, members } = stall;
  const where = partitionCount <= 3 ? formatList(partitions) : plural(partitionCount, 'partition');
  const what = `${wasCommitting ? 'stopped committing' : 'committed nothing'} for ${formatDuration(untilMs - fromMs)}`;
  const end = hasResumed ? 'It resumed.' : `It has not resumed, and has ${plural(members, 'member')}.`;
  const text = `Group ${groupId} ${what} on ${where}, with a lag of up to ${formatCount(lag)}. ${end}`;
  return { text, tone: hasResumed ? 'degraded' : 'lost' };
}

function describeRewind({ partition, fromOffset, toOffset }: LogRewind): Sentence {
  const offsets = `${formatCount(toOffset)} to ${formatCount(fromOffset - 1)}`;
  const text = `${partition} lost committed records: its new leader lacks at least the offsets ${offsets}.`;
  return { text, tone: 'lost' };
}

function describeGap({ reason, durationMs, toMs }: ObservationGap): Sentence {
  const cause =
    reason === 'suspended'
      ? 'this computer was busy or asleep, or the watch was suspended'
      : 'no broker could be reached, because of the network or a tunnel, or because all were down';
  const length = `${formatDuration(durationMs)}${toMs === null ? ' so far' : ''}`;
  return { text: `Not observed for ${length}: ${cause}.`, tone: 'muted' };
}

function describeCommandFailure({ code, signal, problem }: WatchedCommand): string | null {
  if (problem !== null) return `the command could not be started (${problem})`;
  if (signal !== null) return `the command was ended by ${signal}`;
  return code === null || code === 0 ? null : `the command failed with exit code ${code}`;
}

/** Builds the headline. It names stalled groups even if they do not fail the watch. */
export function describeWatchOutcome(
  { measures, expectations }: Pick<DrillVerdict, 'measures' | 'expectations'>,
  { outcome, doubts, stalls, command, hasRecovered, observationGaps, canaryTopic, episodes }: WatchResult,
) {
  const clauses: Sentence[] = [];
  const add = (tone: StatusColor, text: string): void => void clauses.push({ text, tone });
  const { lost = null, rewoundOffsets, writesUnavailableMs: writeMs = null } = measures;
  const readMs = measures['readsUnavailableMs'] ?? 0;
  const hasFailed = (name: string): boolean => expectations.some(({ measure, passed }) => measure === name && !passed);
  const commandFailure = command && describeCommandFailure(command);
  if (commandFailure) add('lost', commandFailure);
  if (rewoundOffsets) add('lost', `logs discarded at least ${plural(rewoundOffsets, 'committed offset')}`);
  if (lost) add('lost', `the canary lost ${plural(lost, 'acknowledged record')}`);
  else if (lost === 0) add('ok', 'the canary lost no acknowledged record');
  else if (canaryTopic !== null && !rewoundOffsets) add('muted', 'losses were not measured');
  // Without a canary, the verdict rests on the polls, so the headline states what they showed.
  if (canaryTopic === null) {
    const { offlineMs } = measures;
    if (offlineMs) add('degraded', `partitions were offline for up to ${formatDuration(offlineMs)}`);
    if (episodes.length === 0) add('ok', 'the polls showed no disruption');
    else if (hasRecovered) add('ok', `the cluster recovered from ${plural(episodes.length, 'disruption')}`);
    else add('degraded', `the polls showed ${plural(episodes.length, 'disruption')}`);
  }
  const threshold = formatDuration(stallMsMin);
  if ((writeMs ?? 0) >= stallMsMin) add('degraded', `writes paused for up to ${formatDuration(writeMs ?? 0)}`);
  // Reads usually pause together with writes. They are named only if that adds something.
  const isReadNotable =
    (writeMs ?? 0) < stallMsMin ||
    readMs > (writeMs ?? 0) + stallMsMin ||
    (hasFailed('readsUnavailableMs') && !hasFailed('writesUnavailableMs'));
  if (readMs >= stallMsMin && isReadNotable) add('degraded', `reads paused for up to ${formatDuration(readMs)}`);
  if (writeMs !== null && Math.max(writeMs, readMs) < stallMsMin)
    add('ok', `no ${observationGaps.length > 0 ? 'observed ' : ''}pause reached ${threshold}`);
  const name = (list: readonly CommitStall[]): string => formatGroups([...new Set(list.map(({ groupId }) => groupId))]);
  const hung = stalls.filter(({ hasResumed }) => !hasResumed);
  if (hung.length > 0) add('lost', `${name(hung)} paused and did not resume`);
  else if (stalls.length > 0) add('degraded', `${name(stalls)} paused and resumed`);
  if (!hasRecovered && observationGaps.at(-1)?.toMs !== null) add('degraded', 'the cluster had not recovered');
  const parts = clauses.flatMap((clause, index): Sentence[] =>
    index === 0
      ? [{ ...clause, text: capitalize(clause.text) }]
      : [{ text: index === clauses.length - 1 ? ', and ' : ', ', tone: 'muted' }, clause],
  );
  const limit = canaryTopic === null ? ' Without a canary, pauses were not measured and losses can be missed.' : '';
  const exceeded = expectations
    .filter(({ measure, passed }) => !passed && isDurationKey(measure))
    .map((each) => {
      const label = isKeyOf(each.measure, 'writesUnavailableMs') ? 'Longest write pause' : 'Longest read pause';
      return `${label}: ${formatMeasureValue(each.measure, each.actual)}, expected ${each.expected}.`;
    });
  return {
    status: watchOutcomeLabels[outcome],
    parts: [...parts, { text: `.${limit}`, tone: 'muted' } as const],
    unmet: [...exceeded, ...doubts],
  };
}

export function buildWatchStatistics({ measures }: Pick<DrillVerdict, 'measures'>): readonly SummaryStatistic[] {
  const figure = (name: string, label: string, tone?: 'degraded' | 'lost'): SummaryStatistic => {
    const value = measures[name] ?? null;
    const text = value === null ? unknownValueText : isDurationKey(name) ? formatDuration(value) : formatCount(value);
    const isNotable = (value ?? 0) >= (isDurationKey(name) ? stallMsMin : 1);
    return { label, value: text, tone: isNotable ? tone : undefined };
  };
  return [
    figure('acknowledged', 'Acknowledged'),
    figure('lost', 'Lost', 'lost'),
    figure('duplicated', 'Duplicated', 'degraded'),
    figure('writesUnavailableMs', 'Longest write pause', 'degraded'),
    figure('readsUnavailableMs', 'Longest read pause', 'degraded'),
    figure('stalledGroups', 'Paused groups', 'degraded'),
    figure('isrRecoveryMs', 'Longest ISR recovery'),
  ];
}
