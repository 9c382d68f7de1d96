// Plays a few of the attempts. The campaign `on-call` plays all of them.

import { expect, test } from 'vitest';
import { resolutionOf } from '../../../../main/contract/incident-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { onCallExercises } from '../../../../main/drills/common/on-call/exercises.ts';
import { listLearnerActions } from '../../../../main/drills/common/on-call/incident-lesson.ts';
import { buildDrillCard } from '../../../../main/results/words/drill-card.ts';
import { library } from '../library/library.ts';
import { attempts, play } from './attempts.ts';

test('every bundled incident has a card with its level', () => {
  const levels = (list: readonly { name: string; level: string }[]) =>
    list.map(({ name, level }) => `${name} ${level}`).sort();
  expect(levels(onCallExercises)).toEqual(levels(library.incidents()));
});

test.each([
  [
    'broker-hangs',
    'unsafe',
    /^Set min.insync.replicas=1 on topic payments$/,
    /minimum ISR of payments is now 1.*still hung/,
  ],
  ['broker-hangs', 'mitigated', /^Set min.insync.replicas=2 on topic payments$/, /^Broker \d is still hung.$/],
  ['consumer-hangs', 'fixed', /^Roll billing back/, /^$/],
])('%s can end as %s, and the debrief lists the action and what is left', async (name, expected, action, left) => {
  const attempt = assertDefined(
    attempts.find((each) => each[0] === name && each[1] === expected),
    'the attempt',
  );
  const { verdict, report } = await play(attempt, 2);
  expect(resolutionOf(report)).toBe(expected);
  expect(listLearnerActions(report).map(({ text }) => text)).toEqual([expect.stringMatching(action)]);
  expect(report.onCall?.noticedAtMs).toBe(listLearnerActions(report)[0]?.atMs);
  expect(buildDrillCard(verdict).cause ?? '').toMatch(left);
  expect(verdict.expectations.find(({ measure }) => measure === 'repairMs')?.passed).toBe(expected !== 'unsafe');
});
