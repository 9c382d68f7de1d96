<!-- Finds what breaks the drill in the URL. Everything is simulated, so it needs no cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getPage } from '../../state/context.ts';
  import PageHead from '../../ui/PageHead.svelte';
  import { findSearchRun, SearchRun, startSearchRun } from './searches.svelte.ts';
  import SearchView from './SearchView.svelte';

  const { router } = getPage();
  const source = $derived(router.query('drill'));
  const run = $derived(findSearchRun(source));
  const result = $derived(run?.buildResult());
  const crumb = $derived(
    router.query('from') === 'presets'
      ? { label: 'Producers', href: router.href('producers', ['check']) }
      : { label: 'Drills', href: router.href('drills') },
  );

  $effect(() => {
    if (run === null) untrack(() => startSearchRun(source, new SearchRun({ source, caveats: [], notes: [] })));
  });
</script>

<PageHead title={result?.title ?? 'Find what breaks it'} crumbs={[crumb]}>
  {#snippet facts()}
    {#if result}<span>Find what breaks it</span>{/if}
  {/snippet}
</PageHead>
<SearchView {run} result={result ?? null} endedWallMs={run?.endedWallMs ?? null} />
