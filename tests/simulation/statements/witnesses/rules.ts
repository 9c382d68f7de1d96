// The form of the witness's rules. Each has a name, by which falsehoods.ts gives it a falsehood to reject.

import { assertDefined } from '../../../../main/core/assert.ts';
import type { ActRecord, Row, StatedResult, Truth } from './act-record.ts';

/** Returns a description of each false statement. */
export type Rule<Input = ActRecord> = (input: Input) => readonly string[];
export type Rules<Input = ActRecord> = Readonly<Record<string, Rule<Input>>>;
export type Objection = { readonly rule: string; readonly text: string };

/** One or several descriptions of false statements, where `false` represents a true one. */
export type Problems = string | false | readonly (string | false)[];

export const listProblems = (problems: Problems): string[] => [problems].flat().filter((each) => each !== false);

export const applyRules = <Input>(rules: Rules<Input>, input: Input): Objection[] =>
  Object.entries(rules).flatMap(([rule, check]) => check(input).map((text) => ({ rule, text })));

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** The input of the rules that also check the results of real brokers and libraries. */
export type RowsAndTruths = { readonly truths: readonly Truth[]; readonly rows: readonly Row[] };

/** All processes with one client id, and their rows. */
export type Producer = RowsAndTruths & { readonly plan: Truth['plan'] };

export const listProducers = ({ truths, rows }: RowsAndTruths): Producer[] =>
  [...Map.groupBy(truths, ({ plan }) => plan.clientId)].map(([clientId, own]) => ({
    plan: assertDefined(own[0], 'a producer').plan,
    truths: own,
    rows: rows.filter(({ role, name }) => role === 'producer' && name === clientId),
  }));

export const forEachProducer =
  (check: (producer: Producer) => Problems): Rule<RowsAndTruths> =>
  (input) =>
    listProducers(input).flatMap((each) => listProblems(check(each)).map((text) => `${each.plan.clientId}: ${text}`));

export const forEachResult =
  (check: (result: StatedResult, act: ActRecord) => Problems): Rule =>
  (act) =>
    act.results.flatMap((result) => listProblems(check(result, act)));
