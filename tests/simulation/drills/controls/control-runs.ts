// Repeats a run with its brokers and times pinned, and with a wait in place of some faults and their repairs.

import type { DrillRunRecord, DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { formatDrill, type CasualAction, type CasualDrill } from './generate-casual-drill.ts';

/** An action that took place, with the broker that its role named. */
export type PerformedAction = CasualAction & {
  readonly brokerId: number | null;
  readonly hasEffect: boolean;
  readonly startMs: number;
  readonly text: string;
};

export type ControlRun = DrillVerdict & Pick<DrillRunRecord, 'samples'>;

export class ControlRuns {
  readonly actions: readonly PerformedAction[];
  readonly #head: string;
  readonly #run: DrillRunRecord;
  readonly #controls = new Map<string, Promise<ControlRun>>();

  constructor({ head, steps }: CasualDrill, run: DrillRunRecord) {
    this.#head = head;
    this.#run = run;
    this.actions = steps.flatMap((step, index) => {
      const record = run.steps[index];
      if ('waitMs' in step || record === undefined) return [];
      const broker = step.role === null ? null : (record.roles?.[0]?.[1] ?? null);
      // A start fails if it cannot wait for its broker's registration, although the process runs.
      const hasStarted = step.verb === 'start' && broker !== null;
      // A change that timed out can take effect once the quorum is back, and the control runs show whether it did.
      const mayBeApplied = record.detail.includes('may still be applied');
      if (record.miss !== undefined && !hasStarted && !mayBeApplied) return [];
      const brokerId = broker === null ? null : Number(/\d+$/.exec(broker)?.[0]);
      const hasEffect = record.hasNoEffect !== true;
      return { ...step, brokerId, hasEffect, startMs: record.startMs, text: step.format(broker ?? '') };
    });
  }

  get faults(): readonly PerformedAction[] {
    return this.actions.filter(({ isRepair }) => !isRepair);
  }

  /** Returns the run that has only these faults. */
  keep(faults: readonly PerformedAction[]): Promise<ControlRun> {
    const kept = this.actions.filter(({ fault }) => faults.some((each) => each.fault === fault));
    const ownSteps = this.#run.steps.filter(({ isCleanUp }) => isCleanUp !== true);
    const originMs = ownSteps[0]?.startMs ?? 0;
    const since = (atMs: number): string => `${Math.max(1, Math.round(atMs - originMs))}ms`;
    const source = formatDrill(this.#head, [
      ...kept.map(({ text, startMs }) => `${text}, after: ${since(startMs)}, optional: true`),
      `wait: ${since(ownSteps.at(-1)?.endMs ?? 0)}`,
    ]);
    const control = this.#controls.get(source) ?? this.#simulate(source);
    this.#controls.set(source, control);
    return control;
  }

  async #simulate(source: string): Promise<ControlRun> {
    const run = await simulateDrill({ plan: planDrill(source, 'the control run'), seed: this.#run.seed });
    return { ...assertDefined(run.verdict, 'the verdict of a control run'), samples: run.samples };
  }
}
