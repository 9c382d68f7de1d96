// Judges the results of a service, and names the experiments that would remove a doubt about them.

import { isRestart, type ResultJudgement, type ServiceEffect } from '../../contract/service-drill.ts';
import {
  inputPlacesMax,
  type ComparisonObstacle,
  type InputPlace,
  type UnansweredInputs,
} from '../../contract/unanswered-inputs.ts';
import { exactly } from '../../core/interval.ts';
import {
  checkEveryInputGetsResult,
  chooseCopies,
  choosePatienceMs,
  listUnanswered,
  listUsualSinks,
  nameRound,
  wentMissingTwice,
} from './every-result.ts';
import type { Reading, ServiceHistory, Timeline } from './history.ts';
import { buildLedger, type Entry, type Ledger } from './ledger.ts';
import { checkCommitsOnlySafe, checkSkipsNothing, findCause, listRepeats } from './other-promises.ts';
import { findFailureAt, largestOf, strikes } from './progress.ts';

/** A failure runs at most this often for one service. Commits that run ahead in as many holds are no chance. */
const triesMax = 3;

export type Subject = {
  readonly timeline: Timeline;
  readonly service: ServiceHistory;
  readonly reading: Reading;
  /** Adds the id to an input that the result lists. */
  readonly addKey: (place: InputPlace) => InputPlace;
};

export type ResultFindings = {
  readonly results: ResultJudgement;
  /** The conclusions that belong to one failure, each with its index. */
  readonly effects: readonly (readonly [number, Partial<ServiceEffect>])[];
  /** The index of a failure whose repetition would decide a doubt. */
  readonly repeat: number | null;
  /** The inputs whose copies would decide a doubt. */
  readonly copies: readonly InputPlace[];
  /** Whether a later reading can find results that are missing now. */
  readonly awaitsResults: boolean;
  /** The time after its commit within which an input gets its result. */
  readonly patienceMs: number;
};

export const unjudged: ResultFindings = {
  results: { inputs: null },
  effects: [],
  repeat: null,
  copies: [],
  awaitsResults: false,
  patienceMs: 0,
};

const toPlace = ({ log: { topic, partition }, offset }: Entry): InputPlace => ({ topic, partition, offset });
const listPlaces = ({ addKey }: Subject, entries: readonly Entry[]): InputPlace[] =>
  entries.slice(0, inputPlacesMax).map((each) => addKey(toPlace(each)));

const listOwnFailures = ({ timeline, service }: Subject): number[] =>
  [...timeline.failures.keys()].filter((failure) => strikes(timeline, failure, service));

/** Whether the latest reading came after a failure. An earlier one cannot show that nothing is missing in it. */
const isRead = ({ timeline, reading }: Subject, failure: number): boolean =>
  reading.atMs > (timeline.failures[failure]?.startMs ?? Infinity);

/** A result that the brokers lost already counts as a lost record, and may be that of any missing input in its failure. */
function subtractLost({ timeline, service }: Subject, failure: number | null, missingCount: number): number {
  const { least = 0, most = 0 } = timeline.failures[failure ?? -1]?.lost[service.id] ?? {};
  return Math.max(0, missingCount - (most ?? least));
}

/** Returns the failure unless its round has been repeated often enough. A failure of another broker is no repetition. */
function limitRepeat(subject: Subject, failure: number | undefined): number | null {
  if (failure === undefined) return null;
  const { timeline } = subject;
  const targets = listOwnFailures(subject)
    .filter((each) => nameRound(timeline, each) === nameRound(timeline, failure))
    .map((each) => timeline.failures[each])
    .map((each) => (each === undefined || isRestart(each) ? null : each.brokerIds[0]));
  const repeatCount = targets.length - new Set(targets).size;
  return repeatCount + 1 < triesMax ? failure : null;
}

type Missing = {
  readonly skips: readonly Entry[];
  readonly others: readonly Entry[];
  readonly awaited: readonly Entry[] | null;
};

/** `awaited` is null if the results are not visible, so that only the failures with skipped inputs have a count. */
function countMissing(subject: Subject, ledger: Ledger, { skips, others, awaited }: Missing): UnansweredInputs[] {
  const { timeline, service } = subject;
  const sinks = listUsualSinks(ledger.entries);
  return listOwnFailures(subject).flatMap((failure) => {
    const select = (entries: readonly Entry[]): Entry[] => entries.filter((each) => each.failure === failure);
    const [skipped, unanswered] = [select(skips), select(others)];
    if (awaited === null && skipped.length === 0) return [];
    const causes = [
      ...skipped.map(() => 'skipped' as const),
      ...unanswered.map((each) => findCause(timeline, service, each, sinks)),
    ];
    const [[cause] = []] = [...Map.groupBy(causes, (each) => each)].sort(
      ([, one], [, other]) => other.length - one.length,
    );
    return {
      failure,
      count: skipped.length + subtractLost(subject, failure, unanswered.length),
      awaited: awaited && isRead(subject, failure) ? select(awaited).length : null,
      places: listPlaces(subject, [...skipped, ...unanswered]),
      ...(cause && { cause }),
    };
  });
}

/** One clean hold is evidence for results without ids. For any other obstacle, it only removes the doubt about commits. */
function judgeHolds(subject: Subject, ledger: Ledger, obstacle: ComparisonObstacle): ResultFindings {
  const { timeline, service } = subject;
  const holds = checkCommitsOnlySafe(timeline, service, ledger);
  if (holds.some(({ committedAhead }) => committedAhead === 0))
    return {
      ...unjudged,
      results: { inputs: null, ...(obstacle === 'noIds' ? { evidence: 'byHold' } : { obstacle }) },
    };
  return {
    ...unjudged,
    results: { inputs: null, obstacle, ...(holds.length > 0 && { doubt: 'commitsAhead' }) },
    effects: holds.map(({ failure, committedAhead }) => [failure, { committedAhead }] as const),
    repeat: limitRepeat(subject, service.holds.findLast(({ writeMs }) => writeMs !== null)?.failure),
  };
}

function countRepeats(subject: Subject, ledger: Ledger): ResultFindings['effects'] {
  const byFailure = Map.groupBy(listRepeats(subject.timeline, subject.service, ledger), ({ failure }) => failure);
  const read = listOwnFailures(subject).filter((failure) => isRead(subject, failure));
  return read.map((failure) => {
    const own = byFailure.get(failure) ?? [];
    const inputs = [...new Set(own.flatMap(({ entry, isEffect }) => (isEffect ? entry : [])))];
    const repeatedEffects = { count: inputs.length, places: listPlaces(subject, inputs) };
    return [failure, { repeatedResults: exactly(own.length), ...(inputs.length > 0 && { repeatedEffects }) }] as const;
  });
}

function judgeIds(subject: Subject, ledger: Ledger, skips: readonly Entry[]): ResultFindings {
  const { timeline, service, reading } = subject;
  const skipped = new Set(skips);
  const all = listUnanswered({ ...ledger, entries: ledger.entries.filter((each) => !skipped.has(each)) }, reading.atMs);
  const missing = [...Map.groupBy(all.missing, ({ failure }) => failure)].flatMap(([failure, own]) =>
    subtractLost(subject, failure, own.length) > 0 ? own : [],
  );
  const outcome = checkEveryInputGetsResult(timeline, service, ledger, { ...all, missing });
  const lacksIds = reading.logs.some(({ hasIds, offsets }) => !hasIds && offsets.length > 0);
  const obstacle = outcome.kind === 'unseen' ? outcome.obstacle : lacksIds ? 'noIds' : null;
  const held = obstacle === null ? unjudged : judgeHolds(subject, ledger, obstacle);
  const findings = {
    results: { ...held.results, ...(reading.reorderedCount > 0 && { reorderedCount: reading.reorderedCount }) },
    effects: [...held.effects, ...countRepeats(subject, ledger)],
    repeat: held.repeat,
    copies: chooseCopies(ledger, { ...all, missing }, service.copies).map(toPlace),
    awaitsResults: all.awaited.length > 0,
    patienceMs: choosePatienceMs(ledger.lagMs),
  };
  if (outcome.kind === 'unseen') return findings;
  // A skip is certain by itself, and the count then has all inputs without a result.
  const isInDoubt = outcome.kind === 'doubt' && skips.length === 0;
  const others = outcome.kind === 'kept' ? [] : outcome.inputs;
  const failures = countMissing(subject, ledger, { skips, others, awaited: all.awaited });
  const [worst] = failures.toSorted((one, other) => other.count - one.count);
  const needsRepeat = isInDoubt && !wentMissingTwice(timeline, others);
  return {
    ...findings,
    results: {
      ...findings.results,
      inputs: { isCertain: !isInDoubt, failures },
      ...(held.results.obstacle === undefined && { evidence: 'byKey' }),
      ...(isInDoubt && { doubt: outcome.doubt }),
    },
    repeat: needsRepeat ? limitRepeat(subject, worst?.failure) : held.repeat,
  };
}

export function judgeReader(subject: Subject): ResultFindings {
  const { timeline, service, reading } = subject;
  const ledger = buildLedger(timeline, service);
  const skips = checkSkipsNothing(timeline, service, ledger);
  const obstacle = reading.obstacle ?? (reading.logs.some(({ hasIds }) => hasIds) ? null : 'noIds');
  const findings = obstacle === null ? judgeIds(subject, ledger, skips) : judgeHolds(subject, ledger, obstacle);
  if (findings.results.inputs !== null || skips.length === 0) return findings;
  const inputs = { isCertain: true, failures: countMissing(subject, ledger, { skips, others: [], awaited: null }) };
  return { ...findings, results: { ...findings.results, inputs }, repeat: null };
}

/** The promise that a writer keeps what it has accepted. Without a check, only a kill raises the question. */
export function judgeWriter(subject: Subject): ResultFindings {
  const { timeline, service, reading } = subject;
  const { accepted, hasResent, obstacle = service.holds.length > 0 && !hasResent ? 'writer' : undefined } = reading;
  if (accepted === undefined)
    return {
      ...unjudged,
      results: { inputs: null, ...(obstacle ? { obstacle } : hasResent && { evidence: 'byResending' }) },
    };
  const lagMs = largestOf(
    accepted.map(([printedMs, storedMs]) => (storedMs ?? 0) - printedMs),
    0,
  );
  const own = listOwnFailures(subject);
  const byFailure = Map.groupBy(
    accepted.flatMap(([printedMs, storedMs]) => (storedMs === null ? printedMs : [])),
    (printedMs) => Math.max(own[0] ?? 0, findFailureAt(timeline, service, printedMs)),
  );
  const failures = own.map((failure): UnansweredInputs => {
    const missingMs = byFailure.get(failure) ?? [];
    const awaited = missingMs.filter((atMs) => atMs + choosePatienceMs(lagMs) > reading.atMs).length;
    const count = subtractLost(subject, failure, missingMs.length - awaited);
    return { failure, count, awaited: isRead(subject, failure) ? awaited : null, places: [] };
  });
  const awaitsResults = failures.some(({ awaited }) => (awaited ?? 0) > 0);
  return { ...unjudged, awaitsResults, results: { inputs: { isCertain: true, failures }, evidence: 'byCheck' } };
}
