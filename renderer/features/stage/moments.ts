// Picks the moments that the stage explains, and that a replay steps through. The events of one decision, such as a
// fencing with the elections that it causes, form one moment.

import type { JournalEvent, JournalKind } from '../../../main/contract/views.ts';
import type { StageClientEvent, StageInput } from './stage-state.ts';

/** Events of one kind of moment that are at most this far apart are merged. */
const mergeMs = 80;
/** A drill step is no moment of its own if its effect follows within this time. */
const effectMs = 400;

type EventMomentKind = 'process' | 'fault' | 'failover' | 'vote' | 'controller' | 'truncation' | 'rejoin' | 'client';

export type ReplayMoment =
  | { readonly kind: EventMomentKind | 'step'; atMs: number; readonly events: JournalEvent[] }
  | { readonly kind: 'mark'; readonly atMs: number; readonly mark: StageClientEvent };

const momentKinds: Partial<Record<JournalKind, EventMomentKind | 'step'>> = {
  'process.killed': 'process',
  'process.paused': 'process',
  'process.resumed': 'process',
  'process.stopping': 'process',
  'process.started': 'process',
  'process.powerLost': 'process',
  'log.directoryFailed': 'client',
  'fault.added': 'fault',
  'fault.cleared': 'fault',
  'broker.fenced': 'failover',
  'partition.leaderElected': 'failover',
  'partition.isrShrunk': 'failover',
  'quorum.candidate': 'vote',
  'quorum.leaderElected': 'controller',
  'replica.truncated': 'truncation',
  'broker.unfenced': 'rejoin',
  'partition.isrExpanded': 'rejoin',
  'client.recovered': 'client',
  'group.rebalancing': 'client',
  'group.stable': 'client',
  'group.memberRemoved': 'client',
  'drill.step': 'step',
};

type MomentsInput = Pick<StageInput, 'events' | 'marks' | 'topic'> & {
  readonly groupIds: readonly string[];
  /** Whether the built-in workload writes to the topic. Its events do not name their topic. */
  readonly hasWorkload?: boolean;
};

/** Returns the moments from `fromMs` to `toMs` in time order. A moment has the time of its last event. */
export function findReplayMoments(input: MomentsInput, fromMs: number, toMs: number): ReplayMoment[] {
  const { events, marks, topic, groupIds, hasWorkload = false } = input;
  const moments: ReplayMoment[] = [];
  /** Brokers that were fenced after they had been running. Every broker is also unfenced once when the cluster starts. */
  const fenced = new Set<number>();
  for (const event of events) {
    const { entry, monotonicMs: atMs } = event;
    if (entry.kind === 'broker.fenced') fenced.add(entry.brokerId);
    if (atMs < fromMs || atMs > toMs) continue;
    if ('topic' in entry && entry.topic !== topic) continue;
    if ('groupId' in entry && !groupIds.includes(entry.groupId)) continue;
    if (entry.kind === 'broker.unfenced' && !fenced.has(entry.brokerId)) continue;
    if (entry.kind === 'client.recovered' && !hasWorkload) continue;
    const last = moments.at(-1);
    const isNear = last !== undefined && atMs - last.atMs <= mergeMs;
    // The new leader's log end offset decides which records are orphaned, so a failover ends when it takes over.
    if (entry.kind === 'replica.leading' && isNear && last.kind === 'failover') last.atMs = atMs;
    const kind = entry.kind === 'process.exited' && !entry.wanted ? 'process' : momentKinds[entry.kind];
    if (kind === undefined || (kind === 'step' && hasEffect(events, atMs))) continue;
    // A group's first rebalance is part of starting up.
    if (last === undefined && 'generation' in entry && entry.generation <= 1) continue;
    if (isNear && last.kind === kind && kind !== 'step') {
      last.events.push(event);
      last.atMs = atMs;
      continue;
    }
    moments.push({ kind, atMs, events: [event] });
  }
  for (const mark of marks) {
    const { kind, monotonicMs: atMs, partition } = mark;
    const isAboutTopic = partition?.slice(0, partition.lastIndexOf('-')) === topic;
    if ((kind === 'leader' || kind === 'recovered') && isAboutTopic && atMs >= fromMs && atMs <= toMs)
      moments.push({ kind: 'mark', atMs, mark });
  }
  return moments.sort((one, other) => one.atMs - other.atMs);
}

function hasEffect(events: readonly JournalEvent[], stepMs: number): boolean {
  return events.some(
    ({ entry, monotonicMs }) =>
      monotonicMs >= stepMs && monotonicMs < stepMs + effectMs && /^(process|fault)\./.test(entry.kind),
  );
}
