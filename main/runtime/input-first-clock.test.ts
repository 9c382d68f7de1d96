import { expect, test } from 'vitest';
import { createInputFirstClock } from './input-first-clock.ts';
import { SimulatedWorld } from './simulated/simulated-world.ts';

test('an event that is pending at a deadline can still cancel its timer', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const deadlineMs = clock.monotonicMs() + 10;
  const expired: string[] = [];
  const [answered] = ['answered', 'unanswered'].map((name) =>
    createInputFirstClock(clock).at(deadlineMs, () => expired.push(name)),
  );
  clock.at(deadlineMs, () => answered?.cancel());
  await world.runFor(20);
  expect(expired).toEqual(['unanswered']);
});
