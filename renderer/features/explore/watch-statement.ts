// Plays the drill behind a sentence of a search's result, under that same sentence.

import type { Router } from '../../state/router.svelte.ts';
import type { Statement } from './search-result.ts';

export function watchStatement(router: Router, statement: Statement): void {
  const { screen, path, query } = router.route;
  const wayBack =
    screen === 'topics'
      ? { topic: path[0] ?? '', preset: router.query('preset'), producer: router.query('producer') }
      : query;
  router.go('drills', ['what-if'], {
    drill: statement.drill ?? '',
    // The sentence about an expectation is no headline. Its run leads with the effect that failed the expectation.
    headline: 'state' in statement ? '' : statement.sentence,
    measure: statement.measure,
    start: String(Date.now()),
    search: String(new URLSearchParams(wayBack)),
  });
}
