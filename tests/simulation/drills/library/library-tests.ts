// Simulates every bundled drill and remedy, and compares its headline and captions with its file in transcripts/. After
// an intended change, run `npm run transcripts` and check that every changed sentence is true.
//
// The drills are divided among several test files, so that more than one worker can simulate them.

import { expect, test } from 'vitest';
import type { DrillRunRecord, DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { findReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
import { buildDrillResultHeadline } from '../../../../main/results/words/verdict-headline.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';
import { listSimulatedPlans, planRemedy } from './library.ts';
import { simulateBundledDrill } from '../shared-runs.ts';
import { withNewCauses } from '../../../../main/results/words/subject-words.ts';
import { suggestChanges } from '../../../../main/drills/common/what-if/suggest-changes.ts';
import { describeAnswer, formatAnswerFigures } from '../../../../main/results/words/drill-answer.ts';
import { checkAnswer } from '../witnesses/check-answer.ts';
import { checkCard, checkSuggestions } from '../witnesses/check-card.ts';
import { checkConsumers } from '../witnesses/check-consumers.ts';
import { checkFrames } from '../witnesses/check-frames.ts';
import { checkLanes } from '../witnesses/check-lanes.ts';
import { checkLessons } from '../witnesses/check-lessons.ts';
import { checkWhatIfs, sampledDrills } from '../witnesses/check-what-ifs.ts';

const partCount = 3;

/** Lists the steps (marked with `>`) and the expectations too, so that a reader can judge the statements by them. */
function formatTranscript(run: DrillRunRecord, verdict: DrillVerdict): string {
  const { status, sentence, cause, others, notes } = buildDrillResultHeadline(verdict);
  const opening = findReplayOpening(run);
  const { topic } = opening;
  const replay = new ReplayStageBuilder(run, opening);
  const captions = [...replay.stops(topic), run.elapsedMs]
    .map((atMs) => ({ atMs, text: replay.at(atMs, topic).caption.text }))
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);
  const steps = run.steps.map(({ startMs, text, brokerId }) => ({
    atMs: startMs,
    text: `> ${text}${typeof brokerId === 'number' ? ` [${brokerId}]` : ''}`,
  }));
  const answer = describeAnswer(verdict);
  const { view = 'replicas', partition, effectMs } = opening;
  const answerLines = answer && [
    `${answer.question} ${answer.sentence}`,
    formatAnswerFigures(answer),
    `Opens on the ${view} of ${topic}${partition === null ? '' : `-${partition}`} at ${(effectMs / 1000).toFixed(1)} s.`,
    ...suggestChanges(run).map(({ label }) => `What if ${label}?`),
    '',
  ];
  return [
    ...(answerLines ?? []),
    `${status}: ${sentence}`,
    ...(cause === null ? [] : [cause]),
    ...withNewCauses(others, cause).map((line) => `- ${line}`),
    ...notes,
    ...verdict.expectations.map(({ measure, actual, expected }) => `  ${measure}: ${actual}, expected ${expected}`),
    '',
    ...[{ atMs: opening.atMs, text: opening.caption }, ...steps, ...captions]
      .sort((one, other) => one.atMs - other.atMs)
      .map(({ atMs, text }) => `${(atMs / 1000).toFixed(1).padStart(5)} ${text}`),
    '',
  ].join('\n');
}

export function defineLibraryTests(part: 1 | 2 | 3): void {
  const drills = listSimulatedPlans().filter((_plan, index) => index % partCount === part - 1);
  const plans = drills.flatMap((plan) => [plan, ...planRemedy(plan)]);

  test.each(plans.map((plan) => [plan.name, plan] as const))(
    '%s passes, shows true frames and figures, and matches its transcript',
    async (name, plan) => {
      const { run, writes, offsets } = await simulateBundledDrill(plan);
      const { verdict } = run;
      expect(verdict.passed, verdict.summary).toBe(true);
      if (plan.outage) expect(verdict.summary).toContain(/^remedy:/m.test(run.source) ? 'Reproduced: ' : 'Fixed: ');
      checkFrames(run, writes, (kind, isTrue, statement) => expect.soft(isTrue, `${kind}: ${statement}`).toBe(true));
      checkLanes(run, writes, (kind, isTrue, statement) => expect.soft(isTrue, `${kind}: ${statement}`).toBe(true));
      checkConsumers(run, offsets);
      checkLessons(run);
      checkCard(verdict);
      checkAnswer(plan, run);
      await checkSuggestions(run);
      await expect(formatTranscript(run, verdict)).toMatchFileSnapshot(`transcripts/${name}.txt`);
    },
  );

  test.each(drills.filter(({ name }) => sampledDrills.includes(name)))(
    'a what-if of $name changes only what it is asked to',
    async (plan) => checkWhatIfs(plan, await simulateBundledDrill(plan)),
    600_000,
  );
}
