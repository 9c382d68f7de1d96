<!-- Finds what breaks the drill in the URL. Everything is simulated, so it needs no cluster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getPage } from '../../state/context.ts';
  import PageBody from '../../ui/PageBody.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import SearchAnswer from './SearchAnswer.svelte';
  import { findSearchRun, SearchRun, startSearchRun } from './searches.svelte.ts';
  import SearchFrame from './SearchFrame.svelte';

  const { router } = getPage();
  const source = $derived(router.query('drill'));
  const run = $derived(findSearchRun(source));
  const result = $derived(run?.buildResult());
  const crumb = $derived(
    router.query('from') === 'presets'
      ? { label: 'Presets', href: router.href('producers') }
      : { label: 'Drills', href: router.href('drills') },
  );

  $effect(() => {
    if (run === null) untrack(() => startSearchRun(source, new SearchRun({ source, caveats: [], notes: [] })));
  });
</script>

<PageHead title={result?.title ?? 'Find what breaks it'} crumbs={[crumb]}>
  {#snippet facts()}{#if result}<span>Find what breaks it</span>{/if}{/snippet}
</PageHead>
<PageBody>
  <SearchFrame {run} endedWallMs={run?.endedWallMs ?? null}>
    {#if result}<SearchAnswer {result} kind="design" isRunning={run?.state === 'running'} />{/if}
  </SearchFrame>
</PageBody>
