// Finds the "moments" of a run: the notable events that the stage's caption explains and that a replay steps through.
// Events that belong to one decision, such as a fencing and the elections that it causes, form a single moment.

import type { JournalEvent, JournalKind } from '../../../main/contract/views.ts';
import type { StageClientEvent, StageInput } from './stage-state.ts';

/** Events of the same moment kind that are at most this far apart are merged into one moment. */
const mergeMs = 80;
/** If a drill step's effect follows within this time, the replay stops only at the effect and not at the step. */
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
  /**
   * The brokers that have been fenced so far. Only their unfencing is notable, because every broker is also unfenced
   * once at cluster startup.
   */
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
    // Extend a failover until the new leader starts leading, because its log end offset at that time determines which
    // records have diverged.
    if (entry.kind === 'replica.leading' && isNear && last.kind === 'failover') last.atMs = atMs;
    const kind = entry.kind === 'process.exited' && !entry.wanted ? 'process' : momentKinds[entry.kind];
    if (kind === undefined || (kind === 'step' && hasEffect(events, atMs))) continue;
    // Skip a group's first rebalance if nothing notable precedes it, because it is a normal part of startup.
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
