import { expect, test } from 'vitest';
import { hardSeeds } from './hard-seeds.ts';
import { runScenario } from './run-scenario.ts';
import { generateScenario } from './scenario.ts';
import { findFalseStatements } from './switchable-rules.ts';
import { generateUntidyScenario } from './untidy-scenario.ts';

test.each(hardSeeds.map((seed) => [seed.scenarioSeed, seed.situation, seed] as const))(
  'the results of scenario %i are true, in which %s',
  async (scenarioSeed, _situation, seed) => {
    expect(await findFalseStatements(seed, 'enabled')).toEqual([]);
    const advice = `The situation no longer occurs. Run \`npm run campaign -- hard-seeds ${scenarioSeed}\``;
    expect(await findFalseStatements(seed, 'disabled'), advice).not.toEqual([]);
  },
);

// These seeds no longer reach their situations, so write-ledger.test.ts creates those directly.
test.each([657, 1142])('the results of seed %i are true', async (seed) => {
  expect((await runScenario(seed, generateScenario(seed))).problems).toEqual([]);
});

test('a pause has no upper bound if the response that ends it comes after the producer’s timeout', async () => {
  expect((await runScenario(973_487, generateScenario(973_487))).problems).toEqual([]);
});

test('a rare producer that exits while it waits for a frozen leader has a row', async () => {
  expect((await runScenario(70_005, generateScenario(70_005))).problems).toEqual([]);
});

test.each([
  [9209, 'a leader acknowledges the requests that it had held, and then shuts down'],
  [990_030, 'a rare producer waits for a frozen broker that a reassignment has removed from its partition'],
  [990_038, 'a group leaves while too few replicas are in sync to make its records readable'],
  [1_360_037, 'a producer gets a new producer id during the next failure'],
  [1_360_063, 'a transactional producer fails on only one of its partitions'],
  [1_361_125, 'a leader whose input is cut delivers the responses that it had held'],
])('the results of seed %i are true, in which %s', async (seed) => {
  expect((await runScenario(seed, generateScenario(seed))).problems).toEqual([]);
});

test.each([
  [310_007, 'a retry succeeds on another partition'],
  [310_204, 'a few random intervals resemble a timer'],
  [310_464, 'a frequent producer rests for unusually long'],
  [1_361_124, 'a script runs again during the next failure'],
])('no pause is invented in untidy world %i, in which %s', async (seed) => {
  expect((await runScenario(seed, generateUntidyScenario(seed))).problems).toEqual([]);
});

test('duplicates have no upper bound if retention deletes their first copies as soon as they are committed', async () => {
  const scenario = generateScenario(5051);
  const { problems, results } = await runScenario(5051, { ...scenario, acts: scenario.acts.slice(0, 1) });
  expect(problems).toEqual([]);
  expect(results[0]?.clients.find(({ name }) => name === 'java-writer-1')?.duplicated?.most).toBeNull();
});

test('the ordinary gaps of a producer on a slow link do not bound its pause, even if its rhythm is unknown', async () => {
  expect((await runScenario(5027, generateScenario(5027))).problems).toEqual([]);
});

test('a broker that was elected while it was down takes over when it is elected again', async () => {
  const { problems, results } = await runScenario(196, generateUntidyScenario(196));
  expect(problems).toEqual([]);
  expect(results[0]?.sentences.join(' ')).toContain('Brokers 2 and 3 took over 3 partitions');
});

test('an equal record that follows a rejected one with acks=0 is not counted as a retry', async () => {
  expect((await runScenario(40_006, generateScenario(40_006))).problems).toEqual([]);
});
