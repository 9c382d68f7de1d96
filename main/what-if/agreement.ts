// Decides whether real brokers had the outcome of a simulated run. They agree only if every harm does, in kind and size.

import type { DrillVerdict, OriginalHarm } from '../contract/drill-views.ts';
import { capitalize, formatCount, formatDuration, formatList, plural } from '../core/format.ts';
import { formatInterval, isUnknown, type Interval } from '../core/interval.ts';
import { listHarms, type Harm, type HarmEvidence } from '../wording/harms.ts';
import { splitRunFailure } from '../wording/verdict-headline.ts';
import { confirmedMeasures } from './branches.ts';

export type Agreement = { readonly kind: 'agrees' | 'differs' | 'unknown'; readonly sentence: string };
type RealOutcome = Pick<DrillVerdict, 'measures' | 'failure' | 'disturbance'> & Partial<HarmEvidence>;
/** The comparison of one harm. `clause` is empty if it agrees and is not worth a mention. */
type Finding = { readonly kind: Agreement['kind']; readonly clause: string };

/** Two runs differ by chance. The larger figure may be `factor` times the smaller one, plus `slack`. */
const tolerances = { count: { factor: 1.5, slack: 10 }, duration: { factor: 1.25, slack: 1500 } };
const clausesMax = 3;
const recordWords: Readonly<Record<string, string>> = confirmedMeasures;
const outageWords: Readonly<Record<string, string>> = {
  offlineMs: 'offline',
  writesUnavailableMs: 'blocked',
  readsUnavailableMs: 'stalled',
};

const isDuration = (measure: string): boolean => measure.endsWith('Ms');
const formatFigure = (measure: string, value: number): string =>
  isDuration(measure) ? formatDuration(value) : formatCount(value);

function isClose(measure: string, one: number, other: number): boolean {
  if (!isDuration(measure) && one > 0 !== other > 0) return false;
  const { factor, slack } = tolerances[isDuration(measure) ? 'duration' : 'count'];
  return Math.max(one, other) <= Math.min(one, other) * factor + slack;
}

/** An uncertain figure agrees only with a value near the bound that its result states. */
function judge(measure: string, real: Interval, simulated: number): Agreement['kind'] {
  if (isUnknown(real)) return 'unknown';
  if (isClose(measure, real.most ?? real.least, simulated)) return 'agrees';
  const nearest = Math.max(real.least, Math.min(simulated, real.most ?? Infinity));
  return isClose(measure, nearest, simulated) ? 'unknown' : 'differs';
}

function compareFigure(real: OriginalHarm, { measures }: DrillVerdict): Finding {
  const { measure, clients } = real;
  if (clients?.length === 0) return { kind: 'unknown', clause: 'a harmed client was left out' };
  const values = (clients?.map((client) => `${measure}.${client}`) ?? [measure]).map((name) => measures[name] ?? NaN);
  const simulated = isDuration(measure) ? Math.max(...values) : values.reduce((sum, value) => sum + value);
  const name = clients && `“${clients[0]}”`;
  const outage = `${name ?? 'a partition'} was ${outageWords[measure] ?? 'interrupted'}`;
  if (Number.isNaN(simulated) || isUnknown(real))
    return {
      kind: 'unknown',
      clause: isDuration(measure) ? `it is unknown how long ${outage}` : 'not all records were counted in both',
    };
  const kind = judge(measure, real, simulated);
  if (kind === 'agrees' && (real.most === 0 || (name !== undefined && !isDuration(measure))))
    return { kind, clause: '' };
  const records = formatInterval(real, (count) => plural(count, 'record'), formatCount) + (name ? ` of ${name}` : '');
  const fact = isDuration(measure)
    ? `${outage} for ${formatInterval(real, formatDuration)}`
    : `${records} ${(real.most ?? real.least) === 1 ? 'was' : 'were'} ${recordWords[measure] ?? measure}`;
  return { kind, clause: `${fact}, against ${formatFigure(measure, simulated)} in the simulation` };
}

/** Compares a harm of either run with the same measure in the other one. */
function compareHarm(harm: Harm, other: RealOutcome, isReal: boolean): Finding {
  const { measure, name, subject, predicate } = harm;
  const value = other.measures[name] ?? null;
  const fact = `${subject} ${predicate}${isReal ? '' : ' in the simulation'}`;
  const elsewhere = isReal ? 'in the simulation' : 'on real brokers';
  if (value === null) return { kind: 'unknown', clause: `${fact}, which was not measured ${elsewhere}` };
  if (!isClose(measure, harm.value, value))
    return { kind: 'differs', clause: `${fact}, against ${formatFigure(measure, value)} ${elsewhere}` };
  return harm.kind === 'unresolved' && other.unresolvedMs !== undefined && !(name in other.unresolvedMs)
    ? { kind: 'differs', clause: `${fact}, but not ${elsewhere}` }
    : { kind: 'agrees', clause: '' };
}

function conclude(subject: string, findings: readonly Finding[]): Agreement {
  const kind =
    (['differs', 'unknown'] as const).find((each) => findings.some((finding) => finding.kind === each)) ?? 'agrees';
  const clauses = [...new Set(findings.flatMap((each) => (each.kind === kind && each.clause) || []))];
  const more =
    kind === 'differs' && clauses.length > clausesMax
      ? [`and ${plural(clauses.length - clausesMax, 'other difference')}`]
      : [];
  const verb = kind === 'unknown' ? 'cannot be compared' : kind;
  return {
    kind,
    sentence: `${capitalize(subject)} ${verb}: ${[...clauses.slice(0, clausesMax), ...more].join('; ')}.`,
  };
}

function compareFigures(harms: readonly OriginalHarm[], simulated: DrillVerdict): Finding[] {
  const totals = harms.filter(({ measure, clients }) => clients === undefined && measure in recordWords);
  const words = formatList(totals.map(({ measure }) => recordWords[measure] ?? measure)).replace(' and ', ' or ');
  return [
    totals.length === 0
      ? { kind: 'unknown', clause: 'not all records were counted in both' }
      : { kind: 'agrees', clause: totals.every(({ most }) => most === 0) ? `no record was ${words}` : '' },
    ...harms.map((harm) => compareFigure(harm, simulated)),
  ];
}

/** Compares a simulated run with a real one. `subject` names the real one, such as "the run on real brokers". */
export function compareWithReality(simulated: DrillVerdict, real: RealOutcome, subject: string): Agreement {
  const unknown = (clause: string): Agreement => conclude(subject, [{ kind: 'unknown', clause }]);
  if (real.disturbance !== undefined) return unknown('it was disturbed from outside');
  if (real.failure !== null) return unknown(`it did not finish (${splitRunFailure(real.failure).reason})`);
  if (simulated.failure !== null) return unknown('the simulation did not finish');
  const totals = Object.keys(recordWords).flatMap((measure) => {
    const count = real.measures[measure];
    return count === undefined || simulated.producers.length === 0 ? [] : { measure, least: count ?? 0, most: count };
  });
  const findings = compareFigures(totals, simulated);
  const reported = new Set(
    totals.filter((total) => compareFigure(total, simulated).kind !== 'agrees').map(({ measure }) => measure),
  );
  const realHarms = listHarms({ producers: simulated.producers, ...real });
  for (const harm of [...realHarms, ...listHarms(simulated)]) {
    const isReal = realHarms.includes(harm);
    const finding = compareHarm(harm, isReal ? simulated : real, isReal);
    if (finding.kind === 'agrees' || reported.has(harm.measure) || reported.has(harm.name)) continue;
    reported.add(harm.name);
    findings.push(finding);
  }
  const { kind, sentence } = conclude(subject, findings);
  const isLossConfirmed = kind === 'differs' && [real, simulated].every(({ measures }) => (measures['lost'] ?? 0) > 0);
  return { kind, sentence: isLossConfirmed ? `${sentence} Both runs confirm a loss.` : sentence };
}

/** Compares a simulated run with the live failure from which its drill was written. Null for any other drill. */
export function compareWithLiveFailure(simulated: DrillVerdict): Agreement | null {
  const { original, failure } = simulated;
  if (original === undefined) return null;
  const subject = 'the live failure';
  if (failure !== null) return conclude(subject, [{ kind: 'unknown', clause: 'the simulation did not finish' }]);
  const { harms } = original;
  if (harms === undefined)
    return conclude(subject, [{ kind: 'unknown', clause: 'this drill does not list all of its harms' }]);
  const { kind, sentence } = conclude(subject, compareFigures(harms, simulated));
  const unseen = listHarms(simulated).find((each) => each.kind === 'records' && !(each.measure in recordWords));
  const caveat = unseen && ` The live result cannot show whether ${unseen.subject} ${unseen.predicate}.`;
  return { kind, sentence: sentence + (caveat ?? '') };
}
