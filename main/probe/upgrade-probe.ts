// Brings a saved probe to today's form. Every probe that is read from a disk passes through here. A fact that an earlier
// version did not record, and that the report does not imply, stays absent.

import type { ProbeFaultResult, ProbeReport, RecordOutcome } from '../contract/probe-views.ts';
import { createProgramPlan, type ProgramPlan } from '../drills/program-under-test/program-plan.ts';

export type SavedProbeResult = {
  readonly report: ProbeReport;
  readonly plan: ProgramPlan;
  readonly partitions: number;
};

export function upgradeProbe({ report, plan, partitions }: SavedProbeResult): SavedProbeResult {
  const defaults = createProgramPlan(plan.name, { ...plan, service: report.service });
  return { report: upgradeReport(report), plan: { ...defaults, ...plan }, partitions };
}

/** The first versions had one input and one output topic, and neither warnings nor notes. */
function upgradeReport(report: ProbeReport): ProbeReport {
  const { from, to, passed, findings, moments } = report;
  const {
    inputs = [from],
    outputs = to === null ? [] : [to],
    outcome = passed ? 'passed' : findings.length > 0 ? 'broken' : 'undecided',
    warnings = [],
    notes = [],
  }: Partial<ProbeReport> = report;
  return {
    ...report,
    inputs,
    outputs,
    outcome,
    warnings,
    notes,
    moments: moments.map((each) => upgradeMoment(each, from)),
  };
}

/** The first versions tried each fault once, and expected one result for each input. */
function upgradeMoment(result: ProbeFaultResult, from: string): ProbeFaultResult {
  const { attempts = 1 }: Partial<ProbeFaultResult> = result;
  const examples = result.examples.map((example) => {
    const { topic = from, expected = 1 }: Partial<RecordOutcome> = example;
    return { ...example, topic, expected };
  });
  return { ...result, attempts, examples };
}
