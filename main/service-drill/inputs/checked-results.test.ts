import { expect, test } from 'vitest';
import { pause } from '../../runtime/pause.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { CheckedResults } from './checked-results.ts';

function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  let output: string[] | 'fails' | 'hangs' = [];
  const results = new CheckedResults(clock, 'key', new AbortController().signal, async (timeoutMs) => {
    await pause(clock, output === 'hangs' ? timeoutMs : 100);
    const isOk = typeof output !== 'string';
    return { lines: isOk ? [output].flat() : ['7'], failure: isOk ? null : 'exit code 1', isMissing: false };
  });
  async function check(next: typeof output): Promise<number> {
    output = next;
    await world.settle(results.refresh(), 60_000);
    await world.runFor(1000);
    return clock.wallMs();
  }
  return { results, check };
}

test('an id that was there before its input was written is no result of that input', async () => {
  const { results, check } = setUp();
  const writtenMs = await check(['1']);
  await check(['1', '2.0, 2']);
  expect([results.wasPresent('1', writtenMs), results.wasPresent('2', writtenMs)]).toEqual([true, false]);
  expect(results.dateResults('1', [writtenMs], [])).toEqual([]);
  expect(results.dateResults('2', [writtenMs], [])).toEqual([writtenMs, writtenMs]);
});

test('the output of a check that fails or hangs is ignored, and a later success clears the obstacle', async () => {
  const { results, check } = setUp();
  await check('fails');
  expect(results.obstacle).toBe('checkFails');
  await check('hangs');
  expect(results.obstacle).toBe('checkHangs');
  await check([]);
  expect([results.obstacle, results.dateResults('7', [0], [])]).toEqual([null, []]);
});

test('the repeats of an earlier drill are left out', async () => {
  const { results, check } = setUp();
  await check(['1', '1']);
  expect(results.dateResults('1', [0], [])).toEqual([0]);
});
