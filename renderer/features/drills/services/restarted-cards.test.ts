import { expect, test } from 'vitest';
import { buildDrill } from '../../../../main/service-drill/common/drills.test-kit.ts';
import type { StageCard } from '../../stage/model/stage-state.ts';
import { markRestarted } from './restarted-cards.ts';

test('only the card of the killed service is marked, and only during that failure', () => {
  const cards = ['a', 'b'].map((title) => ({ title, state: { tone: 'plain', text: 'Reading' } }) as StageCard);
  const readTexts = (state: 'running' | 'finished'): string[] => {
    const kill = { kind: 'kill', aim: 'commit', serviceNames: ['a'], runIds: [], effects: [], state } as const;
    return markRestarted(cards, buildDrill([], { phase: 'recovering', failures: [kill] })).map(
      (each) => each.state.text,
    );
  };
  expect(readTexts('running')).toEqual(['Target of a crash', 'Reading']);
  expect(readTexts('finished')).toEqual(['Reading', 'Reading']);
});
