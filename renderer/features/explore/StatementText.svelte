<!-- A sentence of a search's result, with a button that plays its drill under that same sentence. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import type { Statement } from './search-result.ts';

  const { statement }: { statement: Statement } = $props();
  const { router } = getPage();
  const id = $props.id();

  function watch(): void {
    const { screen, path, query } = router.route;
    const wayBack = screen === 'topics' ? { topic: path[0] ?? '', preset: router.query('preset') } : query;
    router.go('drills', ['what-if'], {
      drill: statement.drill ?? '',
      // The sentence about an expectation is no headline. Its run leads with the effect that failed the expectation.
      headline: 'state' in statement ? '' : statement.sentence,
      measure: statement.measure,
      start: String(Date.now()),
      search: String(new URLSearchParams(wayBack)),
    });
  }
</script>

<span {id}>{statement.sentence}</span>
{#if statement.drill !== null}<button type="button" aria-describedby={id} onclick={watch}>Watch it</button>{/if}

<style>
  button {
    color: var(--accent-text);
    text-decoration: underline;
    white-space: nowrap;
    cursor: pointer;
  }
</style>
