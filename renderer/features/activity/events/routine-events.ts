// Selects the events that the Events panel shows by default, so that faults and their consequences stand out.

import type { FailureResultView } from '../../../../main/contract/episode-views.ts';
import type { JournalEvent, JournalKind } from '../../../../main/contract/views.ts';
import { isInternalOrSchemasTopic } from '../../../../main/core/partitions/internal-topics.ts';
import { isUnknown } from '../../../../main/core/interval.ts';
import { formatPause } from '../../../../main/results/claims/claim-words.ts';
import { eventStyleOf } from '../../../../main/results/timeline/journal-sentences.ts';
import { findExpiredSessionMs } from '../../../../main/results/recording/consumer-failure.ts';
import { BrokerFaultTracker, type EventBurst } from '../../../state/bursts.ts';
import { isSlowWrite } from './burst-sentences.ts';
import { describeRebalanceStorms } from './rebalance-storms.ts';

/** Event kinds that are shown despite their low display priority (`weight`). */
const alwaysShown: ReadonlySet<JournalKind> = new Set([
  'config.changed',
  'assistant.called',
  'library.missing',
  'connection.refused',
  'quorum.votersChanged',
  'replica.truncated',
]);

/** A config change within this time of its topic's creation is part of the creation. */
const creationConfigMs = 100;

/** After a failure, every pause of this length is listed. */
const outageMsMin = 2000;

type EventTest = (event: JournalEvent) => boolean;

/**
 * Returns a test for the events that every start of a cluster produces. Besides the events before the cluster is ready,
 * these are the creation of internal topics, which happens on first use, and the initial configs of topics.
 */
export function createStartupEventTest(events: readonly JournalEvent[]): EventTest {
  const readyWallMs = events.find(({ entry }) => entry.kind === 'cluster.ready')?.wallMs ?? -Infinity;
  const createdWallMs = new Map<string, number>();
  for (const { entry, wallMs } of events)
    if (entry.kind === 'topic.created') createdWallMs.set(`topic ${entry.topic}`, wallMs);
  const firstFencedWallMs = new Map<number, number>();
  for (const { entry, wallMs } of events.toReversed())
    if (entry.kind === 'broker.fenced') firstFencedWallMs.set(entry.brokerId, wallMs);
  return ({ entry, wallMs }) => {
    // A fencing is always shown, so the broker would seem to stay fenced without this event.
    if (entry.kind === 'broker.unfenced' && wallMs >= (firstFencedWallMs.get(entry.brokerId) ?? Infinity)) return false;
    if (entry.kind === 'topic.created' && isInternalOrSchemasTopic(entry.topic)) return true;
    if (entry.kind === 'config.changed')
      return (
        wallMs <= readyWallMs || Math.abs(wallMs - (createdWallMs.get(entry.resource) ?? Infinity)) <= creationConfigMs
      );
    const isNotable =
      eventStyleOf(entry).tone === 'bad' || entry.kind === 'cluster.ready' || alwaysShown.has(entry.kind);
    return wallMs <= readyWallMs && !isNotable;
  };
}

/**
 * Whether a burst shows only that the machine is busy: Highwater adjusted its own timeouts, or a write of the demo was
 * slow. The panel leaves these out even among the routine events. The Events screen has the whole journal.
 */
export const isBusyMachineNoise = (burst: EventBurst): boolean =>
  burst.events[0].entry.kind === 'quorum.timeoutsFitted' || isSlowWrite(burst);

/** Whether an event is unimportant enough to be left out of the event list. */
function isRoutine(event: JournalEvent, isStartup: EventTest): boolean {
  const { kind } = event.entry;
  const { tone, weight } = eventStyleOf(event.entry);
  if (findExpiredSessionMs(event) !== null) return false;
  // Kafka itself deletes records of its internal topics on request, and Kafka Streams does so in its repartition topics.
  if (event.entry.kind === 'log.recordsDeleted' && event.entry.reason === 'request')
    return isInternalOrSchemasTopic(event.entry.topic) || event.entry.topic.endsWith('-repartition');
  // A pre-vote changes nothing, and an isolated voter repeats it every second. The winner of an election is shown.
  if (kind === 'quorum.prospective') return true;
  return isStartup(event) || (weight < 2 && tone !== 'bad' && kind !== 'cluster.ready' && !alwaysShown.has(kind));
}

/**
 * Returns the demo's short pauses, except for the longest one after each failure. On a busy machine, they would push the
 * failure out of view. `bursts` are ordered oldest first.
 */
function findRepeatedRecoveries(bursts: readonly EventBurst[]): ReadonlySet<EventBurst> {
  const faults = new BrokerFaultTracker();
  const pausesByFailure: { burst: EventBurst; durationMs: number }[][] = [[]];
  for (const burst of bursts) {
    const [{ entry }] = burst.events;
    if (faults.isFault(entry)) pausesByFailure.push([]);
    if (entry.kind === 'client.recovered' && burst.sinceFaultMs !== null)
      pausesByFailure.at(-1)?.push({ burst, durationMs: entry.unavailableMs });
  }
  const repeated = pausesByFailure.flatMap((pauses) => pauses.toSorted((a, b) => b.durationMs - a.durationMs).slice(1));
  return new Set(repeated.filter(({ durationMs }) => durationMs < outageMsMin).map(({ burst }) => burst));
}

/**
 * Words the end of a pause of the demo that a result covers. The demo's own count includes its slow writes, so the event
 * takes the result's figure instead.
 */
function describeRecovery({ entry, monotonicMs }: JournalEvent, results: readonly FailureResultView[]): string | null {
  if (entry.kind !== 'client.recovered') return null;
  const result = results.findLast(({ episode }) => episode.startMs <= monotonicMs);
  const row = result?.clients.find(({ role }) => role === 'workload');
  if (result === undefined || row === undefined) return null;
  const toMs = monotonicMs - result.episode.startMs;
  const overlaps = row.periods?.some((each) => each.fromMs < toMs && (each.toMs ?? toMs) > toMs - entry.unavailableMs);
  if (overlaps !== true) return null;
  const figure = isUnknown(row.pauseMs) ? '' : ` Its longest pause in this failure was ${formatPause(row.pauseMs)}.`;
  return `The demo’s writes resumed.${figure}`;
}

/**
 * Returns the bursts that are not routine. The newest rebalance of each storm is among them, and maps to a sentence
 * about that storm. `bursts` are ordered newest first.
 */
export function findNotableBursts(
  bursts: readonly EventBurst[],
  isStartup: EventTest,
  results: readonly FailureResultView[] = [],
): ReadonlyMap<EventBurst, string | null> {
  const recoveries = findRepeatedRecoveries(bursts.toReversed());
  const stormOf = describeRebalanceStorms(bursts.toReversed().flatMap(({ events }) => events));
  const notable = new Map<EventBurst, string | null>();
  const namedStorms = new Set<string>();
  for (const burst of bursts) {
    const storm = burst.events
      .map((event) => stormOf.get(event))
      .find((each) => each !== undefined && !namedStorms.has(each));
    if (storm !== undefined) {
      namedStorms.add(storm);
      notable.set(burst, storm);
    } else if (!isRoutine(burst.events[0], isStartup) && !isBusyMachineNoise(burst) && !recoveries.has(burst))
      notable.set(burst, describeRecovery(burst.events[0], results));
  }
  return notable;
}

/** Returns the label and the tone of a row. `sentence` is its value in the result of `findNotableBursts`. */
export function findRowStyle(
  { entry }: Pick<JournalEvent, 'entry'>,
  sentence: string | null | undefined,
): Pick<ReturnType<typeof eventStyleOf>, 'label' | 'tone'> {
  const isStorm = Boolean(sentence) && entry.kind !== 'client.recovered';
  return isStorm ? { label: 'Repeated rebalances', tone: 'warn' } : eventStyleOf(entry);
}
