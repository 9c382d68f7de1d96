import { expect, test } from 'vitest';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { listSimulatedPlans } from './library/library.ts';

const plan = listSimulatedPlans().find(({ name }) => name === 'power-loss') ?? expect.fail('the drill is missing');

test.each([2, 3, 4, 5])('with seed %i, the flushed topic is on the broker that loses power', async (seed) => {
  const { events } = await simulateDrill({ plan, seed });
  const offline = events.flatMap(({ entry }) =>
    'leader' in entry && entry.leader === -1 && 'topic' in entry ? entry.topic : [],
  );
  expect(new Set(offline)).toEqual(new Set(['ledger', 'clicks']));
});
