// The promise that every input gets its result, for a service whose results repeat the ids of its inputs.

import type { ComparisonObstacle, ResultDoubt } from '../../contract/unanswered-inputs.ts';
import { aftermathMs, pauseMsMin, resumeMsMax } from '../../core/clients/pauses.ts';
import { partitionName } from '../../core/ids.ts';
import { isRestart } from '../../contract/service-drill.ts';
import { checkSink, type Copies, type ServiceHistory, type Timeline } from './history.ts';
import type { Entry, Ledger } from './ledger.ts';
import { largestOf } from './progress.ts';

/** A control of this many copies shows a service that skips inputs at random. A calm period waits for as many inputs. */
export const controlSize = 20;

export type Unanswered = {
  /** The inputs of the failures that have no result. */
  readonly missing: readonly Entry[];
  /** The inputs of the failures whose results may still arrive. */
  readonly awaited: readonly Entry[];
  /** The inputs of calm times that have no result. */
  readonly skipped: readonly Entry[];
};

export const countIn = ({ results }: Pick<Entry, 'results'>, sink: string): number =>
  results.reduce((count, each) => count + Number(each.sink === sink), 0);

/** Returns the sinks in which every input of calm times has a result, if it has one anywhere. */
export function listUsualSinks(entries: readonly Entry[]): string[] {
  const answered = entries.filter(({ failure, results }) => failure === null && results.length > 0);
  const sinks = new Set(answered[0]?.results.map(({ sink }) => sink));
  return [...sinks].filter((sink) => answered.every((entry) => countIn(entry, sink) > 0));
}

/** A result is overdue once it is twice as late as the latest one that did arrive. */
export const choosePatienceMs = (lagMs: number): number => Math.min(resumeMsMax, 2 * lagMs + aftermathMs);

/** An input needs a result in each of the usual sinks, or one elsewhere, such as a dead letter. */
export function listUnanswered({ entries, lagMs }: Ledger, readMs: number): Unanswered {
  const identified = entries.filter(({ idCount }) => idCount > 0);
  const usual = listUsualSinks(identified);
  const isAnswered = (entry: Entry): boolean =>
    entry.results.some(({ sink }) => !usual.includes(sink)) ||
    (entry.results.length > 0 && usual.every((sink) => countIn(entry, sink) > 0));
  const overdueMs = readMs - choosePatienceMs(lagMs);
  const {
    missing = [],
    awaited = [],
    skipped = [],
  } = Object.groupBy(
    identified.filter((entry) => !isAnswered(entry)),
    ({ failure, passedMs }) => (passedMs > overdueMs ? 'awaited' : failure === null ? 'skipped' : 'missing'),
  );
  return { missing, awaited, skipped };
}

/** Whether each missing input can have waited, and been older when the service handled it than every input that got a result. */
function areJustTheLate({ entries }: Ledger, missing: readonly Entry[]): boolean {
  const acceptedAgesMs = entries.flatMap(({ results, fetchesMs: [fetchedMs], writtenMs }) =>
    results.length > 0 && fetchedMs !== undefined ? fetchedMs - writtenMs : [],
  );
  const oldestAcceptedMs = largestOf(acceptedAgesMs, pauseMsMin);
  const absent = new Set(missing);
  // An input was handled before its commit, and before the result of any later input.
  let [log, handledMs] = [entries.at(-1)?.log, Infinity];
  for (const entry of entries.toReversed()) {
    if (entry.log !== log) [log, handledMs] = [entry.log, Infinity];
    handledMs = Math.min(handledMs, entry.passedMs, entry.results[0]?.atMs ?? Infinity);
    if (absent.has(entry) && handledMs - entry.writtenMs <= oldestAcceptedMs) return false;
  }
  return true;
}

/** Identifies the failures that count as repetitions of each other. */
export function nameRound({ failures }: Timeline, failure: number | null): string {
  const planned = failures[failure ?? -1];
  return `${planned?.kind} ${planned && isRestart(planned) ? planned.aim : ''}`;
}

export function wentMissingTwice(timeline: Timeline, missing: readonly Entry[]): boolean {
  const rounds = [...new Set(missing.map(({ failure }) => failure))].map((each) => nameRound(timeline, each));
  return new Set(rounds).size < rounds.length;
}

/**
 * Returns the inputs to write once more, some of them several times. The skipped ones show a service that skips at
 * random, and the answered ones a service that ignores an id that it has seen.
 */
export function chooseCopies(
  { entries }: Ledger,
  { missing, skipped }: Unanswered,
  earlier: ServiceHistory['copies'],
): Entry[] {
  if (missing.length === 0 || earlier === 'compacted') return [];
  // A repeated effect outside Kafka is either harmful or invisible, so only results in topics serve as a control.
  const answered = entries
    .filter(
      ({ failure, idCount, results }) =>
        failure === null && idCount > 0 && results.some(({ sink }) => sink !== checkSink),
    )
    .toSorted((one, other) => one.passedMs - other.passedMs)
    .slice(-controlSize);
  if (skipped.length > 0) {
    const length = Math.max(controlSize, missing.length);
    const controls = Array.from({ length }, (_, index) => skipped[index % skipped.length] ?? []).flat();
    return earlier === null ? [...missing, ...controls, ...answered] : [];
  }
  // Here copies can only clear a filter that rarely skips, and one result rules that out. So a single copy comes first.
  if (answered.length === 0) return [];
  if (earlier === null) return missing.slice(0, 1);
  const isDecided = selectCopied(missing, earlier.answered).length + selectCopied(answered, earlier.written).length > 0;
  return isDecided ? [] : [...missing, ...answered];
}

export type ResultOutcome =
  | { readonly kind: 'kept' }
  | { readonly kind: 'lost'; readonly inputs: readonly Entry[] }
  | { readonly kind: 'doubt'; readonly doubt: ResultDoubt; readonly inputs: readonly Entry[] }
  | { readonly kind: 'unseen'; readonly obstacle: ComparisonObstacle };

function selectCopied(entries: readonly Entry[], offsets: Copies['written']): Entry[] {
  const sets = new Map(Object.entries(offsets).map(([name, own]) => [name, new Set(own)]));
  return entries.filter(({ log, offset }) => sets.get(partitionName(log.topic, log.partition))?.has(offset));
}

export function checkEveryInputGetsResult(
  timeline: Timeline,
  service: ServiceHistory,
  ledger: Ledger,
  { missing, skipped }: Unanswered,
): ResultOutcome {
  const convict = (inputs: readonly Entry[], isProven: boolean): ResultOutcome => {
    if (areJustTheLate(ledger, inputs)) return { kind: 'doubt', doubt: 'late', inputs };
    return isProven ? { kind: 'lost', inputs } : { kind: 'doubt', doubt: 'once', inputs };
  };
  if (missing.length === 0) return { kind: 'kept' };
  // A filter by age also skips the inputs that were waiting for it when it started.
  if (skipped.length > 0 && areJustTheLate(ledger, [...missing, ...skipped])) return convict(missing, false);
  const copies = service.copies === 'compacted' ? null : service.copies;
  if (copies !== null) {
    if (selectCopied(skipped, copies.answered).length > 0) return { kind: 'unseen', obstacle: 'irregular' };
    const lost = selectCopied(missing, copies.answered);
    // Without a control, a service that skips very few inputs at random would also give a copy its result.
    if (lost.length > 0 && skipped.length > 0) return convict(lost, true);
    const unanswered = new Set([...missing, ...skipped]);
    const controls = selectCopied(ledger.entries, copies.written).filter((entry) => !unanswered.has(entry));
    const handlesCopies = selectCopied(controls, copies.answered).length === controls.length;
    const skipsOnPurpose = controls.length > 0 ? handlesCopies : skipped.length > 0;
    if (lost.length === 0 && skipsOnPurpose) return { kind: 'kept' };
  }
  if (skipped.length === 0) return convict(missing, wentMissingTwice(timeline, missing));
  if (service.copies === 'compacted') return { kind: 'unseen', obstacle: 'noIds' };
  return { kind: 'unseen', obstacle: copies === null ? 'notAsked' : 'remembers' };
}
