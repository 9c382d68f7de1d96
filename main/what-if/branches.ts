// The types and the sentences of branches. A branch is a drill file that repeats a simulated run up to a moment, and then
// differs from it. The module does no I/O.

import type { ErrorResponse } from '../contract/contract.ts';
import {
  failedActionDetail,
  type DrillRunRecord,
  type DrillStepRecord,
  type DrillVerdict,
} from '../contract/drill-views.ts';
import type { ProducerPresetView } from '../contract/producer-views.ts';
import { asYamlMap, readYamlMap, updateYaml } from '../serde/yaml/edit-yaml.ts';
import type { DrillSetting } from './drill-variants.ts';
import { describeRunDifference } from './run-difference.ts';

/** `index` is that of a step's record in the run that is branched. */
export type BranchChange =
  /** `step` is one step in YAML, which names its brokers by number. */
  | { readonly kind: 'act'; readonly atMs: number; readonly step: string }
  | { readonly kind: 'skip'; readonly index: number }
  | { readonly kind: 'delay'; readonly index: number; readonly byMs: number }
  | { readonly kind: 'setting'; readonly setting: DrillSetting; readonly value: string; readonly definition: unknown };

export type SimulationRequest = {
  readonly source: string;
  readonly seed: number;
  /** `steps` are those of the run that `source` and `seed` gave. */
  readonly branch?: { readonly change: BranchChange; readonly steps: readonly DrillStepRecord[] };
};

export type PresetChoice = Pick<ProducerPresetView, 'name' | 'summary' | 'definition'>;

export type Future = {
  readonly run: DrillRunRecord & { readonly verdict: DrillVerdict };
  /** Null unless the run is a branch. `opening` is a phrase such as "without the step …". */
  readonly fork: {
    readonly change: BranchChange;
    readonly atMs: number;
    readonly opening: string;
    readonly position: number | null;
  } | null;
  /** The built-in presets. */
  readonly presets: readonly PresetChoice[];
};

export type SimulationResponse = { readonly future: Future } | { readonly refusal: ErrorResponse };

/** Returns why a new step cannot begin at a time, or null if it can. */
export function explainNoAction(steps: readonly DrillStepRecord[], atMs: number): string | null {
  if (atMs < (steps[0]?.startMs ?? Infinity)) return 'the drill has not begun';
  return atMs < findStepsEndMs(steps) ? null : 'the steps are over';
}

export const findStepsEndMs = (steps: readonly DrillStepRecord[]): number =>
  Math.max(0, ...steps.map(({ startMs, endMs }) => endMs ?? startMs));

/** Names a step, whose text may itself have quotation marks. */
export const quoteStep = (text: string): string => `step “${text.replace(/“(.*?)”/g, '‘$1’')}”`;

/** States in one sentence what a branch gains and loses against the run from which it parted. */
export function describeTrade(parent: Future, { run, fork }: Future): string {
  const added = run.steps.find(({ index, position = index }) => position === fork?.position);
  if (added?.detail.startsWith(failedActionDetail) === true)
    return `The ${quoteStep(added.text)} failed${added.detail.slice(failedActionDetail.length)}.`;
  return describeRunDifference(parent.run.verdict, run.verdict, fork?.opening);
}

/** The outcomes on which the simulation and real brokers should agree, although their counts depend on timing. */
export const confirmedMeasures = { lost: 'lost', duplicated: 'duplicated', failed: 'refused' } as const;

/** Returns the drill file of a branch, which expects the outcomes that the simulation had. */
export function writeBranchFile({ run: { source, title, verdict }, fork }: Future): string {
  if (fork === null) return source;
  const expect = [...Object.keys(confirmedMeasures), 'violations'].flatMap((measure): [string, unknown][] => {
    const count = verdict.measures[measure] ?? null;
    const isMeasurable = count !== null && (measure === 'violations' || verdict.producers.length > 0);
    return isMeasurable ? [[measure, count === 0 ? 0 : { atLeast: 1 }]] : [];
  });
  const file = asYamlMap(readYamlMap(source));
  return updateYaml(source, { ...file, title: `${title}, ${fork.opening}`, expect: Object.fromEntries(expect) });
}
