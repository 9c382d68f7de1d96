// Records the trials of one moment on a real program, and judges such a recording with the probe's own functions.

import { readFileSync, writeFileSync } from 'node:fs';
import type { DeliveryGuarantee, ProbeMoment } from '../../../../main/contract/probe-views.ts';
import { runFaultTrial } from '../../../../main/drills/program-under-test/faults/fault-trial.ts';
import type { ProgramUnderTest } from '../../../../main/drills/program-under-test/program-under-test.ts';
import {
  countOutcomes,
  type InputRecordWithOutput,
} from '../../../../main/drills/program-under-test/record-outcomes.ts';
import type { FaultTrialResult } from '../../../../main/drills/program-under-test/trial-result.ts';
import type { TestedProgramTraits } from '../../../../main/probe/common/program-library.ts';
import { buildFindings } from '../../../../main/probe/diagnose-cause.ts';
import {
  combineFaultAttempts,
  needsAnotherAttempt,
  type FaultAttemptContext,
} from '../../../../main/probe/fault-attempts.ts';
import { describeTraits } from '../../../../main/probe/program-traits.ts';

type RecordedAttempt = Omit<FaultTrialResult, 'count'> & { readonly records: readonly InputRecordWithOutput[] };

export type Recording = Pick<FaultAttemptContext, 'commitsEarly' | 'commits' | 'producers'> & {
  readonly moment: ProbeMoment;
  readonly traits: TestedProgramTraits;
  /** The usual numbers of results per record, as entries of a topic and a count. */
  readonly patterns: readonly (readonly (readonly [string | null, number])[])[];
  readonly attempts: readonly RecordedAttempt[];
};

/** A trial has up to thousands of records and commits, nearly all of them alike. */
const sampleSize = 8;

export function judgeRecording(recording: Recording, promise: DeliveryGuarantee) {
  const { moment, traits, commitsEarly, commits, producers } = recording;
  const patterns = recording.patterns.map((entries) => new Map(entries));
  const rules = { patterns, countsDuplicates: promise !== 'at-least-once' };
  const attempts = recording.attempts.map(({ records, ...attempt }) => ({
    ...attempt,
    count: () => countOutcomes(records, rules, new Map()),
  }));
  const context: FaultAttemptContext = {
    promise,
    commitsEarly,
    commits,
    producers,
    hasSeveralPatterns: patterns.length > 1,
    isOrderOpen: commitsEarly,
    commitsOnTimer: false,
    knownCauses: new Set(),
    habits: { reorders: traits.reorders === true, exits: false },
    isStallKnown: false,
  };
  const result = combineFaultAttempts(moment, attempts, context, 0);
  return {
    result,
    findings: buildFindings([result], traits, commitsEarly),
    isComplete: !needsAnotherAttempt(moment, attempts, context),
  };
}

/** Keeps the first records with exactly one result, and the first ones with another number of results. */
function sampleRecords(records: readonly InputRecordWithOutput[]): readonly InputRecordWithOutput[] {
  const usual = records.filter(({ results }) => results.length === 1);
  const unusual = records.filter(({ results }) => results.length !== 1);
  const sample = new Set([...usual.slice(0, sampleSize), ...unusual.slice(0, sampleSize)]);
  return records.filter((record) => sample.has(record));
}

/** Repeats the moment on a started program for as long as a probe would. */
export async function recordMoment(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  promise: DeliveryGuarantee,
): Promise<Recording> {
  const { ledger, requestLog, commitOrder } = program;
  const traits = describeTraits(program, [], program.counts().outOfOrder > 0);
  const attempts: RecordedAttempt[] = [];
  const toRecording = (): Recording => ({
    moment,
    // The other hints include the program's path on this machine.
    traits: { ...traits, hints: traits.hints.slice(0, 1) },
    patterns: ledger.rules.patterns.map((pattern) => [...pattern]),
    commitsEarly: commitOrder.hasEarlyCommits,
    commits: requestLog.commits.slice(-sampleSize),
    producers: [...requestLog.writes.values()],
    attempts,
  });
  while (!judgeRecording(toRecording(), promise).isComplete) {
    const earlier = new Set(program.settledRecords);
    const { count: _count, ...attempt } = await runFaultTrial(program, moment, false);
    const records = program.settledRecords.filter((record) => !earlier.has(record));
    attempts.push({ ...attempt, records: sampleRecords(records.map((record) => ledger.evidence(record))) });
    if (!program.keepsOwnPositions) commitOrder.compare(ledger.records, requestLog.commits);
  }
  return toRecording();
}

const fileOf = (name: string): URL => new URL(`${name}.jsonl`, import.meta.url);

/** The file has one line for the program, and then one for each attempt. */
export function saveRecording(name: string, { attempts, ...program }: Recording): void {
  writeFileSync(fileOf(name), [program, ...attempts].map((line) => `${JSON.stringify(line)}\n`).join(''));
}

export function loadRecording(name: string): Recording {
  const [program = '', ...attempts] = readFileSync(fileOf(name), 'utf8').trim().split('\n');
  return {
    ...(JSON.parse(program) as Omit<Recording, 'attempts'>),
    attempts: attempts.map((line) => JSON.parse(line) as RecordedAttempt),
  };
}
