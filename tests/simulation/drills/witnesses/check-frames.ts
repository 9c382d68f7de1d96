// Holds the captions and arrows of a replay to the partition in each frame. The witnesses are the controller's elections
// and the Produce requests on the simulated network, from which the stage takes no arrow.

import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
import { formatCount, formatDuration } from '../../../../main/core/text/format.ts';
import { listReportedGaps } from '../../../../main/results/timeline/client-gaps.ts';
import { findReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
import { chooseResultSubject } from '../../../../main/results/timeline/result-subject.ts';
import { buildDrillCharts } from '../../../../main/results/timeline/run-charts.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import type { StageState } from '../../../../renderer/features/stage/model/stage-state.ts';
import { describeStageAsText } from '../../../../renderer/features/stage/drawing/stage-text.ts';
import type { Write } from './wire-witness.ts';
import type { Judge } from '../witnessed-drill.ts';

type Frame = {
  readonly run: DrillRunRecord;
  readonly writes: readonly Write[];
  readonly atMs: number;
  readonly stage: StageState;
  readonly partition: number;
};

/** The number of evenly spaced frames that are checked in addition to the replay's stops. */
const spacedFrames = 20;
/** The run's times are rounded to whole milliseconds. */
const roundingMs = 2;

export function checkFrames(run: DrillRunRecord, writes: readonly Write[], judge: Judge): void {
  const opening = findReplayOpening(run);
  const replay = new ReplayStageBuilder(run, opening);
  const spacedMs = Array.from({ length: spacedFrames }, (_, index) =>
    Math.round((run.elapsedMs * index) / spacedFrames),
  );
  for (const atMs of [opening.atMs, ...replay.stops(opening.topic), ...spacedMs]) {
    const stage = replay.at(atMs, opening.topic);
    if (stage.focus === null) continue;
    const frame = { run, writes, atMs, stage, partition: stage.focus.partition };
    const judgeFrame: Judge = (kind, isTrue, text) =>
      judge(kind, isTrue, `at ${atMs} ms, P${frame.partition}: ${text}`);
    checkArrows(frame, judgeFrame);
    for (const sentence of stage.caption.text.split(/(?<=\.) /)) checkSentence(sentence, frame, judgeFrame);
  }
  checkSubject(run, replay, judge);
}

function listEntries({ run, stage, atMs }: Frame, partition: number) {
  return run.events.flatMap(({ entry, source, atMs: eventMs }) =>
    'partition' in entry &&
    'topic' in entry &&
    entry.topic === stage.topic &&
    entry.partition === partition &&
    eventMs <= atMs
      ? [{ ...entry, source }]
      : [],
  );
}

/** Returns the winner of the latest election, or else the leader with which the topic was last created. */
function findLeader(frame: Frame, partition: number): number | undefined {
  const election = listEntries(frame, partition).findLast((entry) => entry.kind === 'partition.leaderElected');
  const { run, stage, atMs } = frame;
  const sampled = run.deltas.filter(
    (each) => Math.round((each.delta.cluster?.monotonicMs ?? run.originMs + each.atMs) - run.originMs) <= atMs,
  );
  const views = [...run.snapshot.partitions, ...sampled.flatMap(({ delta }) => delta.partitions ?? [])];
  const created = views.findLast(
    (view) => view.topic === stage.topic && view.partition === partition && view.leaderEpoch === 0,
  );
  return (election ?? created)?.leader;
}

/**
 * Returns the brokers that received a producer's requests around the frame. Between two requests, the producer may
 * already address the receiver of the next one, unless the previous one is still in flight.
 */
function listReceivers({ run, writes, atMs }: Frame, client: string, partition: number): number[] {
  const nowMs = run.originMs + atMs;
  const own = writes.filter((write) => write.client === client && write.partition === partition);
  const previous = own.findLast(({ sentMs }) => sentMs <= nowMs - roundingMs);
  const next = own.find(({ sentMs }) => sentMs > nowMs + roundingMs);
  const isInFlight = previous !== undefined && previous.endMs > nowMs + roundingMs;
  const simultaneous = own.filter(({ sentMs }) => Math.abs(sentMs - nowMs) <= roundingMs);
  return [previous, ...simultaneous, isInFlight ? undefined : next].flatMap((write) => write?.brokerId ?? []);
}

function checkArrows(frame: Frame, judge: Judge): void {
  const leader = findLeader(frame, frame.partition);
  for (const { key, kind, peer, brokerId, state } of frame.stage.links) {
    if (kind !== 'produce') {
      judge('arrow from the leader', brokerId === leader || peer === leader, `${key}, but ${leader} leads`);
    } else if (state !== 'idle') {
      const receivers = listReceivers(frame, String(peer), frame.partition);
      judge('arrow of a producer', receivers.includes(brokerId), `${key}, but it sent to ${receivers.join()}`);
    }
  }
}

/** A sentence is judged by the partition that it names, and otherwise by the one in the frame. */
function checkSentence(sentence: string, frame: Frame, judge: Judge): void {
  if (sentence.includes('other partitions')) return;
  const named = new RegExp(`${frame.stage.topic}-(\\d+)`).exec(sentence)?.[1];
  const partition = named === undefined ? frame.partition : Number(named);
  const brokerIds = (/[Bb]rokers? ((?:\d+(?:, | and )?)+)/.exec(sentence)?.[1]?.match(/\d+/g) ?? []).map(Number);
  const entries = listEntries(frame, partition);
  const leader = findLeader(frame, partition) ?? NaN;
  const client = /^Producer (\S+) (?:found the new leader|is writing again|is now writing)/.exec(sentence)?.[1];
  const hasIsrChange = (kind: string): boolean =>
    brokerIds.every((id) =>
      entries.some((entry) => entry.kind === kind && 'changed' in entry && entry.changed.includes(id)),
    );
  const hasTruncated = (id: number): boolean =>
    entries.some(({ kind, source }) => kind === 'replica.truncated' && source === `broker-${id}`);
  // A partition has one leader, so brokers that lead several partitions between them must each lead at least one.
  const leaders =
    named === undefined ? frame.stage.partitions.map((each) => findLeader(frame, each.partition)) : [leader];
  const areLeaders = brokerIds.includes(leader) && brokerIds.every((id) => leaders.includes(id));
  const nowMs = frame.run.originMs + frame.atMs;
  const producers = frame.stage.producers.map(({ name }) => name);
  const acknowledged = frame.writes.filter(
    (write) => write.isAcknowledged && write.partition === partition && producers.includes(write.client),
  );
  const isServed = acknowledged.some(
    ({ acks, endMs }) => acks === -1 && endMs > nowMs + roundingMs && endMs < nowMs + 5,
  );
  const hasWritten = acknowledged.some(
    (write) => sentence.includes(write.client) && write.endMs > nowMs - 500 && write.endMs < nowMs - roundingMs,
  );
  const rules: readonly (readonly [RegExp, boolean])[] = [
    [/^Brokers? [\d, and]+ (took over|leads?) /, areLeaders],
    [/^No (replica leads|in-sync replica is left)/, leader === -1],
    [/found the new leader/, areLeaders],
    [
      /is writing again|is now writing/,
      brokerIds.every((id) => listReceivers(frame, client ?? '', partition).includes(id)),
    ],
    [/also shrank/, entries.some(({ kind }) => kind === 'partition.isrShrunk')],
    [/also grew/, entries.some(({ kind }) => kind === 'partition.isrExpanded')],
    [/left the ISR/, hasIsrChange('partition.isrShrunk')],
    [/joined the ISR/, hasIsrChange('partition.isrExpanded')],
    [/ truncated /, brokerIds.every(hasTruncated)],
    [/^Writes to .* are waiting/, !isServed],
    [/^Writes from .* are paused/, !hasWritten],
  ];
  for (const [pattern, isTrue] of rules) if (pattern.test(sentence)) judge('caption', isTrue, sentence);
}

/** Checks that the replay opens before the subject's cause, and that the cards and the charts agree with the result. */
function checkSubject(run: DrillRunRecord, replay: ReplayStageBuilder, judge: Judge): void {
  if (run.verdict === null) return;
  const { harm, others, partition, causeAtMs } = chooseResultSubject(run.verdict, { steps: run.steps });
  const { atMs, topic } = findReplayOpening(run);
  const shown = `${topic}-${replay.at(atMs, topic).focus?.partition}`;
  judge('opening partition', partition === null || partition === shown, `${shown} instead of ${partition}`);
  // A drill's first step can precede the first sample of its topic.
  const isFirstPicture = replay.at(atMs - 1, topic).focus === null;
  judge(
    'opening time',
    isFirstPicture || atMs < (causeAtMs ?? Infinity),
    `${atMs} ms, with the cause at ${causeAtMs} ms`,
  );

  const cards = run.topics.flatMap((each) => describeStageAsText(replay.at(run.elapsedMs, each)));
  for (const { kind, client, name, value } of harm === null ? others : [harm, ...others]) {
    if (kind !== 'records') continue;
    const isShown = cards.some((card) => card.includes(`${client}:`) && card.includes(`, ${formatCount(value)} `));
    judge('count on a card', isShown, `${name} is ${value}`);
  }
  if (harm?.measure !== 'writesUnavailableMs' && harm?.measure !== 'readsUnavailableMs') return;
  const length = /[\d.]+ m?s\b/.exec(harm.predicate)?.[0] ?? formatDuration(harm.value);
  const charts = buildDrillCharts({ samples: run.samples, gaps: listReportedGaps(run.verdict) });
  const labels = charts.flatMap(({ bands }) => bands.map(({ label }) => label));
  judge(
    'length on a chart',
    labels.some((label) => label.includes(` ${length}`)),
    `${length} is not in ${labels.join('; ')}`,
  );
}
