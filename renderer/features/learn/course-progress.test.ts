import { expect, test } from 'vitest';
import { courseSteps, nextUnfinishedStep } from './course-progress.ts';

const ids = courseSteps.map(({ step }) => step.id);

test('the course continues with the first unfinished step after the current one', () => {
  expect(nextUnfinishedStep(() => false)?.step.id).toBe(ids[0]);
  expect(nextUnfinishedStep((id) => id === ids[3], ids[2])?.step.id).toBe(ids[4]);
});

test('after the last step, the course returns to a skipped step or ends', () => {
  expect(nextUnfinishedStep((id) => id !== ids[1], ids.at(-1))?.step.id).toBe(ids[1]);
  expect(nextUnfinishedStep(() => true, ids.at(-1))).toBeNull();
});
