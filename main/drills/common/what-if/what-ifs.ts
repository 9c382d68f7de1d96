// The types and the sentences of what-ifs. A what-if is a drill file that repeats a simulated run up to a moment, and then
// differs from it. The module does no I/O.

import type { ErrorResponse } from '../../../contract/contract.ts';
import {
  isWaitStep,
  type DrillRunRecord,
  type DrillStepRecord,
  type DrillVerdict,
} from '../../../contract/drill-views.ts';
import { resolveTopicSize } from '../../../contract/drill-defaults.ts';
import type { ProducerPresetView } from '../../../contract/producer-views.ts';
import { capitalize, formatDuration, formatList } from '../../../core/text/format.ts';
import { asYamlMap, readYamlMap, updateYaml, type YamlMap } from '../../../serde/yaml/edit-yaml.ts';
import type { DrillSetting } from './drill-variants.ts';
import { readEditedDrill, requireEditedDrill, type EditedDrill, type EditedTopic } from './edited-drill.ts';
import { describeRunDifference, type ChangeScope } from './run-difference.ts';
import { nameStepBrokers } from '../../../results/timeline/step-brokers.ts';

/** `index` is that of a step's record in the run that the what-if changes. `label` has the words of a suggestion. */
export type WhatIfChange = { readonly label?: string } &
  /** `step` is one step in YAML, which names its brokers by number. */
  (
    | { readonly kind: 'act'; readonly atMs: number; readonly step: string }
    | { readonly kind: 'skip'; readonly index: number }
    | { readonly kind: 'delay'; readonly index: number; readonly byMs: number }
    | { readonly kind: 'replace'; readonly index: number; readonly verb: string }
    /** The producer uses acks=1, and `node` is cut off shortly before the step makes it fail. */
    | { readonly kind: 'expose'; readonly index: number; readonly setting: DrillSetting; readonly node: string }
    | { readonly kind: 'setting'; readonly setting: DrillSetting; readonly value: string; readonly definition: unknown }
    /** `patch` is merged into the drill file. */
    | { readonly kind: 'edit'; readonly patch: YamlMap; readonly label: string }
  );

/** `label` completes the words "What if". */
export type SuggestedChange = { readonly label: string; readonly change: WhatIfChange };

export type SimulationRequest = {
  readonly source: string;
  readonly seed: number;
  /** `steps` are those of the run that `source` and `seed` gave. */
  readonly whatIf?: { readonly change: WhatIfChange; readonly steps: readonly DrillStepRecord[] };
};

export type PresetChoice = Pick<ProducerPresetView, 'name' | 'summary' | 'definition'>;

/** `opening` is a phrase such as "without the step …". `position` is the changed action's place in the new file. */
export type Fork = {
  readonly change: WhatIfChange;
  readonly atMs: number;
  readonly opening: string;
  readonly position: number | null;
};

export type SimulatedRun = {
  readonly run: DrillRunRecord & { readonly verdict: DrillVerdict };
  /** Null unless the run is a what-if. */
  readonly fork: Fork | null;
  /** The built-in presets. */
  readonly presets: readonly PresetChoice[];
};

export type SimulationResponse = { readonly simulatedRun: SimulatedRun } | { readonly refusal: ErrorResponse };

/** Returns why a new step cannot begin at a time, or null if it can. */
export function explainNoAction(steps: readonly DrillStepRecord[], atMs: number): string | null {
  if (atMs < (steps[0]?.startMs ?? Infinity)) return 'the drill has not begun';
  return atMs < findStepsEndMs(steps) ? null : 'the steps are over';
}

export const findStepsEndMs = (steps: readonly DrillStepRecord[]): number =>
  Math.max(0, ...steps.map(({ startMs, endMs, isCleanUp }) => (isCleanUp ? 0 : (endMs ?? startMs))));

export const positionOf = ({ index, position = index }: DrillStepRecord): number => position;

export type RecordedAction = Pick<DrillStepRecord, 'index' | 'startMs' | 'text' | 'detail'> & {
  /** A repair is `unneeded` if the failure that it would end was skipped. */
  readonly state: 'done' | 'skipped' | 'unneeded' | 'impossible' | 'clean-up';
};

/** Lists what a run did, without its waits. */
export function listActions(steps: readonly DrillStepRecord[]): readonly RecordedAction[] {
  return steps
    .filter((step) => !isWaitStep(step) || step.isSkipped)
    .map((step) => {
      const { index, startMs, miss } = step;
      const text = nameStepBrokers(step);
      const detail = miss?.kind === 'failedAction' ? miss.reason : step.detail;
      return { index, startMs, text, state: findActionState(step, steps), detail: text.includes(detail) ? '' : detail };
    });
}

function findActionState(step: DrillStepRecord, steps: readonly DrillStepRecord[]): RecordedAction['state'] {
  if (step.isCleanUp) return 'clean-up';
  if (step.isSkipped) return 'skipped';
  if (step.outcome !== 'failed' && step.miss?.kind !== 'failedAction') return 'done';
  // A skipped step resolves no roles, but a what-if has written its brokers into its text.
  const nodes = (step.roles ?? []).map(([, node]) => new RegExp(`\\b${node}\\b`));
  const previous = steps
    .filter((each) => each.index < step.index && (each.isSkipped || !isWaitStep(each)))
    .findLast((each) => nodes.some((node) => node.test(nameStepBrokers(each))));
  return step.kind === 'repair' && previous?.isSkipped ? 'unneeded' : 'impossible';
}

const failureVerbs = { kill: 'Kill', stop: 'Stop cleanly', freeze: 'Freeze', powerOff: 'Power off' };

export const findFailureVerb = (step: YamlMap): string | undefined =>
  Object.keys(failureVerbs).find((verb) => verb in step);

/** Lists the other ways in which the brokers of a step can fail. */
export function listReplacements(source: string, record: DrillStepRecord): readonly { verb: string; label: string }[] {
  const own = record.isCleanUp ? undefined : findFailureVerb(readEditedDrill(source)?.steps[positionOf(record)] ?? {});
  return Object.entries(failureVerbs).flatMap(([verb, label]) =>
    own === undefined || verb === own ? [] : { verb, label: `${label} instead` },
  );
}

/** Smaller shifts come from the drill's own start and polling. */
const shiftMsMin = 250;

/** Describes the differences between the steps of two runs besides the change itself, or returns null. */
export function describeSideEffects(
  parent: readonly DrillStepRecord[],
  steps: readonly DrillStepRecord[],
): string | null {
  const listOwn = (all: readonly DrillStepRecord[]) => listActions(all).filter(({ state }) => state !== 'clean-up');
  const [before, after] = [listOwn(parent), listOwn(steps)];
  const offsetMs = (steps[0]?.startMs ?? 0) - (parent[0]?.startMs ?? 0);
  // A what-if gives its actions fixed times and brokers, so only steps that take turns can drift.
  const isScheduled = steps.some(({ position, isSkipped }) => position !== undefined || isSkipped);
  const effects = after.flatMap(({ text, state, startMs }, place) => {
    if (state === 'impossible' && !before.some((each) => each.text === text && each.state === state))
      return `the ${quoteStep(text)} became impossible`;
    const old = before[place];
    if (isScheduled || old === undefined || before.length !== after.length) return [];
    if (old.text !== text) return `the ${quoteStep(old.text)} became the ${quoteStep(text)}`;
    const shiftMs = startMs - offsetMs - old.startMs;
    return Math.abs(shiftMs) < shiftMsMin ? [] : `the ${quoteStep(text)} came ${formatShift(shiftMs)}`;
  });
  const endShiftMs = findStepsEndMs(steps) - offsetMs - findStepsEndMs(parent);
  if (Math.abs(endShiftMs) >= shiftMsMin) effects.push(`the steps ended ${formatShift(endShiftMs)}`);
  return effects.length === 0 ? null : `${capitalize(formatList(effects))}.`;
}

const formatShift = (ms: number): string => `${formatDuration(Math.abs(ms))} ${ms < 0 ? 'earlier' : 'later'}`;

/** Names a step, whose text may itself have quotation marks. */
export const quoteStep = (text: string): string => `step “${text.replace(/“(.*?)”/g, '‘$1’')}”`;

/** States in one sentence what a what-if gains and loses against the run from which it parted. */
export function describeTrade(parent: SimulatedRun, { run, fork }: SimulatedRun): string {
  const added = run.steps.find((step) => positionOf(step) === fork?.position);
  if (added?.miss?.kind === 'failedAction') return `The ${quoteStep(added.text)} failed: ${added.miss.reason}.`;
  return describeRunDifference(
    parent.run.verdict,
    run.verdict,
    fork?.opening,
    fork ? findChangeScope(fork.change) : {},
  );
}

export function findChangeScope(change: WhatIfChange): ChangeScope {
  if (change.kind === 'setting') return findSettingScope(change.setting);
  if (change.kind === 'expose') return { shiftsTiming: true };
  if (change.kind !== 'edit') return {};
  return { shiftsTiming: true, isOfClient: !('topics' in change.patch), consumer: findChangedConsumer(change) };
}

/** Returns the name of a group or copier if the change edits nothing else. */
export function findChangedConsumer(change: WhatIfChange | undefined): string | undefined {
  if (change?.kind !== 'edit' || Object.keys(change.patch).length > 1) return undefined;
  const names = Object.keys(asYamlMap(change.patch['groups'] ?? change.patch['copiers']));
  return names.length === 1 ? names[0] : undefined;
}

export const findSettingScope = ({ kind, of }: DrillSetting): ChangeScope =>
  kind === 'preset' ? { shiftsTiming: true, isOfClient: true, producer: of } : { shiftsTiming: true };

/** The outcomes on which the simulation and real brokers should agree, although their counts depend on timing. */
export const confirmedMeasures = { lost: 'lost', duplicated: 'duplicated', failed: 'refused' } as const;

/** A what-if names its brokers by number, so another cluster must begin with the same controller and replicas. */
function withRecordedPlacement(file: EditedDrill, { snapshot, deltas }: DrillRunRecord): EditedDrill {
  const states = deltas.flatMap(({ delta }) => delta.partitions ?? []);
  const topics = Object.entries(file.topics).map(([name, topic]): [string, EditedTopic] => {
    // With the same controller and seed, these keys already give the same placement.
    if (topic.replicas || topic.leadBy || topic.without || topic.rotateLeaders) return [name, topic];
    const replicas = Array.from({ length: resolveTopicSize(topic).partitions }, (_, index) =>
      states.find((each) => each.topic === name && each.partition === index)?.replicas.map(({ brokerId }) => brokerId),
    );
    return [name, replicas.every((ids) => ids !== undefined) ? { ...topic, replicas } : topic];
  });
  const { leaderId } = snapshot.quorum;
  const cluster = { ...file.cluster, ...(leaderId !== null && { activeController: leaderId }) };
  return { ...file, cluster, topics: Object.fromEntries(topics) };
}

/**
 * Returns the drill file of a what-if, which expects the outcomes that the simulation had. Its title also names the changes
 * of the `earlier` runs that it builds on.
 */
export function writeWhatIfFile({ run, fork }: SimulatedRun, earlier: readonly SimulatedRun[] = []): string {
  const { source, title, verdict } = run;
  if (fork === null || (fork.change.kind === 'setting' && fork.change.setting.kind === 'remedy')) return source;
  const expect = [...Object.keys(confirmedMeasures), 'violations'].flatMap((measure): [string, unknown][] => {
    const count = verdict.measures[measure] ?? null;
    const isMeasurable = count !== null && (measure === 'violations' || verdict.producers.length > 0);
    return isMeasurable ? [[measure, count === 0 ? 0 : { atLeast: 1 }]] : [];
  });
  const file = withRecordedPlacement(requireEditedDrill(readYamlMap(source)), run);
  const openings = [...earlier.flatMap((each) => each.fork?.opening ?? []), fork.opening];
  return updateYaml(source, {
    ...file,
    title: `${title}, ${formatList(openings)}`,
    expect: Object.fromEntries(expect),
  });
}
