// Marks the services that a drill is restarting. A process is replaced too quickly for its card to show the exit.

import { isRestart, type ServiceDrill } from '../../../../main/contract/service-drill.ts';
import type { StageCard } from '../../stage/model/stage-state.ts';

/** These hold for the whole failure, including the wait for the right moment to kill. */
const texts = { deploy: 'Target of a deploy', kill: 'Target of a crash' } as const;

export function markRestarted(cards: readonly StageCard[], { failures, phase }: ServiceDrill): readonly StageCard[] {
  const failure = failures.at(-1);
  if (failure === undefined || !isRestart(failure) || (phase !== 'failing' && phase !== 'recovering')) return cards;
  if (failure.state !== 'running') return cards;
  return cards.map((card) => {
    if (!failure.serviceNames.includes(card.title) || card.state.tone === 'lost') return card;
    const state = { tone: 'degraded', word: 'restarted', text: texts[failure.kind], tip: card.state.text } as const;
    return { ...card, state, concern: 'troubled' };
  });
}
