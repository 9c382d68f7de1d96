import { expect, test } from 'vitest';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { findStepConflicts } from '../../../main/drills/planning/step-conflicts.ts';
import { buildDefaultDrill } from './default-steps.ts';
import { listSimulatedPlans } from './library/library.ts';

test.each([
  'freeze wait resume',
  'kill freeze start resume',
  'wipe reassign recreateTopic',
  'cutOff reassign',
  'cutOff recreateTopic',
  'addPartitions',
  'refuse reassign',
  'refuse recreateTopic',
])('the default steps %s pass without a warning', async (steps) => {
  const { plan, warnings } = buildDefaultDrill(steps.split(' '));
  expect(warnings).toEqual([]);
  const { verdict } = await simulateDrill({ plan, seed: 1 });
  expect(verdict?.passed, verdict?.summary).toBe(true);
});

test('no bundled drill has a warning', () => {
  const warned = listSimulatedPlans().flatMap((plan) =>
    findStepConflicts(plan).warnings.map((each) => `${plan.name}: ${each}`),
  );
  expect(warned).toEqual([]);
});

test.each([
  ['resume: frozen broker', 'Step 1 is likely to fail: no earlier step leaves a broker frozen.'],
  ['freeze: leader of t-0, start: stopped broker', 'no earlier step leaves a broker stopped'],
  ['freeze: leader of t-0, resume: broker 1', 'broker 1 may not be the broker of step 1, so choose “frozen broker”'],
  ['kill: leader of t-0, wait: 5s, start: leader of t-0', 'the leader of t-0 may not be the broker of step 1'],
  ['kill: leader of t-0, stop: leader of t-0', 'step 1 leaves the leader of t-0 stopped'],
  ['{ kill: leader of t-0, as: victim }, wait: 5s, freeze: victim', 'step 1 leaves “victim” stopped'],
  ['freeze: broker 2, rollingRestart: {}', 'step 1 leaves a broker frozen'],
  ['freeze: broker 2, heal: all, resume: broker 2', 'no earlier step leaves a broker frozen'],
  ['cutOff: broker 2, restart: broker 2', 'Step 2 is likely to fail: the fault of step 1 is still active.'],
  ['kill: leader of t-0, kill: follower of t-0, kill: follower of t-0', 'leave no follower running'],
  ['diskFull: { of: broker 2 }, wait: 5s, heal: all, start: stopped broker', null],
  ['diskFull: { of: broker 2 }, kill: broker 2', 'the fault of step 1 is still active'],
  ['diskFull: { of: broker 2 }, start: stopped broker', 'the fault of step 1 is still active'],
  ['cutOff: broker 2, heal: all, restart: broker 2', null],
  ['freeze: broker 2, kill: broker 2, start: broker 2, kill: broker 2', null],
  ['kill: leader of t-0, wait: 5s, kill: leader of t-0, start: stopped broker, rollingRestart: {}', null],
])('the steps %s have the warning %s', (steps, warning) => {
  const plan = planDrill(
    `{ name: d, title: D, topics: { t: {} }, producers: { p: { topic: t } }, steps: [${steps}] }`,
    'the drill',
  );
  expect(findStepConflicts(plan).warnings).toEqual(warning === null ? [] : [expect.stringContaining(warning)]);
});
