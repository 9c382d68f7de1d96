// Converts a probe trial that a program failed into a drill file, which serves as the program's regression test.

import { stringify } from 'yaml';
import type { DeliveryGuarantee, ProbeMomentResult, ProbeReport } from '../../contract/probe-views.ts';
import { describeProbeTrial } from '../timeline/probe-words.ts';
import { programDrillEntry, type ProgramPlan } from '../program/program-plan.ts';

export const expectationsByGuarantee: Readonly<Record<DeliveryGuarantee, Readonly<Record<string, number>>>> = {
  'at-least-once': { recordsLost: 0, standstills: 0 },
  'exactly-once': { recordsLost: 0, recordsTwice: 0, standstills: 0 },
  'at-most-once': { recordsTwice: 0, standstills: 0 },
};

/** Returns the drill for the first trial of the first finding, or null if there are no findings. */
export function generateDrillForFirstFinding(
  report: ProbeReport,
  plan: ProgramPlan,
  partitions: number,
): string | null {
  const first = report.findings[0]?.moments[0];
  return first === undefined ? null : generateDrillForProbeTrial(report, plan, partitions, first);
}

/** Returns the drill for the trial at `index` in the report's `moments`, or null if there is none. */
export function generateDrillForProbeTrial(
  report: ProbeReport,
  plan: ProgramPlan,
  partitions: number,
  index: number,
): string | null {
  const found = report.moments[index];
  if (found === undefined) return null;
  const finding = report.findings.find(({ moments }) => moments.includes(index));
  const kept = `The program keeps ${report.promise} at this moment.`;
  const topic = { partitions, configs: { 'message.timestamp.type': 'LogAppendTime' } };
  const { name, inputs, outputs, port } = plan;
  return stringify(
    {
      name: 'found',
      title: capitalize(describeProbeTrial(found.moment)),
      teaches: finding === undefined ? kept : `${finding.title}.`,
      story: finding === undefined ? kept : `${finding.why} ${finding.advice}`,
      ...(port === null ? {} : { cluster: { port } }),
      topics: Object.fromEntries([...inputs, ...outputs].map((each) => [each, topic])),
      programs: { [name]: programDrillEntry(plan) },
      steps: [{ disturb: disturbStep(name, found, report) }],
      expect: expectationsByGuarantee[report.promise],
    },
    { lineWidth: 120, aliasDuplicateObjects: false },
  );
}

function disturbStep(program: string, { moment }: ProbeMomentResult, { conversation }: ProbeReport) {
  const { disturbance, when, api } = moment;
  const isAtStart = conversation.find((step) => step.api === api)?.phase === 'start';
  return { program, by: disturbance, when, request: api, ...(isAtStart ? { atStart: true } : {}) };
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
