// Checks the answer of a bundled drill in every form of its result, and that it disappears with its evidence.

import { expect } from 'vitest';
import type { DrillRunRecord, DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { answerQuestion } from '../../../../main/drills/answers/answer-question.ts';
import { summarizeDrillPlan } from '../../../../main/drills/drill-library.ts';
import type { DrillPlan } from '../../../../main/drills/planning/drill-plan.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { renderCardHtml } from '../../../../main/drills/report/card-html.ts';
import { renderJunitReport } from '../../../../main/drills/report/junit-report.ts';
import { briefVerdictText } from '../../../../main/drills/report/verdict-text.ts';
import { keepRecordedRoles } from '../../../../main/drills/common/what-if/recorded-roles.ts';
import { buildAnswerCard } from '../../../../main/results/words/drill-card.ts';
import { escapeMarkup } from '../../../../main/results/words/escape-markup.ts';

export function checkAnswer(plan: DrillPlan, run: DrillRunRecord & { readonly verdict: DrillVerdict }): void {
  const { verdict, steps } = run;
  const answerWith = (changes: Partial<DrillVerdict>, source?: string) =>
    answerQuestion(source === undefined ? plan : planDrill(source, 'a copy'), { ...verdict, ...changes }, steps);
  if (plan.incident !== null || plan.name.endsWith('-remedy')) return expect(answerWith({}, plan.source)).toBeNull();

  const { question, sentence } = verdict.answer ?? expect.fail('the run has no answer');
  const card = buildAnswerCard(verdict);
  expect([question, card.headline]).toEqual([summarizeDrillPlan(plan).question, sentence]);
  expect(card.answer?.figures.map(({ text }) => text)).not.toContain('unknown');
  expect(briefVerdictText(verdict)).toContain(`${question}\n${sentence}\n`);
  for (const report of [renderCardHtml(card), renderJunitReport([run])])
    expect(report).toContain(escapeMarkup(sentence));

  expect(answerWith({}, keepRecordedRoles(run))).toEqual(verdict.answer);
  expect(answerWith({}, plan.source.replace(/^steps:\n/m, '$&  - wait: 1s\n'))).toBeNull();
  expect(answerWith({ passed: false, failure: 'the run was stopped' })).toBeNull();
  expect(answerWith({ measures: {} })).toBeNull();
  expect(answerWith({ measures: { ...verdict.measures, 'skipped.other': 1 } })).toBeNull();
  const userImpact = { summary: 'Your topic lost a record.', lost: { least: 1, most: 1 }, topics: [], clients: [] };
  expect(buildAnswerCard({ ...verdict, userImpact }).headline).toBe(userImpact.summary);
}
