// Builds the timeline rows for transactions. Each row shows one transactional id, with a bar for each of its
// transactions in the journal and symbols for events such as fencing.

import type { JournalEntry } from '../../contract/views.ts';
import { aliasOf, type Ownership } from '../../contract/ownership.ts';
import { isTransactionEntry, describeTransactionEvent, type TransactionJournalEntry } from './transaction-sentences.ts';
import type { TimelineLane, TimelineInput, TimelineMarker, TimelineSpan } from './lane-types.ts';

type TimedEntry = { readonly atMs: number; readonly wallMs: number; readonly entry: TransactionJournalEntry };
type OpenSpan = { fromMs: number; preparedMs: number | null; text: string };

type TransactionLaneInput = Pick<TimelineInput, 'events'> &
  Ownership & {
    /** Only transactional ids whose transactions include one of these topics get a row. Null selects all ids. */
    readonly topics: readonly string[] | null;
  };

/** Returns the timeline rows of the transactional ids whose transactions include any of the topics, sorted by id. */
export function buildTransactionLanes({ events, topics, owned }: TransactionLaneInput): readonly TimelineLane[] {
  const byId = new Map<string, TimedEntry[]>();
  const concerned = new Set<string>();
  for (const { atMs, wallMs, entry } of events) {
    if (!isTransactionEntry(entry)) continue;
    byId.set(entry.transactionalId, [...(byId.get(entry.transactionalId) ?? []), { atMs, wallMs, entry }]);
    if (topics === null || touches(entry, topics)) concerned.add(entry.transactionalId);
  }
  return [...byId]
    .filter(([id]) => concerned.has(id))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, transactionEvents]) => laneOf(id, transactionEvents, aliasOf({ owned }, 'transactionalId', id)));
}

export type OpenTransaction = { readonly transactionalId: string; readonly fromMs: number };

/**
 * Adds a timeline bar for each transaction that its coordinator reports as open, unless its row already has an open
 * bar. Begin events are rate-limited, so a transaction that never ends might otherwise not appear at all.
 */
export function addOpenTransactionSpans(
  lanes: readonly TimelineLane[],
  open: readonly OpenTransaction[],
): readonly TimelineLane[] {
  const byId = new Map(lanes.map((lane) => [lane.id, lane]));
  for (const { transactionalId, fromMs } of open) {
    const lane = byId.get(laneIdOf(transactionalId)) ?? laneOf(transactionalId, []);
    if (lane.spans.some(({ toMs }) => toMs === null)) continue;
    const span: TimelineSpan = {
      fromMs: Math.max(0, fromMs),
      toMs: null,
      tone: 'muted',
      text: 'Open',
      label: 'open',
    };
    byId.set(lane.id, { ...lane, spans: [...lane.spans, span] });
  }
  return [...byId.values()];
}

const laneIdOf = (transactionalId: string): string => `transaction-${transactionalId}`;

function touches(entry: JournalEntry, topics: readonly string[]): boolean {
  if (!('partitions' in entry) || !Array.isArray(entry.partitions)) return false;
  return entry.partitions.some((each: { readonly topic: string }) => topics.includes(each.topic));
}

function laneOf(id: string, events: readonly TimedEntry[], name = id): TimelineLane {
  const spans: TimelineSpan[] = [];
  const marks: TimelineMarker[] = [];
  let open: OpenSpan | null = null;
  for (const { atMs, wallMs, entry } of events) {
    const text = describeTransactionEvent(entry);
    switch (entry.kind) {
      case 'transaction.began':
        open = { fromMs: atMs, preparedMs: null, text };
        break;
      case 'transaction.partitionsAdded':
        marks.push({ atMs, shape: 'tick', tone: 'muted', text });
        break;
      case 'transaction.prepared':
        // The broker records `transaction.began` for only a sample of transactions. If it is missing, use the start
        // time in this event.
        open ??= { fromMs: atMs - Math.max(0, wallMs - entry.startedWallMs), preparedMs: null, text };
        open.preparedMs = atMs;
        marks.push({ atMs, shape: 'tick', tone: entry.decision === 'commit' ? 'ok' : 'degraded', text });
        break;
      case 'transaction.completed': {
        const fromMs: number = open?.fromMs ?? atMs - Math.max(0, wallMs - entry.startedWallMs);
        const isCommit = entry.decision === 'commit';
        spans.push({
          fromMs,
          toMs: atMs,
          tone: isCommit ? 'ok' : 'degraded',
          text,
          label: isCommit ? 'committed' : 'aborted',
        });
        open = null;
        break;
      }
      case 'transaction.fenced':
        // Show fencing as a failure only if this transactional id has already had a transaction in the timeline. Before
        // that, it usually just means that a starting producer bumped the epoch.
        if (spans.length > 0 || open !== null) marks.push({ atMs, shape: 'cross', tone: 'lost', text });
        else marks.push({ atMs, shape: 'tick', tone: 'muted', text });
        break;
    }
  }
  if (open !== null)
    spans.push({ fromMs: open.fromMs, toMs: null, tone: 'muted', text: `Open: ${open.text}`, label: 'open' });
  return { id: laneIdOf(id), label: `txn ${name}`, kind: 'transaction', spans, marks };
}
