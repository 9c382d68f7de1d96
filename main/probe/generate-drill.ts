// Turns a fault that was injected into a user's program into a drill file (a scripted failure scenario), which the user
// can keep as a regression test.

import { stringify } from 'yaml';
import { isLogMomentKind, waitsForRequest } from '../contract/moment-kinds.ts';
import type { DeliveryGuarantee, ProbeFaultResult, ProbeFinding, ProbeReport } from '../contract/probe-views.ts';
import { describeInjectedFault } from '../results/words/probe-words.ts';
import { capitalize } from '../core/text/format.ts';
import { estimateFailureRate } from './diagnose-cause.ts';
import {
  chooseTopicConfigs,
  countsIds,
  toDrillFileProgramSettings,
  type ProgramPlan,
} from '../drills/program-under-test/program-plan.ts';
import { withoutValues } from '../drills/program-under-test/secret-values.ts';

const expectationsByGuarantee: Readonly<Record<DeliveryGuarantee, Readonly<Record<string, number>>>> = {
  'at-least-once': { recordsLost: 0, standstills: 0 },
  'exactly-once': { recordsLost: 0, recordsTwice: 0, standstills: 0 },
  'at-most-once': { recordsTwice: 0, standstills: 0 },
};

export function listExpectations(promise: DeliveryGuarantee, plan: ProgramPlan): Readonly<Record<string, number>> {
  return {
    ...(countsIds(plan) ? expectationsByGuarantee[promise] : { standstills: 0 }),
    ...(plan.verify === null ? {} : { verifyFailures: 0 }),
  };
}

/**
 * The acceptable probability of a generated regression test missing the bug. This value determines how many times the
 * test injects the fault, up to `triesMax`.
 */
const missRate = 0.002;
const triesMax = 40;
/** A warning rests on a single observation, so its probability is unknown. */
const warningTries = 5;
const measureByWarning = {
  replay: 'recordsReplayed',
  reordered: 'reordered',
  exit: 'exits',
  stall: 'standstills',
  'open-transaction': 'standstills',
  recovery: 'standstills',
  'offset-gap': 'exits',
  'null-record': 'exits',
  aborted: 'abortedHandled',
} as const;

/** Returns the YAML of a regression test for the first bug or warning in `report`, or null if it has neither. */
export function generateDrillForFirstBug(report: ProbeReport, plan: ProgramPlan, partitions: number): string | null {
  const [finding] = listTestableFindings(report);
  if (finding === undefined) return null;
  const [first] = finding.moments;
  if (first !== undefined) return generateDrillForFault(report, plan, partitions, first);
  // This finding has no fault to replay: the program was simply observed committing before it wrote its output.
  // Generate a test that checks for such early commits.
  return formatDrill(report, plan, partitions, {
    title: finding.title,
    teaches: describePurpose(finding.title),
    story: `${finding.why} ${finding.advice}`,
    steps: [{ programWorks: plan.name }],
    expect: { earlyCommits: 0 },
  });
}

/**
 * Returns the YAML of a regression test that injects the same fault as `report.moments[index]`, or null if the index is
 * out of range.
 */
export function generateDrillForFault(
  report: ProbeReport,
  plan: ProgramPlan,
  partitions: number,
  index: number,
): string | null {
  const found = report.moments[index];
  if (found === undefined) return null;
  const finding = listTestableFindings(report).find(({ moments }) => moments.includes(index));
  // Without ids, only the `verify` command can notice aborted records.
  const warnings = [...(found.warnings ?? []), ...(found.notes ?? [])].filter(
    ({ kind }) => kind !== 'aborted' || countsIds(plan),
  );
  const kept = `The program keeps ${report.promise} at this moment.`;
  return formatDrill(report, plan, partitions, {
    title: capitalize(describeInjectedFault(found.moment)),
    teaches: finding === undefined ? kept : describePurpose(finding.title),
    story: finding === undefined ? kept : `${finding.why} ${finding.advice}`,
    steps: [{ disturb: { ...faultStep(plan.name, found, report), ...repetitionOf(found, report.promise) } }],
    expect: {
      ...listExpectations(report.promise, plan),
      ...Object.fromEntries(warnings.map(({ kind }) => [measureByWarning[kind], 0])),
    },
  });
}

function listTestableFindings({ findings, warnings, notes }: ProbeReport): readonly ProbeFinding[] {
  return [...findings, ...warnings, ...notes.filter(({ moments }) => moments.length > 0)];
}

/** The drill prints this even after the bug is fixed, so it must not read like a diagnosis of the current run. */
const describePurpose = (title: string): string => `This drill tests for an earlier finding of the probe: “${title}”.`;

type DrillParts = Readonly<Record<'title' | 'teaches' | 'story' | 'steps' | 'expect', unknown>>;

function formatDrill(
  { engine }: ProbeReport,
  plan: ProgramPlan,
  partitions: number,
  { steps, expect, ...texts }: DrillParts,
): string {
  const { name, inputs, outputs, port } = plan;
  const cluster = {
    ...(port === null ? {} : { port }),
    ...(engine?.name === 'apache-kafka' ? { engine: `apache-kafka@${engine.version}` } : {}),
  };
  return stringify(
    {
      name: 'found',
      ...texts,
      ...(Object.keys(cluster).length === 0 ? {} : { cluster }),
      topics: Object.fromEntries(
        [...inputs, ...outputs].map((each) => [each, { partitions, configs: chooseTopicConfigs(plan, each) }]),
      ),
      programs: { [name]: toDrillFileProgramSettings(withoutValues(plan)) },
      steps,
      expect,
    },
    { lineWidth: 120, aliasDuplicateObjects: false },
  );
}

/**
 * Returns the settings that make a regression test repeat its fault. For example, `{ tries: 10, until: 'recordsLost' }`
 * injects it up to 10 times and stops once a record is lost. Rarer bugs get more tries.
 */
function repetitionOf(found: ProbeFaultResult, promise: DeliveryGuarantee) {
  const [warning] = found.warnings ?? [];
  // A stretch of log involves no race.
  if (isLogMomentKind(found.moment.disturbance)) return {};
  if (found.outcome !== 'broken')
    return warning === undefined ? {} : { tries: warningTries, until: measureByWarning[warning.kind] };
  const tries = Math.min(triesMax, Math.ceil(Math.log(missRate) / Math.log(1 - estimateFailureRate(found))));
  // A failed `verify` command ends the repetition by itself.
  if (found.cause === 'verify-failed') return { tries };
  if (found.lost > 0 && promise !== 'at-most-once') return { tries, until: 'recordsLost' };
  return { tries, until: found.stoodStill ? 'standstills' : 'recordsTwice' };
}

function faultStep(program: string, { moment }: ProbeFaultResult, { conversation }: ProbeReport) {
  const { disturbance, when, api, code, followedBy } = moment;
  if (!waitsForRequest(disturbance)) return { program, by: disturbance };
  const isAtStart = conversation.find((step) => step.api === api)?.phase !== 'work';
  // The YAML writer omits undefined values.
  const second = followedBy && { request: followedBy.api, code: followedBy.code };
  return { program, by: disturbance, when, request: api, code, followedBy: second, atStart: isAtStart || undefined };
}
