// Chooses the two what-ifs that suit a result: a setting that bears on its outcome, and a change to the step behind it.

import type { DrillRunRecord, DrillStepRecord, DrillVerdict } from '../contract/drill-views.ts';
import { chooseResultSubject, type ResultSubject } from '../results/timeline/result-subject.ts';
import { findFailureVerb, listActions, positionOf, quoteStep, type BranchChange } from './branches.ts';
import { listDrillSettings, type DrillSetting } from './drill-variants.ts';
import { readEditedDrill } from './edited-drill.ts';

/** `label` completes the words "What if". */
export type SuggestedChange = { readonly label: string; readonly change: BranchChange };

const suggestionsMax = 2;

/** The failures of a broker, most severe first, with the words for their absence. */
const absenceWords = new Map([
  ['powerOff', 'kept its power'],
  ['kill', 'was not killed'],
  ['stop', 'was not stopped'],
  ['freeze', 'was not frozen'],
]);

export function suggestChanges(run: DrillRunRecord): SuggestedChange[] {
  const { verdict, source, steps } = run;
  if (verdict === null || verdict.incident) return [];
  const subject = chooseResultSubject(verdict, { steps });
  const settings = listDrillSettings(source);
  const ofSettings = [
    ...suggestFixes(settings, verdict, subject),
    ...suggestRisks(settings, { ...run, verdict }, subject),
  ];
  return [...ofSettings.slice(0, 1), ...suggestStepChanges(run, subject), ...ofSettings.slice(1)].slice(
    0,
    suggestionsMax,
  );
}

const withValue = (setting: DrillSetting, value: string, label: string): SuggestedChange => ({
  label,
  change: { kind: 'setting', setting, value, definition: null },
});

function suggestFixes(
  settings: readonly DrillSetting[],
  { measures, producers }: DrillVerdict,
  { harm, partition }: ResultSubject,
): SuggestedChange[] {
  const isLoss = harm?.measure === 'lost';
  const isDisorder = harm?.measure === 'duplicated' || harm?.measure === 'reordered';
  return settings.flatMap((setting) => {
    const { kind, of, value, range } = setting;
    if (kind === 'remedy') return withValue(setting, of, `the fix was applied: ${of}`);
    if (kind === 'preset' && of === harm?.client && value !== 'durable') {
      if (isDisorder) return withValue(setting, 'durable', `“${of}” was idempotent`);
      if (isLoss && harm.acks !== 'all') return withValue(setting, 'durable', `“${of}” used acks=all`);
    }
    const isOfSubject = producers.length === 1 || partition?.includes(`${of}-`) === true;
    const wasAlone = isLoss && (measures['uncleanElections'] ?? 0) > 0 && value === '1' && (range?.max ?? 0) > 1;
    return kind === 'min.insync.replicas' && isOfSubject && wasAlone
      ? withValue(setting, '2', `${of} had min.insync.replicas=2`)
      : [];
  });
}

/**
 * If a durable producer only had to wait, a weaker one shows the benefit of that wait. That takes a leader that dies
 * with records that no follower has, because acks=1 would otherwise look like an improvement.
 */
function suggestRisks(
  settings: readonly DrillSetting[],
  { verdict: { producers, elections }, source, steps }: DrillRunRecord & { readonly verdict: DrillVerdict },
  { harm }: ResultSubject,
): SuggestedChange[] {
  if (harm !== null && harm.measure !== 'writesUnavailableMs') return [];
  const durable = producers.find(({ producer, acks }) => acks === 'all' && (harm === null || harm.client === producer));
  const setting = settings.find(({ kind, of }) => kind === 'preset' && of === durable?.producer);
  const file = readEditedDrill(source);
  const failure = steps.find(
    (step) => !step.isSkipped && !step.isCleanUp && findFailureVerb(file?.steps[positionOf(step)] ?? {}),
  );
  if (setting === undefined || failure === undefined) return [];
  const [node, second] = failure.roles?.map(([, name]) => name) ?? [];
  const topic = file?.producers?.[setting.of]?.topic;
  const isKilled = findFailureVerb(file?.steps[positionOf(failure)] ?? {}) === 'kill';
  const election = elections.find(({ of }) => of.includes(`${topic}-`));
  const isReplacedLeader =
    `broker ${election?.previousLeader}` === node && election?.leader !== election?.previousLeader;
  if (node === undefined || second !== undefined || !isKilled || !isReplacedLeader) return [];
  return [
    {
      label: `“${setting.of}” used acks=1, and ${node} was cut off first`,
      change: { kind: 'expose', index: failure.index, setting, node },
    },
  ];
}

function suggestStepChanges({ source, steps }: DrillRunRecord, { harm }: ResultSubject): SuggestedChange[] {
  const fileSteps = readEditedDrill(source)?.steps ?? [];
  const verbOf = (step: DrillStepRecord): string => findFailureVerb(fileSteps[positionOf(step)] ?? {}) ?? '';
  const done = listActions(steps).flatMap(({ index, state, text }) => {
    const step = steps.find((each) => each.index === index);
    return state === 'done' && step !== undefined ? { ...step, text } : [];
  });
  const worst = [...absenceWords.keys()].flatMap((verb) => done.findLast((step) => verbOf(step) === verb) ?? []);
  const faults = done.filter(({ kind, disruptsClient }) => kind === 'fault' || disruptsClient);
  // A drill that compares clients does the same to each of them, and the result is about one.
  const ofClient = faults.filter(({ client }) => client !== undefined && client === harm?.client);
  const ranked = [...new Set([...ofClient.slice(0, 1), ...worst, ...ofClient, ...faults, ...done])];
  const changes = ranked.map((step): SuggestedChange => {
    const { index, text, roles = [] } = step;
    const node = roles.length === 1 ? roles[0]?.[1] : undefined;
    const absence = absenceWords.get(verbOf(step));
    if (node === undefined || absence === undefined)
      return { label: `the ${quoteStep(text)} was skipped`, change: { kind: 'skip', index } };
    if (harm?.kind === 'pause' && verbOf(step) === 'kill')
      return { label: `${node} was stopped cleanly`, change: { kind: 'replace', index, verb: 'stop' } };
    return { label: `${node} ${absence}`, change: { kind: 'skip', index } };
  });
  const delays = ranked.map(({ index, text }): SuggestedChange => ({
    label: `the ${quoteStep(text)} came 1 s later`,
    change: { kind: 'delay', index, byMs: 1000 },
  }));
  const all = [...changes, ...delays];
  return all.filter(({ label }, place) => all.findIndex((each) => each.label === label) === place);
}
