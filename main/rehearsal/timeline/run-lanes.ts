// Lays out a drill run on one time axis, with lanes for steps, leaders, brokers, clients and transactions.

import {
  type ClientTimelineEvent,
  type DrillRunRecord,
  type DrillStepRecord,
  isWaitStep,
} from '../../contract/drill-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { formatCount } from './format.ts';
import { describeJournalEvent } from './journal-sentences.ts';
import type { TimelineLane, TimelineInput, LaneMark, LaneSpan, LaneTone, TimedEvent } from './lane-types.ts';
import { buildLeaderLanes } from './leader-lanes.ts';
import { buildTransactionLanes } from './transaction-lanes.ts';

/** A producer's timeline lane shows an outage once a record has been pending for this long. */
const gapFromMs = 250;
/** A group's timeline lane shows an outage once the group has read nothing for this long despite a backlog. */
const unreadFromMs = 500;

/** Sorts `billing-2` before `billing-10`. */
const byNumber = new Intl.Collator('en', { numeric: true }).compare;

export function buildRunLanes(input: TimelineInput): readonly TimelineLane[] {
  const producers = [...new Set(input.samples.flatMap((sample) => Object.keys(sample.producers)))];
  const groups = [...new Set(input.samples.flatMap((sample) => Object.keys(sample.groups)))];
  const marked = [...new Set(input.marks.map((mark) => mark.client))].filter((name) => !producers.includes(name));
  const [controller, ...partitions] = buildLeaderLanes(input);
  return [
    stepsLane(input.steps),
    ...(controller === undefined ? [] : [controller]),
    ...input.brokers.map((id) => brokerLane(id, input)),
    ...partitions,
    ...producers.map((name) => producerLane(name, input)),
    ...groups.map((name) => groupLane(name, input)),
    ...marked.sort(byNumber).map((name) => ({ ...clientLane(name, input), spans: [] })),
    ...buildTransactionLanes(input),
  ];
}

function stepsLane(steps: readonly DrillStepRecord[]): TimelineLane {
  const tones = { fault: 'lost', repair: 'ok', load: 'accent', wait: 'muted', hold: 'muted' } as const;
  return {
    id: 'steps',
    label: 'Steps',
    kind: 'steps',
    spans: steps.filter(isWaitStep).map((step) => ({
      fromMs: step.startMs,
      toMs: step.endMs,
      tone: step.outcome === 'failed' ? 'lost' : 'muted',
      text: `${step.index + 1}. ${step.text}${step.detail === '' ? '' : `: ${step.detail}`}`,
    })),
    marks: steps
      .filter((step) => !isWaitStep(step))
      .map((step) => ({
        atMs: step.startMs,
        shape: step.kind === 'fault' ? 'cross' : 'disc',
        tone: tones[step.kind],
        text: `${step.index + 1}. ${step.text}${step.detail === '' ? '' : `: ${step.detail}`}`,
      })),
  };
}

function brokerLane(id: number, { events, topics }: TimelineInput): TimelineLane {
  const spans: LaneSpan[] = [];
  const marks: LaneMark[] = [];
  let down: { fromMs: number; tone: LaneTone; text: string } | null = null;
  let fencedMs: number | null = null;
  for (const event of events) {
    const { atMs, entry } = event;
    if ('brokerId' in entry && entry.brokerId === id) {
      if (entry.kind === 'process.killed') down ??= { fromMs: atMs, tone: 'lost', text: 'killed' };
      if (entry.kind === 'process.powerLost') down ??= { fromMs: atMs, tone: 'lost', text: 'without power' };
      if (entry.kind === 'process.paused') down ??= { fromMs: atMs, tone: 'frozen', text: 'frozen' };
      if (entry.kind === 'process.exited') down ??= { fromMs: atMs, tone: 'muted', text: 'not running' };
      if ((entry.kind === 'process.started' || entry.kind === 'process.resumed') && down !== null) {
        spans.push({ ...down, toMs: atMs });
        down = null;
      }
      if (entry.kind === 'broker.fenced') fencedMs ??= atMs;
      if (entry.kind === 'broker.unfenced' && fencedMs !== null) {
        spans.push({ fromMs: fencedMs, toMs: atMs, tone: 'degraded', text: 'fenced' });
        fencedMs = null;
      }
    }
    const mark = brokerMark(id, event, topics);
    if (mark !== null) marks.push(mark);
  }
  if (down !== null) spans.push({ ...down, toMs: null });
  if (fencedMs !== null) spans.push({ fromMs: fencedMs, toMs: null, tone: 'degraded', text: 'fenced' });
  return { id: `broker-${id}`, label: `Broker ${id}`, kind: 'broker', spans, marks };
}

function brokerMark(id: number, event: TimedEvent, topics: readonly string[]): LaneMark | null {
  const { atMs, entry } = event;
  const text = describeJournalEvent(event);
  switch (entry.kind) {
    case 'partition.leaderElected':
      if (entry.leader !== id || !topics.includes(entry.topic)) return null;
      return { atMs, shape: 'diamond', tone: entry.unclean ? 'lost' : 'accent', text };
    case 'quorum.leaderElected':
      return entry.leader === id && event.source === `broker-${id}`
        ? { atMs, shape: 'crown', tone: 'accent', text }
        : null;
    case 'quorum.prospective':
    case 'quorum.candidate':
      return event.source === `broker-${id}` ? { atMs, shape: 'tick', tone: 'degraded', text } : null;
    case 'partition.isrShrunk':
      if (!entry.changed.includes(id) || !topics.includes(entry.topic)) return null;
      return { atMs, shape: 'tick', tone: 'degraded', text };
    case 'partition.isrExpanded':
      if (!entry.changed.includes(id) || !topics.includes(entry.topic)) return null;
      return { atMs, shape: 'tick', tone: 'ok', text };
    case 'replica.truncated':
      return event.source === `broker-${id}` && topics.includes(entry.topic)
        ? { atMs, shape: 'cross', tone: 'degraded', text }
        : null;
    default:
      return null;
  }
}

function clientLane(name: string, { marks }: TimelineInput): Omit<TimelineLane, 'spans'> {
  const tones: Readonly<Record<ClientTimelineEvent['kind'], LaneTone>> = {
    error: 'degraded',
    failed: 'lost',
    refresh: 'muted',
    leader: 'accent',
    recovered: 'ok',
    rebalance: 'degraded',
    assigned: 'ok',
    joined: 'accent',
    left: 'muted',
    crashed: 'lost',
    frozen: 'frozen',
    note: 'muted',
  };
  return {
    id: name,
    label: name,
    kind: 'client',
    marks: marks
      .filter((mark) => mark.client === name)
      .map((mark) => ({
        atMs: mark.atMs,
        shape: mark.kind === 'crashed' || mark.kind === 'failed' ? 'cross' : 'tick',
        tone: tones[mark.kind],
        text: `${name} ${mark.text}${mark.count > 1 ? ` (${formatCount(mark.count)} times)` : ''}`,
      })),
  };
}

function producerLane(name: string, input: TimelineInput): TimelineLane {
  const spans: LaneSpan[] = [];
  let open: { readonly fromMs: number; untilMs: number } | null = null;
  let before = { atMs: 0, acknowledged: 0, failed: 0 };
  for (const { atMs, producers } of input.samples) {
    const { acknowledged = 0, failed = 0, unansweredMs = 0 } = producers[name] ?? {};
    // A record that is rejected immediately is never pending, but its failure still counts as an outage.
    const isRefused = failed > before.failed && acknowledged === before.acknowledged;
    if (unansweredMs >= gapFromMs || isRefused) {
      open ??= { fromMs: isRefused ? before.atMs : atMs - unansweredMs, untilMs: atMs };
      open.untilMs = atMs;
    } else if (open !== null && acknowledged > before.acknowledged) {
      spans.push({ fromMs: open.fromMs, toMs: atMs, tone: 'lost', text: `${name} could not write` });
      open = null;
    }
    before = { atMs, acknowledged, failed };
  }
  // End the outage if the producer was stopped before it recovered.
  if (open !== null && open.untilMs < before.atMs)
    spans.push({ fromMs: open.fromMs, toMs: open.untilMs, tone: 'lost', text: `${name} could not write` });
  else if (open !== null) spans.push({ fromMs: open.fromMs, toMs: null, tone: 'lost', text: `${name} can’t write` });
  return { ...clientLane(name, input), spans };
}

/**
 * Builds the timeline lane that shows when a group left a backlog unread. Outages are shown per partition after the run
 * has ended, and for the whole group while it is running.
 */
function groupLane(name: string, { gaps, samples }: TimelineInput): TimelineLane {
  const unread = gaps?.filter(({ client, kind }) => client === name && kind === 'reads');
  const spans = unread?.map(({ partition, fromMs, toMs }): LaneSpan => ({
    fromMs,
    toMs,
    tone: 'lost',
    text: `${name} read nothing of ${partition}`,
  }));
  return { id: `group-${name}`, label: name, kind: 'client', spans: spans ?? unreadSpans(name, samples), marks: [] };
}

function unreadSpans(name: string, samples: TimelineInput['samples']): readonly LaneSpan[] {
  const spans: LaneSpan[] = [];
  let sinceMs: number | null = null;
  const close = (toMs: number | null, nowMs: number): void => {
    if (sinceMs !== null && nowMs - sinceMs >= unreadFromMs)
      spans.push({ fromMs: sinceMs, toMs, tone: 'lost', text: `${name} read nothing` });
    sinceMs = null;
  };
  for (const { atMs, groups } of samples) {
    const group = groups[name];
    if (group !== undefined && group.consumedPerSecond === 0 && (group.lag ?? 0) > 0) sinceMs ??= atMs;
    else close(atMs, atMs);
  }
  close(null, samples.at(-1)?.atMs ?? 0);
  return spans;
}

export function laneInputFromRun(run: DrillRunRecord): TimelineInput {
  const { steps, samples, marks, events, topics, verdict, snapshot } = run;
  const brokers = snapshot.brokers.map((broker) => broker.id).sort((one, other) => one - other);
  return {
    steps,
    samples,
    marks,
    events,
    topics,
    brokers,
    controllerBefore: quorumLeaderAndEpoch(snapshot),
    gaps: verdict?.gaps ?? null,
  };
}

export function quorumLeaderAndEpoch({ quorum }: Pick<ClusterView, 'quorum'>): TimelineInput['controllerBefore'] {
  return quorum.leaderId === null || quorum.leaderId < 0 ? null : { leader: quorum.leaderId, epoch: quorum.epoch };
}
