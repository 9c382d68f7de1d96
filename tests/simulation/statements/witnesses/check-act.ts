// The witness of statements. It runs every rule on an act, and lists the clauses that no rule could check.

import { listRows, type ActRecord } from './act-record.ts';
import { claimRules } from './check-claims.ts';
import { clientClauseRules } from './check-client-clauses.ts';
import { clusterClauseRules } from './check-cluster-clauses.ts';
import { countRules } from './check-counts.ts';
import { headlineRules } from './check-headlines.ts';
import { findLongRecordWaitMs, groupPauseRules, producerPauseRules } from './check-pauses.ts';
import { periodRules } from './check-periods.ts';
import { readRules } from './check-reads.ts';
import { listClauses, type Clause, type ClauseRule } from './clauses.ts';
import { measureRows, type Findings } from './findings.ts';
import { applyRules, type Objection, type RowsAndTruths, type Rules } from './rules.ts';

const rowRules = { ...countRules, ...producerPauseRules };
const clauseRules = { ...clientClauseRules, ...clusterClauseRules };

/** Returns the judgment of each rule whose pattern matches a clause. */
const judgeClause = (clause: Clause): { readonly rule: string; readonly isTrue: boolean | null }[] =>
  Object.entries<ClauseRule>(clauseRules).flatMap(([rule, { pattern, isTrue }]) => {
    const match = pattern.exec(clause.text);
    return match === null ? [] : { rule, isTrue: isTrue(match.groups ?? {}, clause) };
  });

function namesClientOrFigure({ text, act }: Clause): boolean {
  const names = [...act.truths.map(({ plan }) => plan.clientId), ...act.readers.map(({ plan }) => plan.groupId)];
  return /“|(?<!acks=)\d/.test(text) || names.some((name) => text.startsWith(`${name} `) || text.endsWith(` ${name}`));
}

const actRules = {
  ...groupPauseRules,
  ...readRules,
  ...headlineRules,
  ...claimRules,
  ...periodRules,
  'every clause with a client, a count or a duration has a rule': (act) =>
    listClauses(act)
      .filter((clause) => namesClientOrFigure(clause) && judgeClause(clause).length === 0)
      .map(({ text }) => `“${text}” has none`),
} satisfies Rules;

export type RuleName = keyof typeof rowRules | keyof typeof actRules | keyof typeof clauseRules;

export const ruleNames: readonly string[] = [rowRules, actRules, clauseRules].flatMap((rules) => Object.keys(rules));

const judgeClauses = (clauses: readonly Clause[]): Objection[] =>
  clauses.flatMap((clause) =>
    judgeClause(clause).flatMap(({ rule, isTrue }) => (isTrue === false ? { rule, text: `“${clause.text}”` } : [])),
  );

/** These two kinds of clauses cover connections whose process was not found, so `checkByClientId` judges them instead. */
const namesUnresolved = ({ text, act }: Clause): boolean => act.unresolvedIds?.some((id) => text.includes(id)) === true;
const sumsUnresolved = ({ text, act }: Clause): boolean =>
  (act.unresolvedIds ?? []).length > 0 && text.includes('succeeded in a retry');

export const findObjections = (act: ActRecord): Objection[] => [
  ...applyRules(rowRules, { truths: act.truths, rows: listRows(act) }),
  ...applyRules(actRules, act),
  ...judgeClauses(listClauses(act).filter((clause) => !namesUnresolved(clause) && !sumsUnresolved(clause))),
];

const describe = (objections: readonly Objection[]): string[] => [
  ...new Set(objections.map(({ rule, text }) => `[${rule}] ${text}`)),
];

export function checkAct(act: ActRecord, findings: Findings): void {
  findings.problems.push(...describe(findObjections(act)));
  measureRows({ truths: act.truths, rows: listRows(act) }, findings);
  findings.waits += act.readers.filter((reader) => findLongRecordWaitMs(reader, act) > 0).length;
  for (const clause of listClauses(act)) {
    findings.clauses += 1;
    if (judgeClause(clause).every(({ isTrue }) => isTrue === null)) findings.uncheckedClauses.push(clause.text);
  }
}

/** Checks the rows that JSON keeps if the screens show services, and the clauses about unresolved connections. */
export function checkByClientId(act: ActRecord, findings: Findings): void {
  const byClientId = { ...act, results: act.results.map((result) => ({ ...result, ...result.byClientId })) };
  const objections = [
    ...applyRules(rowRules, { truths: act.truths, rows: listRows(byClientId) }),
    ...judgeClauses(listClauses(act).filter(namesUnresolved)),
    ...judgeClauses(listClauses(byClientId).filter(sumsUnresolved)),
  ];
  findings.problems.push(...describe(objections).map((text) => `by client id: ${text}`));
}

/** Checks only the producers' rows, for a run on real brokers, which has no other truth. */
export function checkRows(input: RowsAndTruths, findings: Findings): void {
  findings.problems.push(...describe(applyRules(rowRules, input)));
  measureRows(input, findings);
}
