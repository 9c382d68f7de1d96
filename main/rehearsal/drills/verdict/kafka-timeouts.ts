// Finds the timeouts that affected a run and were shorter than Kafka's defaults, so that users do not mistake a drill's
// timings for those of a production cluster.

import type { ShortenedTimeout } from '../../../contract/drill-views.ts';
import type { ClusterView } from '../../../contract/views.ts';
import type { JournalEvent } from '../../../core/journal.ts';
import type { DrillPlan } from '../drill-plan.ts';

export type ShortenedTimeoutsInput = {
  readonly plan: Pick<DrillPlan, 'producers' | 'groups' | 'steps'>;
  /** The cluster's timeout profile: `kafka` uses Kafka's defaults and `laptop` uses shorter timeouts. */
  readonly profile: ClusterView['profile'];
  readonly events: readonly JournalEvent[];
};

/** Kafka 4.3's defaults for these timeouts. A drill may use lower values. */
const defaultsMs = {
  'broker.session.timeout.ms': 9000,
  'controller.quorum.fetch.timeout.ms': 2000,
  'replica.lag.time.max.ms': 30_000,
  'request.timeout.ms': 30_000,
  'session.timeout.ms': 45_000,
  'group.consumer.session.timeout.ms': 45_000,
} as const;

export function findTimeoutsBelowKafkaDefaults({
  plan,
  profile,
  events,
}: ShortenedTimeoutsInput): readonly ShortenedTimeout[] {
  const found = new Set<keyof typeof defaultsMs>();
  if (profile === 'laptop') {
    const fenced = new Set<number>();
    for (const { entry } of events) {
      if (entry.kind === 'broker.fenced') {
        fenced.add(entry.brokerId);
        if (entry.reason === 'session timeout') found.add('broker.session.timeout.ms');
      } else if (entry.kind === 'broker.controlledShutdown') fenced.add(entry.brokerId);
      else if (entry.kind === 'broker.unfenced') fenced.delete(entry.brokerId);
      else if (entry.kind === 'quorum.prospective') found.add('controller.quorum.fetch.timeout.ms');
      // If an unfenced broker leaves the ISR, assume that replica.lag.time.max.ms expired.
      else if (entry.kind === 'partition.isrShrunk' && entry.changed.some((id) => !fenced.has(id)))
        found.add('replica.lag.time.max.ms');
    }
  }
  const requestTimeoutMs = Math.min(...plan.producers.map(({ settings }) => settings.requestTimeoutMs));
  if (requestTimeoutMs < defaultsMs['request.timeout.ms'] && longestFreezeMs(events) >= requestTimeoutMs)
    found.add('request.timeout.ms');
  for (const { action } of plan.steps) {
    if (action.kind !== 'crashMember') continue;
    const group = plan.groups.find(({ name }) => name === action.group);
    if (group?.protocol === 'consumer') {
      if (profile === 'laptop') found.add('group.consumer.session.timeout.ms');
    } else if (group !== undefined && group.sessionTimeoutMs < defaultsMs['session.timeout.ms'])
      found.add('session.timeout.ms');
  }
  return [...found].map((setting) => ({ setting, defaultMs: defaultsMs[setting] }));
}

/**
 * Returns the duration of the longest broker freeze. Only a freeze that outlasts the request timeout makes requests
 * time out.
 */
function longestFreezeMs(events: readonly JournalEvent[]): number {
  const frozenAtMs = new Map<number, number>();
  let longest = 0;
  for (const { entry, monotonicMs } of events) {
    for (const atMs of frozenAtMs.values()) longest = Math.max(longest, monotonicMs - atMs);
    if (entry.kind === 'process.paused') frozenAtMs.set(entry.brokerId, monotonicMs);
    else if (entry.kind === 'process.resumed' || entry.kind === 'process.killed') frozenAtMs.delete(entry.brokerId);
  }
  return longest;
}
