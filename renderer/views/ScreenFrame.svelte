<!-- Renders the screen for the current route. Loaded views are cached, so they reappear immediately. -->
<script lang="ts">
  import type { Component } from 'svelte';
  import { errorMessage } from '../../main/core/error-message.ts';
  import { getPage } from '../state/context.ts';
  import { pageTitle } from '../features/shell/page-title.ts';
  import NeedsLocal from '../features/navigation/NeedsLocal.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { findCurrentTab } from '../state/sidebar.ts';
  import { screenByName, screenEntries, type ScreenEntry } from './screens.ts';
  import WhatIfScreen from './WhatIfScreen.svelte';
  import ErrorBoundary from '../ui/ErrorBoundary.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import { focusContentAfterNavigation } from '../ui/focus-content.ts';
  import PageHead from '../ui/PageHead.svelte';

  const { cluster, router, workspaces } = getPage();
  let loaded = $state.raw<ReadonlyMap<ScreenEntry['load'], Component>>(new Map());
  const cacheView = (load: ScreenEntry['load'], view: Component): void =>
    void (loaded = new Map(loaded).set(load, view));
  let problem = $state<string | null>(null);
  const entry = $derived(screenByName(router.route.screen));
  const needsLocal = $derived(cluster.model?.facts.external ? entry.needsLocal : undefined);
  /** The list of clusters does not depend on the open one. */
  const isOutdated = $derived(
    cluster.freshness === 'disconnected' || (cluster.freshness === 'unreachable' && entry.name !== 'workspaces'),
  );
  // Derive the component instead of setting it in an effect. Otherwise the previous screen would briefly render with
  // the new route.
  const View = $derived.by(() => {
    const known = loaded.get(entry.load);
    if (known) return known;
    const loading = entry.load();
    return loading instanceof Promise ? null : loading;
  });

  $effect(() => {
    const { load } = entry;
    problem = null;
    if (loaded.has(load)) return;
    const loading = load();
    if (!(loading instanceof Promise)) return;
    loading.then(
      (view) => cacheView(load, view),
      (error: unknown) => (problem = errorMessage(error)),
    );
  });
  // While the browser is idle, prefetch every screen's code and constant data, so that even a first visit is fast.
  // Failures are ignored here, because opening a screen loads it again and reports the error.
  // Prefetching waits for a starting cluster, whose brokers need the CPU first.
  const mayPrefetch = $derived((cluster.model?.facts.state ?? 'starting') !== 'starting');
  $effect(() => {
    if (!mayPrefetch) return;
    const fetchAll = (): void => {
      for (const { load, constants = [] } of screenEntries) {
        void Promise.resolve(load()).then(
          (view) => cacheView(load, view),
          () => undefined,
        );
        for (const endpoint of constants) void cluster.responses.request(endpoint, {}).catch(() => undefined);
      }
    };
    // Safari has no idle callbacks.
    if (typeof requestIdleCallback !== 'function') {
      const timer = setTimeout(fetchAll, 200);
      return () => clearTimeout(timer);
    }
    // Set a timeout, because a busy machine may never become idle.
    const idleCallbackId = requestIdleCallback(fetchAll, { timeout: 2_000 });
    return () => cancelIdleCallback(idleCallbackId);
  });
  // This depends on the view too, because a screen that loads late replaces the placeholder that has the focus.
  $effect(() => {
    void View;
    if (router.destination !== null) return focusContentAfterNavigation();
  });
  $effect(() => {
    const { route } = router;
    document.title = pageTitle(
      route,
      route.workspace === null ? null : (workspaces.find(route.workspace)?.name ?? null),
    );
  });
</script>

{#snippet heading()}
  {#if findCurrentTab(router.route)}
    <ScreenHead title={entry.label} />
  {:else}
    <PageHead title={entry.label} />
  {/if}
{/snippet}

<div class={['frame', { old: isOutdated }]}>
  <ErrorBoundary resetKey={router.route}>
    {#if problem !== null}
      <main class="problem" role="alert">
        <h1>The {entry.label} screen could not be loaded</h1>
        <p>{problem}. Reload the page to try again.</p>
      </main>
    {:else if needsLocal && entry.name === 'drills' && router.route.path[0] === 'what-if'}
      <main><WhatIfScreen hasCluster={false} /></main>
    {:else if needsLocal}
      <main>
        {@render heading()}
        <PageBody><NeedsLocal title="{entry.label} need a local cluster">{needsLocal}</NeedsLocal></PageBody>
      </main>
    {:else if View}
      <View />
    {:else}
      <main aria-busy="true">
        {@render heading()}
        <p class="waiting caption">Loading {entry.label}…</p>
      </main>
    {/if}
  </ErrorBoundary>
</div>

<style>
  .frame {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
  }
  .frame > :global(main) {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    min-width: 0;
    padding: 0 var(--page-gutter) var(--panel-gap);
  }
  .old {
    filter: grayscale(0.9) opacity(0.7);
  }
  .problem {
    display: grid;
    place-content: center;
    gap: 8px;
    text-align: center;
  }
  .waiting {
    margin: auto;
    /* Delay the loading message, because the screen almost always loads before the message could be read. */
    animation: appear 0s 400ms both;
  }
  @keyframes appear {
    from {
      visibility: hidden;
    }
  }
  h1 {
    font-size: var(--size-heading);
    font-weight: 600;
  }
  .frame > :global(main:focus-visible) {
    outline: none;
  }
  /* At a high zoom level, a screen keeps a usable height and scrolls. */
  @media (max-width: 1079px), (max-height: 599px) {
    .frame {
      position: relative;
      overflow: auto;
    }
  }
  @media (max-height: 519px) {
    .frame > :global(main) {
      min-height: 560px;
    }
  }
</style>
