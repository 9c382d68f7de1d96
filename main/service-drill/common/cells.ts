// Builds the cell of one service and one kind of failure.

import {
  isRestartKind,
  type DrilledService,
  type FailureKind,
  type PlannedFailure,
  type ServiceDrill,
} from '../../contract/service-drill.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { isExact, isUnknown } from '../../core/interval.ts';
import { capitalize, formatCount } from '../../core/text/format.ts';
import { toStatedDuration } from '../../results/claims/claim-words.ts';
import { isPositive, listEncounters, sumFigures, type Encounter } from './figures.ts';
import { describeAbsence, findWorstEncounter, wordFinding } from './finding-words.ts';
import {
  acceptsMissing,
  isLeftUnchecked,
  lacksComparison,
  listServiceFindings,
  type ServiceFinding,
} from './service-findings.ts';
import { describeUntested } from './reasons.ts';
import { appliesTo, findMissingEvidence, hasMet, isAimedAt, isTested, listUnmetKinds } from './service-verdict.ts';

export type DrillCell = {
  /**
   * `lost` is certain harm, and `degraded` is amber. `unharmed` has a check mark and no color, and `improved` is green. A
   * `pending` cell is empty.
   */
  readonly tone:
    | 'lost'
    | 'undecided'
    | 'degraded'
    | 'unchecked'
    | 'unharmed'
    | 'improved'
    | 'muted'
    | 'running'
    | 'pending';
  /** An `unharmed` cell without any effect has no text. */
  readonly text: string;
  readonly detail: string | null;
  /** The run in which the stated effect was greatest. */
  readonly runId: string | null;
  /** Set if `text` is a count whose records can be listed. */
  readonly records: 'lost' | 'duplicated' | 'withoutResult' | 'repeatedEffects' | null;
};

export type DrillSubject = { readonly drill: ServiceDrill; readonly service: DrilledService };
type Effect = Omit<ServiceFinding, 'weight'>;

const tones = { fails: 'lost', doubt: 'undecided', amber: 'degraded' } as const;

function toCell(tone: DrillCell['tone'], text: string, detail?: string, runId?: string): DrillCell {
  return { tone, text, detail: detail ?? null, runId: runId ?? null, records: null };
}

/** Returns the effects that the user has accepted, or that are too ordinary to be findings. */
function listOrdinaryEffects(
  service: DrilledService,
  findings: readonly ServiceFinding[],
  encounters: readonly Encounter[],
): Effect[] {
  const repeats = encounters.filter(({ possibleRepeats }) => isPositive(possibleRepeats));
  const sessions = encounters.filter(({ session }) => session !== undefined);
  // The observed pause leaves out the session that the drill has ended.
  const pauses = encounters.filter(
    ({ waitedMs }) => sessions.length === 0 && toStatedDuration(waitedMs).valueMs >= announcedPauseMsMin,
  );
  const listed = (each: Encounter): boolean =>
    findings.some(({ kind, encounters: own }) => kind === 'repeatedEffects' && own.includes(each));
  const effects: Effect[] = [
    {
      kind: 'withoutResult',
      encounters: encounters.filter((each) => acceptsMissing(service) && isPositive(each.withoutResult)),
    },
    { kind: 'duplicated', encounters: encounters.filter((each) => isPositive(each.duplicated) && !listed(each)) },
    { kind: 'fetchedAgain', encounters: repeats },
    { kind: 'session', encounters: sessions },
    { kind: 'wait', encounters: pauses },
  ];
  return effects.filter(({ kind, encounters: own }) => own.length > 0 && findings.every((each) => each.kind !== kind));
}

/** `before` is the same service in the previous drill. */
export function buildCell(subject: DrillSubject, kind: FailureKind, before: DrillSubject | null): DrillCell {
  const { drill, service } = subject;
  const isOwn = (failure: PlannedFailure): boolean => failure.kind === kind && isAimedAt(failure, service);
  const own = drill.failures.filter(isOwn);
  const encounters = listEncounters(drill, service, kind);
  const findings = listServiceFindings(drill, service, encounters);
  const [worst] = findings;
  const effects = [...findings, ...listOrdinaryEffects(service, findings, encounters)];
  const labels = effects.map((each) => wordFinding(service, each).label);
  const runId = (findWorstEncounter(effects[0] ?? { kind: 'wait', encounters })?.failure ?? own[0])?.runIds[0];
  const describe = (finding: ServiceFinding, detail = labels[1]): DrillCell => ({
    ...toCell(tones[finding.weight], capitalize(labels[0] ?? ''), detail, runId),
    records: findListedRecords(service, finding),
  });

  if (worst?.weight === 'fails') return describe(worst, worst.kind === 'absence' ? 'did not come back' : undefined);
  if (!appliesTo(drill, service, kind) && isTested(service) && drill.repetition === undefined)
    return toCell('muted', 'Not tested', 'not run by Highwater');
  if (drill.phase !== 'over' && own.length === 0) return toCell('pending', '');
  if (!isTested(service)) return toCell('muted', 'Not tested', describeUntested(drill, service));
  const isPending = own.some(({ state }) => state === 'running') || drill.upcoming.some(isOwn);
  if (isPending) return toCell('running', 'Running…');
  const interrupted = own.find(({ state }) => state === 'interrupted');
  if (interrupted !== undefined) return toCell('muted', 'Interrupted', undefined, interrupted.runIds[0]);
  const absence = listEncounters(drill, service).find((each) => each.absence !== null);
  if (own.length === 0 && (absence === undefined || !isRestartKind(kind))) return toCell('muted', 'Not run');
  if (worst?.weight === 'doubt') return describe(worst);
  const isStillAbsent = !hasMet(drill, service, kind) || encounters.every(({ waitedMs }) => waitedMs.most === null);
  if (absence !== undefined && isStillAbsent)
    return toCell('muted', 'Not tested', `it had ${describeAbsence(absence)}`);
  if (!hasMet(drill, service, kind)) return { ...describeUnmet(subject, kind, encounters), runId: runId ?? null };

  const caveat = findCaveat(subject, kind);
  const improvement = before && findImprovement(subject, before, kind);
  if (improvement) return toCell(caveat ? 'unchecked' : 'improved', improvement, joinDetails(labels[0], caveat), runId);
  if (worst !== undefined) return describe(worst, joinDetails(labels[1], caveat));
  if (caveat !== undefined) return toCell('unchecked', capitalize(caveat), joinDetails(...labels), runId);
  return toCell('unharmed', labels[0] ?? '', joinDetails(labels[1], describeUnknownPause(effects, encounters)), runId);
}

/** A stated pause must not pass for the longest one while another has no upper bound. */
function describeUnknownPause(effects: readonly Effect[], encounters: readonly Encounter[]): string | undefined {
  if (effects.some(({ kind }) => kind === 'session')) return undefined;
  const open = encounters.filter(({ waitedMs, failure }) => waitedMs.most === null && failure.state === 'finished');
  const wait = effects.find(({ kind }) => kind === 'wait');
  if (wait === undefined) return open.some(({ waitedMs }) => isUnknown(waitedMs)) ? 'pause unknown' : undefined;
  return open.length > 0 && findWorstEncounter(wait)?.waitedMs.most !== null ? 'another pause unknown' : undefined;
}

const joinDetails = (...details: (string | undefined)[]): string | undefined =>
  details.filter(Boolean).join(', ') || undefined;

/** Returns what keeps the cell of a service that met the failure unharmed from having a check mark. */
function findCaveat({ drill, service }: DrillSubject, kind: FailureKind): string | undefined {
  const missing = findMissingEvidence(drill, service, kind);
  if (missing === 'sharedId' || missing === 'half') return 'not identified';
  const awaitsResults = listEncounters(drill, service, kind).some(
    ({ withoutResult }) => withoutResult !== null && !isExact(withoutResult),
  );
  const isSeen =
    service.obstacle === 'writer' ? kind !== 'kill' : !lacksComparison(service) && !isLeftUnchecked(drill, service);
  if (isSeen && !awaitsResults) return undefined;
  return drill.phase === 'over' ? 'not checked' : 'not checked yet';
}

function findListedRecords({ inputs }: DrilledService, { kind, encounters }: ServiceFinding): DrillCell['records'] {
  if (kind === 'withoutResult') return inputs?.failures.some(({ places }) => places.length > 0) ? kind : null;
  if (kind === 'duplicated') return encounters.some(({ hasRepeatedResults }) => hasRepeatedResults) ? null : kind;
  return kind === 'lost' || kind === 'repeatedEffects' ? kind : null;
}

function describeUnmet(
  { drill, service }: DrillSubject,
  kind: FailureKind,
  encounters: readonly Encounter[],
): DrillCell {
  if (!listUnmetKinds(drill, service).includes(kind)) return toCell('muted', 'Not affected');
  if (service.presence === 'ended') return toCell('undecided', 'Undecided', 'it ended');
  if (drill.problem !== null) return toCell('undecided', 'Undecided', 'the drill ended early');
  if (isRestartKind(kind)) return toCell('undecided', 'Undecided', 'not seen at work');
  const isPartial = encounters.some(({ wasMet }) => wasMet);
  return toCell('undecided', 'Undecided', isPartial ? 'met it only in part' : 'too little traffic');
}

/** Returns a text only if this drill has evidence against what the previous one found. */
function findImprovement(now: DrillSubject, before: DrillSubject, kind: FailureKind): string | null {
  const [worst] = listServiceFindings(before.drill, before.service, listEncounters(before.drill, before.service, kind));
  const earlier = sumFigures(worst?.encounters ?? []);
  const encounters = listEncounters(now.drill, now.service, kind);
  const hasEveryResult = encounters.every((each) => each.withoutResult?.most === 0);
  if (worst?.kind === 'lost' && sumFigures(encounters).lost?.most === 0)
    return `Nothing lost, was ${formatCount(earlier.lost?.least ?? 0)}`;
  if (worst?.kind === 'withoutResult' && hasEveryResult)
    return `No result missing, was ${formatCount(earlier.withoutResult?.least ?? 0)}`;
  if (worst?.kind === 'repeatedEffects' && hasEveryResult && sumFigures(encounters).repeatedEffectCount === 0)
    return `None handled twice, was ${formatCount(earlier.repeatedEffectCount)}`;
  return worst?.kind === 'absence' ? 'Came back this time' : null;
}
