<!-- A skeleton screen with the connection status, shown until the first snapshot arrives. -->
<script lang="ts">
  import { getPage } from '../state/context.ts';

  const { cluster, router } = getPage();
  const showDelayMs = 400;
  const mountedAtMs = performance.now();
  const waitedMs = $derived(cluster.nowMs - mountedAtMs);
  const statusText = $derived(
    cluster.snapshotProblem !== null
      ? `The engine can’t report its state: ${cluster.snapshotProblem}`
      : cluster.connection.phase === 'connecting'
        ? 'Connecting to the engine'
        : cluster.connection.phase === 'connected'
          ? 'Loading the cluster'
          : cluster.connection.phase === 'reconnecting'
            ? 'The engine is not reachable'
            : 'The engine refused this page',
  );
</script>

<main class="waiting" aria-busy="true">
  <h1 class="visually-hidden">Highwater</h1>
  <div class="bones" aria-hidden="true">
    <div class="bar"></div>
    <div class="cards">
      {#each [1, 2, 3] as card (card)}<div class="bone"></div>{/each}
    </div>
    <div class="lines">
      {#each [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] as line (line)}
        <div class="bone" style:opacity={1 - line * 0.09}></div>
      {/each}
    </div>
  </div>
  <p role="status">
    {waitedMs > showDelayMs ? statusText : ''}
    {#if cluster.snapshotProblem !== null}<a href={router.href('workspaces')}>All clusters</a>{/if}
  </p>
</main>

<style>
  .waiting {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: hidden;
    background: var(--surface-1);
  }
  .bar {
    height: 44px;
    border-bottom: 1px solid var(--line);
  }
  .bones {
    margin-right: 348px;
    border-right: 1px solid var(--line);
    height: 100%;
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 12px;
    padding: 16px 16px 8px 172px;
  }
  .cards .bone {
    height: 76px;
  }
  .lines {
    display: grid;
    gap: 8px;
    padding: 8px 16px;
  }
  .lines .bone {
    height: 18px;
  }
  .bone {
    border-radius: var(--radius-control);
    background: var(--surface-2);
  }
  p {
    position: absolute;
    top: 45%;
    left: 0;
    right: 0;
    text-align: center;
    color: var(--text-2);
    font-size: var(--size-heading);
  }
</style>
