// Checks the causes that a generated drill's verdict states. A blamed fault holds if the harm clearly shrinks without it,
// or if it alone reproduces the harm. The checks read the sentences, as a user does.

import type { DrillRunRecord, DrillVerdict } from '../../../../../main/contract/drill-views.ts';
import type { Period } from '../../../../../main/contract/episode-views.ts';
import { listStatedHarms, type Harm } from '../../../../../main/results/timeline/rank-harms.ts';
import { chooseResultSubject, type ResultSubject } from '../../../../../main/results/timeline/result-subject.ts';
import { describeSubject } from '../../../../../main/results/words/subject-words.ts';
import type { Judge } from '../../witnessed-drill.ts';
import { marginMs, simulateCasualDrill, type CheckedRun } from '../casual-run.ts';
import { checkSentences, sentenceRuleNames } from './check-sentences.ts';
import type { ControlRun, PerformedAction } from '../control-runs.ts';

const brokers = String.raw`[Bb]rokers? ((?:\d+(?:, | and )?)+)`;

/** The words with which a verdict blames each kind of step. */
const blamePatterns: Readonly<Record<string, RegExp>> = {
  kill: new RegExp(`${brokers} (?:was|were) killed`, 'g'),
  stop: new RegExp(`${brokers} (?:was|were) shut down`, 'g'),
  powerOff: new RegExp(`${brokers} lost power`, 'g'),
  freeze: new RegExp(`${brokers} (?:was|were) frozen`, 'g'),
  cutOff: new RegExp(`${brokers} (?:(?:was|were) cut off|were cut)`, 'g'),
  clockSkew: new RegExp(`clock of ${brokers}`, 'g'),
  bandwidth: new RegExp(`bandwidth of ${brokers}|${brokers} had limited bandwidth`, 'g'),
  delay: new RegExp(`inks of ${brokers} were slowed`, 'g'),
  slowDisk: new RegExp(`disk of ${brokers}`, 'g'),
  crashMember: /A consumer crashed/g,
  elect: /the preferred leader of \S+ was elected/g,
  raiseMinimum: /min\.insync\.replicas=\d+ was set/g,
  limitSize: /max\.message\.bytes=\d+ was set/g,
  quota: /got a quota/g,
  reassign: /was reassigned|a reassignment of \S+ began|A reassignment was copying/g,
  addPartitions: /partitions were added|for the new partitions/g,
};
const pauseKinds = new Map([
  ['writesUnavailableMs', 'writes'],
  ['readsUnavailableMs', 'reads'],
]);
const shrunkShareMax = 0.6;
const reproducedShareMin = 0.5;
const controlRuleNames = [
  'blamed fault',
  'part of a joint cause',
  'share of a count',
  'start-up',
  'headline is an effect of the steps',
] as const;
export const causeRuleNames: readonly string[] = [...controlRuleNames, ...sentenceRuleNames];
type ControlJudge = (rule: (typeof controlRuleNames)[number], isTrue: boolean, statement: string) => void;

/** A harm as a result states it. `text` is its sentence, followed by its cause. */
export type CauseStatement = { readonly subject: ResultSubject; readonly isHeadline: boolean; readonly text: string };

export async function checkCauses(seed: number, judge: Judge): Promise<void> {
  const checked = await simulateCasualDrill(seed);
  // A run that could not finish states no cause.
  if (checked.verdict.failure !== null) return judge('unfinished run', true, checked.verdict.failure);
  for (const statement of listCauseStatements(checked)) {
    judge(statement.subject.harm?.cause ? 'harm with a cause' : 'harm without a cause', true, statement.text);
    await checkWithControlRuns(statement, checked, judge);
    checkSentences(statement.text, statement.subject, checked, judge);
  }
}

export function listCauseStatements({ verdict, run }: CheckedRun): readonly CauseStatement[] {
  const headline = chooseResultSubject(verdict, { steps: run.steps });
  return [...new Set(listStatedHarms(verdict).map(({ name }) => name))].map((name) => {
    const isHeadline = headline.harm?.name === name;
    const subject = isHeadline ? headline : chooseResultSubject(verdict, { steps: run.steps, measure: name });
    const { sentence, cause } = describeSubject(verdict, subject);
    return { subject, isHeadline, text: `${sentence} ${cause ?? ''}`.trim() };
  });
}

export async function checkWithControlRuns(
  { subject, isHeadline, text }: CauseStatement,
  checked: CheckedRun,
  judge: ControlJudge,
): Promise<void> {
  const { verdict, controls, run } = checked;
  const [division = ''] = /Of these, .*?\.(?= |$)/.exec(text) ?? [];
  if (division !== '') await checkShares(division, subject, checked, judge);
  const blamed = listBlamedSteps(text.replace(division, ''), controls.faults);
  for (const steps of blamed) {
    const statement = `${steps[0]?.text}: ${text}`;
    if (await isCause(steps, subject, checked)) judge('blamed fault', true, statement);
    else if (blamed.length === 1 || steps.length === 0) judge('blamed fault', false, statement);
    else judge('part of a joint cause', await isPartOfCause(steps, blamed.flat(), subject, checked), statement);
  }
  const isStartUp = subject.harm?.isStartUp === true || text.includes('while the group formed');
  if (isStartUp) {
    const leadsWithStartUp = isHeadline && controls.faults.length > 0;
    judge('start-up', !leadsWithStartUp && isReproducedAtStart(subject, verdict, await controls.keep([])), text);
  } else if (isHeadline && blamed.length === 0) {
    const share = measureShare(subject, verdict, await controls.keep([]));
    // A step during the group's start may have prolonged it, so such a headline can name the start itself.
    const formedMs = Math.max(findFirstReadMs(run, subject), subject.pause?.toMs ?? 0);
    const hasEarlyStep = controls.faults.some(({ startMs }) => startMs < formedMs);
    const namesStart = hasEarlyStep && /began reading after|was still forming/.test(text);
    judge('headline is an effect of the steps', namesStart || share <= shrunkShareMax, text);
  }
}

/** A share holds if the count clearly shrinks without its step, or if that step alone reproduces the share. */
async function checkShares(
  division: string,
  { harm }: ResultSubject,
  { controls, verdict, run }: CheckedRun,
  judge: ControlJudge,
): Promise<void> {
  const parts = [
    ...division.matchAll(
      /([\d,]*\d) (?:came )?(?:after (.*?)|at other times)(?=(?:,| and|, and) [\d,]+ (?:after|at) |\.$)/g,
    ),
  ];
  const shares = parts.map(([, count = '', cause]) => ({ count: Number(count.replaceAll(',', '')), cause }));
  const total = verdict.measures[harm?.name ?? ''] ?? 0;
  const countWith = async (faults: readonly PerformedAction[]): Promise<number> =>
    (await controls.keep(faults)).measures[harm?.name ?? ''] ?? 0;
  // Another step can fail more records later in the control run, so this compares only the time until the next one. A
  // raised minimum fails no record until a broker fails, so that time begins with the first failed record.
  const countSparedFailures = async ([step]: readonly PerformedAction[], others: readonly PerformedAction[]) => {
    const fromMs = step?.startMs ?? 0;
    const countAt = ({ samples }: Pick<DrillRunRecord, 'samples'>, timeMs: number): number =>
      samples.findLast(({ atMs }) => atMs <= timeMs)?.producers[harm?.client ?? '']?.failed ?? 0;
    const toMs = others.find(({ startMs }) => countAt(run, startMs) > countAt(run, fromMs))?.startMs ?? Infinity;
    const countWithin = (each: Pick<DrillRunRecord, 'samples'>): number => countAt(each, toMs) - countAt(each, fromMs);
    return countWithin(run) - countWithin(await controls.keep(others));
  };
  judge('share of a count', shares.reduce((sum, { count }) => sum + count, 0) === total, `the sum in: ${division}`);
  for (const { count, cause } of shares) {
    if (cause === undefined) continue;
    const steps = listBlamedSteps(cause, controls.faults).flat();
    const others = controls.faults.filter((each) => !steps.includes(each));
    const holds =
      steps.length > 0 &&
      (total - (await countWith(others)) >= count * (1 - shrunkShareMax) ||
        (harm?.measure === 'failed' && (await countSparedFailures(steps, others)) >= count * (1 - shrunkShareMax)) ||
        (await countWith(steps)) >= count * reproducedShareMin);
    judge('share of a count', holds, `${cause}: ${division}`);
  }
}

/**
 * Returns the steps behind each fault that a statement names, or none if one of its brokers had no such step. Its words
 * cannot distinguish two equal steps. A step that is reported to have had no effect cannot be meant.
 */
function listBlamedSteps(statement: string, faults: readonly PerformedAction[]): (readonly PerformedAction[])[] {
  return Object.entries(blamePatterns).flatMap(([verb, pattern]) =>
    [...statement.matchAll(pattern)].map((match) => {
      const ids = (match[1] ?? match[2])?.match(/\d+/g)?.map(Number);
      const steps = faults.filter(
        (each) => each.hasEffect && each.verb === verb && (ids?.includes(each.brokerId ?? -1) ?? true),
      );
      return (ids ?? []).every((id) => steps.some(({ brokerId }) => brokerId === id)) ? steps : [];
    }),
  );
}

async function isCause(
  steps: readonly PerformedAction[],
  subject: ResultSubject,
  checked: CheckedRun,
): Promise<boolean> {
  const { controls, verdict } = checked;
  if (steps.length === 0) return false;
  const others = controls.faults.filter((each) => !steps.includes(each));
  if (measureShare(subject, verdict, await controls.keep(others)) <= shrunkShareMax) return true;
  return others.length > 0 && measureShare(subject, verdict, await controls.keep(steps)) >= reproducedShareMin;
}

/**
 * Two failures can end the quorum or the minimum ISR although the client would also have waited after one of them. The
 * other one holds if a stated mechanism or one of the paused partitions needs it, and the failures together cause the harm.
 */
async function isPartOfCause(
  steps: readonly PerformedAction[],
  all: readonly PerformedAction[],
  subject: ResultSubject,
  checked: CheckedRun,
): Promise<boolean> {
  const { controls } = checked;
  const control = await controls.keep(controls.faults.filter((each) => !steps.includes(each)));
  const { name = '', cause = null } = subject.harm ?? {};
  const jointMechanisms =
    cause?.match(/quorum had no majority|fewer in-sync replicas|no in-sync replica|ll replicas of \S+ were down/g) ??
    [];
  const needsSteps = jointMechanisms.some((mechanism) => control.causes?.[name]?.includes(mechanism) !== true);
  return (needsSteps || sparesPartition(subject, checked.verdict, control)) && isCause(all, subject, checked);
}

/**
 * Whether a partition of the stated pause keeps both its leader and its client working in the control run. An earlier
 * failure has that effect if it moved the partition's leadership to the broker that failed next.
 */
function sparesPartition({ harm, pause }: ResultSubject, verdict: DrillVerdict, control: DrillVerdict): boolean {
  if (harm === null || pause === null) return false;
  const overlaps = ({ fromMs, toMs }: Period): boolean =>
    fromMs < (pause.toMs ?? Infinity) && (toMs ?? Infinity) > pause.fromMs;
  const listPaused = ({ gaps }: DrillVerdict) =>
    gaps.filter((gap) => gap.client === harm.client && gap.kind === pauseKinds.get(harm.measure) && overlaps(gap));
  const listOutages = ({ episodes = [] }: DrillVerdict) => episodes.flatMap(({ outages }) => outages).filter(overlaps);
  const affectedInControl = new Set(
    [...listPaused(control), ...listOutages(control)].map(({ partition }) => partition),
  );
  const offline = new Set(listOutages(verdict).map(({ partition }) => partition));
  return listPaused(verdict).some(({ partition }) => offline.has(partition) && !affectedInControl.has(partition));
}

/** A failure can postpone the start-up, so its harm counts at any time. Without a step, its first part is not measured. */
function isReproducedAtStart(subject: ResultSubject, verdict: DrillVerdict, control: ControlRun): boolean {
  if (measureShare({ ...subject, pause: null }, verdict, control) >= reproducedShareMin) return true;
  const isGroup = control.groups.some(({ group }) => group === subject.client);
  return isGroup && findFirstReadMs(control, subject) >= (subject.pause?.toMs ?? Infinity) - marginMs;
}

function findFirstReadMs({ samples }: Pick<DrillRunRecord, 'samples'>, { client }: ResultSubject): number {
  return samples.find(({ groups }) => (groups[client ?? '']?.consumed ?? 0) > 0)?.atMs ?? Infinity;
}

function listPauses({ measure, client }: Harm, control: DrillVerdict): readonly Period[] | null {
  if (measure === 'offlineMs') return control.episodes?.flatMap(({ outages }) => outages) ?? [];
  if (measure === 'commitsUnavailableMs') return control.commitPauses?.filter((each) => each.client === client) ?? [];
  const kind = pauseKinds.get(measure);
  return kind === undefined ? null : control.gaps.filter((gap) => gap.client === client && gap.kind === kind);
}

/** Returns the share of a harm that a control run has too. For a pause, only the stated period counts. */
function measureShare({ harm, pause }: ResultSubject, verdict: DrillVerdict, control: DrillVerdict): number {
  if (harm === null) return 0;
  const pauses = listPauses(harm, control);
  if (pauses === null || pause === null) {
    // Every run has some lag and some delay while its groups start, which its verdict does not state as a harm.
    if (!listStatedHarms(control).some(({ name }) => name === harm.name)) return 0;
    return (control.measures[harm.name] ?? 0) / (verdict.measures[harm.name] ?? 1);
  }
  const { fromMs } = pause;
  const toMs = Math.min(pause.toMs ?? Infinity, fromMs + (harm.lastedMs ?? harm.value));
  const overlapsMs = pauses.map(
    (each) => Math.min(each.toMs ?? Infinity, toMs + marginMs) - Math.max(each.fromMs, fromMs - marginMs),
  );
  return Math.max(0, ...overlapsMs) / (toMs - fromMs);
}
