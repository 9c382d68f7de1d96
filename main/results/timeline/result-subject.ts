// Chooses the one thing that a result is about. Its headline, its cause and its replay all follow from this choice.

import {
  type DrillStepRecord,
  type DrillVerdict,
  isWaitStep,
  type SuspectedFailures,
} from '../../contract/drill-views.ts';
import type { OperatorChange } from '../../contract/drill-causes.ts';
import type { ClientActivity, EpisodeFailure, Period } from '../../contract/episode-views.ts';
import { type MeasureName, parseMeasureKey } from '../../contract/measures.ts';
import { capitalize, formatList } from '../../core/text/format.ts';
import { aftermathMs, announcedPauseMsMin, pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { findCauses } from '../episodes/episode-words.ts';
import { findForShorterPause, findMainGap } from './client-gaps.ts';
import { type Harm, type HarmEvidence, isIncidental, listLagPeaks, listStatedHarms } from './rank-harms.ts';

type SubjectEvidence = HarmEvidence &
  Partial<
    Pick<DrillVerdict, 'expectations' | 'episodes' | 'lostRecords' | 'commitPauses' | 'suspects' | 'blamedChanges'>
  >;

export type ResultSubject = {
  /** Null if no client was affected. */
  readonly harm: Harm | null;
  /** The remaining harms, worst first. */
  readonly others: readonly Harm[];
  readonly client: string | null;
  /** A name such as `orders-0`. Null if the evidence does not single out a partition. */
  readonly partition: string | null;
  /** The pause that is the harm, or during which it arose. */
  readonly pause: Period | null;
  /** The failure that led to the harm, or the first failure of a run without harm. Null if none did. */
  readonly failure: EpisodeFailure | null;
  /** The time of that failure, or else of the step that disturbed the run. Null if neither is known. */
  readonly causeAtMs: number | null;
};

type SubjectOptions = {
  readonly steps?: readonly DrillStepRecord[] | undefined;
  /** The key of the measure that the run was opened to demonstrate. */
  readonly measure?: string | undefined;
};

export function chooseResultSubject(evidence: SubjectEvidence, options: SubjectOptions = {}): ResultSubject {
  const harms = listStatedHarms(evidence);
  const harm = chooseHarm(harms, evidence, options.measure) ?? null;
  const gap = harm === null ? undefined : findPause(harm, evidence, options.steps ?? []);
  const failure = findFailure(harm, gap, evidence) ?? null;
  const ties = harms.filter((each) => harm !== null && isTie(each, harm));
  return {
    harm: harm && withTies(harm, ties),
    // A tie that has a cause of its own keeps its line.
    others: harms.filter(
      (each) => each !== harm && !(ties.includes(each) && each.cause === harm?.cause && each.sequel === harm.sequel),
    ),
    client: harm?.client ?? null,
    partition: findPartition(harm, gap, evidence) ?? null,
    pause: gap ?? null,
    failure,
    causeAtMs:
      (harm && findBlamedChange(harm, evidence))?.atMs ??
      failure?.atMs ??
      findDisturbingStep(harm, gap, options.steps ?? [])?.startMs ??
      null,
  };
}

/** Returns the failure that led to any harm, as `chooseResultSubject` does for the one that leads. */
export const findFailureBehind = (harm: Harm, evidence: SubjectEvidence): EpisodeFailure | null =>
  findFailure(harm, findPause(harm, evidence, []), evidence) ?? null;

const isTie = (one: Harm, other: Harm): boolean =>
  one.client !== other.client &&
  one.measure === other.measure &&
  one.predicate === other.predicate &&
  isIncidental(one) === isIncidental(other);

/** A headline about only the first of several clients with the same result would single that one out. */
function withTies(harm: Harm, ties: readonly Harm[]): Harm {
  if (ties.length === 0) return harm;
  const sentence = `${capitalize(formatList(ties.map(({ subject }) => subject)))} had the same result.`;
  return { ...harm, sequel: `${harm.sequel ?? ''} ${sentence}`.trim() };
}

/** Whether a key such as `lost` or `lost.checkout` measures a harm. A partition without an owner is not read. */
function isMeasuredBy(harm: Harm, key: string): boolean {
  const { name, client } = parseMeasureKey(key);
  const measure = name === 'unownedMs' ? 'readsUnavailableMs' : name;
  return harm.measure === measure && (client === null || client === harm.client);
}

/**
 * In order of preference: the requested harm, one that failed an expectation, a loss, one that the drill sets out to
 * show, and the worst of the rest. A harm of the clients' start-up or of our own default leads only if it is requested or expected.
 */
function chooseHarm(harms: readonly Harm[], evidence: SubjectEvidence, requested?: string): Harm | undefined {
  const { expectations = [] } = evidence;
  const demanded = expectations.filter(({ isUpperBound }) => isUpperBound !== true);
  const effects = harms.filter((harm) => !isIncidental(harm) && !isLikeFetchWait(harm));
  const candidates = [...harms, ...listLagPeaks(evidence)];
  const findMeasured = (keys: readonly { readonly measure: string }[]): Harm | undefined => {
    const measured = candidates.filter((harm) => keys.some(({ measure }) => isMeasuredBy(harm, measure)));
    // The value of a measure is that of the start-up, and not that of the shorter pause after it.
    const [first] = measured;
    return measured.find(({ name, isStartUp }) => isStartUp === true && name === first?.name) ?? first;
  };
  return (
    findMeasured(requested === undefined ? [] : [{ measure: requested }]) ??
    findMeasured(expectations.filter(({ passed }) => !passed)) ??
    effects.find(({ tone }) => tone === 'lost') ??
    preferPause(findMeasured(demanded) ?? findWorst(effects), effects)
  );
}

/** An ordinary fetch can wait for half a second, so a read pause of about that length needs a cause in order to lead. */
const isLikeFetchWait = ({ measure, cause, value }: Harm): boolean =>
  measure === 'readsUnavailableMs' && cause === null && value < announcedPauseMsMin;

/** A slowdown without a known cause may come from a busy machine, so the producer's pause leads instead. */
function preferPause(harm: Harm | undefined, harms: readonly Harm[]): Harm | undefined {
  if (harm?.kind !== 'pause' || harm.cause !== null) return harm;
  return harms.find(({ name, shorterPause }) => name === harm.name && shorterPause !== undefined) ?? harm;
}

/** Readers also wait while nothing is written, so their pause leads only if it is much longer than the producer's. */
function findWorst(harms: readonly Harm[]): Harm | undefined {
  const [worst] = harms;
  // An offline partition leads only if no client was paused by it.
  if (worst?.kind === 'unresolved' && worst.client === null)
    return harms.find(({ client, lastedMs = 0 }) => client !== null && lastedMs > (worst.lastedMs ?? 0) / 2) ?? worst;
  if (worst?.kind !== 'pause' || worst.measure === 'resultsUnavailableMs') return worst;
  return harms.find(({ measure, value }) => measure === 'writesUnavailableMs' && value >= worst.value / 2) ?? worst;
}

/** The kind of pause that is a harm, or during which the harm arises. */
const pausedActivities: Partial<Record<MeasureName, ClientActivity>> = {
  writesUnavailableMs: 'writes',
  failed: 'writes',
  failedButWritten: 'writes',
  unsent: 'writes',
  duplicated: 'writes',
  reordered: 'writes',
  readsUnavailableMs: 'reads',
  readDelayMs: 'reads',
  skipped: 'reads',
  deliveredAgain: 'reads',
  crashes: 'reads',
  maxLag: 'reads',
  copiesUnavailableMs: 'results',
  resultsUnavailableMs: 'results',
};

type Pause = Period & { readonly partition?: string };

const listGaps = ({ client, measure }: Harm, { gaps = [] }: SubjectEvidence) =>
  gaps.filter((gap) => gap.client === client && gap.kind === pausedActivities[measure]);

function listPauses(harm: Harm, evidence: SubjectEvidence): readonly Pause[] {
  const { client, measure } = harm;
  const { commitPauses = [], episodes = [] } = evidence;
  if (measure === 'offlineMs') return episodes.flatMap(({ outages }) => outages);
  if (measure === 'commitsUnavailableMs') return commitPauses.filter((pause) => pause.client === client);
  return listGaps(harm, evidence);
}

/** Returns the longest pause behind a harm, or the one that outlasted the steps if an earlier one was longer. */
function findPause(harm: Harm, evidence: SubjectEvidence, steps: readonly DrillStepRecord[]): Pause | undefined {
  if (harm.shorterPause !== undefined) return harm.shorterPause;
  const wantsLast = harm.kind === 'unresolved' && evidence.hadLongerOutage?.includes(harm.name) === true;
  // Another member or partition can have a brief pause that began after the one whose length the harm states.
  const statedFromMs = (evidence.stepsEndMs ?? Number.MAX_SAFE_INTEGER) - (harm.lastedMs ?? 0);
  const rank = ({ fromMs, toMs }: Pause): number =>
    wantsLast ? -Math.abs(fromMs - statedFromMs) : (toMs ?? Number.MAX_SAFE_INTEGER) - fromMs;
  const mainGap = wantsLast ? undefined : findMainGap(listGaps(harm, evidence), steps);
  return mainGap ?? listPauses(harm, evidence).toSorted((one, other) => rank(other) - rank(one))[0];
}

function findPartition(harm: Harm | null, gap: Pause | undefined, evidence: SubjectEvidence): string | undefined {
  const { lostRecords = [], episodes = [] } = evidence;
  if (harm?.measure === 'lost') {
    const record = lostRecords.find(({ producer }) => producer === harm.client);
    return record && `${record.topic}-${record.partition}`;
  }
  if (harm !== null) return gap?.partition || undefined;
  const outages = episodes.flatMap((episode) => episode.outages);
  const lengthsMs = outages.map(({ fromMs, toMs }) => (toMs ?? Infinity) - fromMs);
  const election = episodes.flatMap(({ elections }) => elections).find(({ of }) => of !== 'quorum');
  return outages[lengthsMs.indexOf(Math.max(...lengthsMs))]?.partition ?? election?.of;
}

/** Whether the client had returned to normal between a failure and `gap`. A fault that is still active can strike again. */
function hadRecovered(failure: EpisodeFailure, gap: Pause, pauses: readonly Pause[]): boolean {
  const isRepaired = (failure.repairedAtMs ?? Infinity) < gap.fromMs;
  if (failure.kind === 'fault' && !isRepaired) return false;
  const earlierEndsMs = pauses
    .filter(({ fromMs }) => fromMs < gap.fromMs - pauseMsMin)
    .map(({ toMs }) => toMs ?? Infinity)
    .filter((toMs) => toMs > failure.atMs);
  // The first effect of a failure can be late, for example if the client rarely sends a request.
  if (earlierEndsMs.length === 0 && !isRepaired) return false;
  return gap.fromMs - Math.max(failure.atMs, ...earlierEndsMs) >= stallMsMin;
}

/** Returns null for a run that does not list its suspects, in which every failure can explain a harm. */
export function findSuspects(harm: Harm, evidence: SubjectEvidence): SuspectedFailures | null {
  return findForHarm(evidence.suspects, harm, evidence) ?? evidence.suspects?.['*'] ?? null;
}

export const findBlamedChange = (harm: Harm, evidence: SubjectEvidence): OperatorChange | undefined =>
  harm.isStartUp === true ? undefined : findForHarm(evidence.blamedChanges, harm, evidence);

function findForHarm<Value>(
  entries: Readonly<Record<string, Value>> | undefined,
  { name, kind, shorterPause }: Harm,
  { hadLongerOutage = [] }: SubjectEvidence,
): Value | undefined {
  if (shorterPause !== undefined) return findForShorterPause(entries, shorterPause);
  // The entry of a measure is that of its longest pause.
  return kind === 'unresolved' && hadLongerOutage.includes(name) ? undefined : entries?.[name];
}

export function isSuspected(failure: EpisodeFailure, harm: Harm, evidence: SubjectEvidence): boolean {
  if (harm.isStartUp === true) return false;
  return failure.kind === 'client' || (findSuspects(harm, evidence)?.atMs.includes(failure.atMs) ?? true);
}

function findFailure(harm: Harm | null, gap: Pause | undefined, evidence: SubjectEvidence): EpisodeFailure | undefined {
  const { episodes = [], lostRecords = [], producers } = evidence;
  const listSuspects = (all: readonly EpisodeFailure[]): readonly EpisodeFailure[] =>
    findCauses(all).filter((failure) => harm === null || isSuspected(failure, harm, evidence));
  const failures = episodes.flatMap((episode) => listSuspects(episode.failures));
  // A pause counts from the sending of its first record, which can be just before the failure.
  if (harm !== null && gap !== undefined) {
    const pauses = listPauses(harm, evidence);
    const earlier = failures
      .filter(({ atMs }) => atMs <= gap.fromMs + pauseMsMin)
      .filter((failure) => failure.kind === 'client' || !hadRecovered(failure, gap, pauses));
    return earlier.findLast(
      ({ kind, repairedAtMs }) => kind === 'client' || (repairedAtMs ?? Infinity) + aftermathMs >= gap.fromMs,
    );
  }
  // A change of a group's members that did not pause it is no cause of its lag.
  if (harm?.measure === 'maxLag') return failures.find(({ kind }) => kind !== 'client');
  if (harm?.measure !== 'lost') return failures[0];

  // Records are lost to a failure that was active when the first was acknowledged, or else to the one that followed.
  const episode = episodes.find(({ clients }) =>
    clients.some(({ client, lost }) => client === harm.client && (lost?.count ?? 0) > 0),
  );
  const suspects = episode === undefined ? failures : listSuspects(episode.failures);
  const firstLostMs = lostRecords
    .filter(({ producer }) => producer === harm.client)
    .reduce((earliestMs, { acknowledgedAtMs }) => Math.min(earliestMs, acknowledgedAtMs), Infinity);
  const active = suspects.findLast(
    ({ kind, atMs, repairedAtMs }) =>
      kind !== 'client' && atMs <= firstLostMs && firstLostMs < (repairedAtMs ?? Infinity),
  );
  if (active !== undefined) return active;
  const lastLostMs = producers.find(({ producer }) => producer === harm.client)?.lostByTime?.at(-1)?.[0] ?? 0;
  return suspects.find(({ atMs }) => atMs >= lastLostMs - pauseMsMin) ?? suspects.at(-1);
}

/** The load alone can build up a lag. The other steps of such a drill are then attempts to drain it. */
function findDisturbingStep(
  harm: Harm | null,
  gap: Pause | undefined,
  steps: readonly DrillStepRecord[],
): DrillStepRecord | undefined {
  const fault = steps.find(({ kind }) => kind === 'fault');
  // No failure explains this pause, so the step just before it is more relevant than the first fault.
  if (fault !== undefined && gap !== undefined && harm?.kind === 'pause')
    return steps.findLast((step) => !isWaitStep(step) && step.startMs <= gap.fromMs + pauseMsMin) ?? fault;
  return fault ?? (harm?.measure === 'maxLag' ? undefined : steps.find((step) => !isWaitStep(step)));
}
