// Checks the results of generated scenarios that reach rare situations. They are too long for the quick tier.

import { expect, test } from 'vitest';
import { runScenario } from './run-scenario.ts';
import { generateScenario } from './scenario.ts';

test.each([
  [973_061, 'a stored record is sent again more than five seconds after the recovery'],
  [973_086, 'a producer reads its delayed acknowledgements and exits between two reports'],
  [973_114, 'a producer waits for its coordinator long before it loses its leader'],
  [973_194, 'a rare producer has skipped a write before the failure'],
  [973_220, 'a disk error ends a broker just after an acknowledgement'],
  [973_479, 'a relaunch delayed a bystander’s equal records before the failure'],
  [974_034, 'a slow disk delays the report of a response that a cut had held'],
  [974_299, 'a power loss destroys the duplicates of the failure before it'],
  [974_418, 'a rare producer sends its backlog between two failures'],
  [974_444, 'a producer exits while a frozen broker holds its request'],
])('the results of seed %i are true, in which %s', async (seed) => {
  expect((await runScenario(seed, generateScenario(seed))).problems).toEqual([]);
});
