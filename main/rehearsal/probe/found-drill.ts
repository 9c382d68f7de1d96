// Generates drill files from the results of a probe. Such a drill serves as a regression test for the user's program.

import { stringify } from 'yaml';
import type { DeliveryGuarantee, ProbeMomentResult, ProbeReport } from '../../contract/probe-views.ts';
import { describeProbeTrial } from '../timeline/probe-words.ts';
import { capitalize } from '../timeline/format.ts';
import { estimateFailureRate } from './explain.ts';
import { programDrillEntry, type ProgramPlan } from '../program/program-plan.ts';

export const expectationsByGuarantee: Readonly<Record<DeliveryGuarantee, Readonly<Record<string, number>>>> = {
  'at-least-once': { recordsLost: 0, standstills: 0 },
  'exactly-once': { recordsLost: 0, recordsTwice: 0, standstills: 0 },
  'at-most-once': { recordsTwice: 0, standstills: 0 },
};

/**
 * The target probability that a generated drill misses the bug. It determines how often the drill repeats its fault, up
 * to `triesMax` times.
 */
const missRate = 0.002;
const triesMax = 40;

/** Returns a drill that reproduces the report's first finding, or null if there are no findings. */
export function generateDrillForFirstFinding(
  report: ProbeReport,
  plan: ProgramPlan,
  partitions: number,
): string | null {
  const [finding] = report.findings;
  if (finding === undefined) return null;
  const [first] = finding.moments;
  if (first !== undefined) return generateDrillForProbeTrial(report, plan, partitions, first);
  // The finding has no failed trial to repeat: the program was only seen to commit before writing its output. Generate
  // a drill that checks for such early commits.
  return formatDrill(plan, partitions, {
    title: finding.title,
    teaches: `${finding.title}.`,
    story: `${finding.why} ${finding.advice}`,
    steps: [{ programWorks: plan.name }],
    expect: { earlyCommits: 0 },
  });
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
  return formatDrill(plan, partitions, {
    title: capitalize(describeProbeTrial(found.moment)),
    teaches: finding === undefined ? kept : `${finding.title}.`,
    story: finding === undefined ? kept : `${finding.why} ${finding.advice}`,
    steps: [{ disturb: { ...disturbStep(plan.name, found, report), ...repetitionOf(found, report.promise) } }],
    expect: expectationsByGuarantee[report.promise],
  });
}

type DrillParts = Readonly<Record<'title' | 'teaches' | 'story' | 'steps' | 'expect', unknown>>;

function formatDrill(plan: ProgramPlan, partitions: number, { steps, expect, ...texts }: DrillParts): string {
  const topic = { partitions, configs: { 'message.timestamp.type': 'LogAppendTime' } };
  const { name, inputs, outputs, port } = plan;
  return stringify(
    {
      name: 'found',
      ...texts,
      ...(port === null ? {} : { cluster: { port } }),
      topics: Object.fromEntries([...inputs, ...outputs].map((each) => [each, topic])),
      programs: { [name]: programDrillEntry(plan) },
      steps,
      expect,
    },
    { lineWidth: 120, aliasDuplicateObjects: false },
  );
}

/**
 * Returns the `tries` and `until` settings of the generated drill. The less often the trial failed in the probe, the
 * more tries the drill gets.
 */
function repetitionOf(found: ProbeMomentResult, promise: DeliveryGuarantee) {
  if (found.outcome !== 'broken') return {};
  const tries = Math.min(triesMax, Math.ceil(Math.log(missRate) / Math.log(1 - estimateFailureRate(found))));
  if (found.lost > 0 && promise !== 'at-most-once') return { tries, until: 'recordsLost' };
  return { tries, until: found.stoodStill ? 'standstills' : 'recordsTwice' };
}

function disturbStep(program: string, { moment }: ProbeMomentResult, { conversation }: ProbeReport) {
  const { disturbance, when, api } = moment;
  const isAtStart = conversation.find((step) => step.api === api)?.phase === 'start';
  return { program, by: disturbance, when, request: api, ...(isAtStart ? { atStart: true } : {}) };
}
