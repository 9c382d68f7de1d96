import { expect, test } from 'vitest';
import { checkScreens } from '../witnesses/check-screens.ts';
import { watchScreens } from './watch-screens.ts';

test.each([1, 2, 3])(
  'every card, lane, figure and headline of untidy world %i is true, both live and replayed',
  async (seed) => {
    const { screens, truth } = await watchScreens(seed);
    expect(checkScreens(screens, truth)).toEqual([]);
    const shows = (word: string, isReplayed: boolean): boolean =>
      screens.some((each) => each.isReplayed === isReplayed && each.clients.some(({ state }) => state.word === word));
    // No broker sees a write to a leader that is dead or frozen, so only the result may know that records waited.
    const waitsLive = shows('obstructed', false) || shows('paused', false);
    expect([waitsLive, shows('paused', true), shows('exited', false)]).toEqual([true, true, true]);
  },
  120_000,
);
