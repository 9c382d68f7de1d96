import { expect, test } from 'vitest';
import { courseSteps, findAddressedStep, findStepToContinue, isStepDone } from './course-progress.ts';

const ids = courseSteps.map(({ step }) => step.id);
const saved = (done: readonly string[], courseStep: string | null = null) => ({
  courseStep,
  isCourseStepDone: (id: string) => done.includes(id),
});

const releasedLessons = {
  log: ['write-log', 'read-offsets'],
  segments: ['inspect-segments', 'power-loss'],
  keys: ['look-up-key', 'add-partitions'],
  replication: ['leader-crash', 'slow-follower', 'frozen-leader'],
  acks: ['acks-one-loses', 'min-isr-refuses'],
  kraft: ['read-metadata-log', 'controller-crash', 'minority-partition'],
  groups: ['offset-reset', 'consumer-crash-eager', 'compare-rebalances'],
  delivery: ['lost-answers', 'delivery-semantics', 'compare-delivery'],
  presets: ['measure-presets'],
  retention: ['watch-retention', 'watch-compaction'],
  skew: ['hot-partition', 'hot-broker', 'fix-skew'],
};

test('each step that 0.9.0 saved completes one step, and the course continues there if it was only opened', () => {
  for (const id of Object.values(releasedLessons).flat()) {
    const done = courseSteps.filter(({ step }) => isStepDone(saved([id]), step));
    expect(done, id).toEqual([findStepToContinue(saved([], id))]);
  }
});

test('the lesson addresses of 0.9.0 open their lessons, and an unknown one opens none', () => {
  for (const id of Object.keys(releasedLessons)) expect(findAddressedStep(id, '')?.lesson.id).toBe(id);
  expect(findAddressedStep('keys', 'unknown')?.step.id).toBe('look-up-key');
  expect(findAddressedStep('unknown', '')).toBeUndefined();
});

test('the course continues after the last opened step, then returns to a skipped one, and then ends', () => {
  expect(findStepToContinue(saved([]))?.step.id).toBe(ids[0]);
  expect(findStepToContinue(saved(ids.slice(2, 4), ids[2]))?.step.id).toBe(ids[4]);
  expect(findStepToContinue(saved(ids.toSpliced(1, 1), ids.at(-1)))?.step.id).toBe(ids[1]);
  expect(findStepToContinue(saved(ids))).toBeUndefined();
});
