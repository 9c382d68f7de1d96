<!--
  Shows how often an external cluster is polled, and lists the data that the last successful poll could not fetch.
-->
<script lang="ts">
  import type { ExternalClusterStatus } from '../../../main/contract/views.ts';
  import { getPage } from '../../state/context.ts';
  import { formatTime } from '../../text/date-time.ts';
  import { formatAge, formatTimeOfDayWithMillis, formatDuration, plural } from '../../text/format.ts';
  import Panel from '../../ui/Panel.svelte';

  const { external }: { external: ExternalClusterStatus } = $props();
  const { cluster } = getPage();
  const hasPolled = $derived(external.lookedWallMs > 0);
  const ageMs = $derived(Math.max(0, cluster.engineNowMs - external.lookedWallMs));
  /** The cluster's clock stops while the view is not live, so an age would then stay at "now". */
  const lastPoll = $derived(cluster.freshness === 'live' ? formatAge(ageMs) : formatTime(external.lookedWallMs));
</script>

<Panel title="Connection" meta={external.isReadOnly ? 'read-only' : ''}>
  <div class="body">
    <p data-tip={hasPolled ? `Last poll at ${formatTimeOfDayWithMillis(external.lookedWallMs)}` : undefined}>
      Polled every {formatDuration(external.everyMs)} (last poll: {hasPolled ? lastPoll : 'none yet'}). Polling can’t
      detect causes or shorter-lived changes.
    </p>
    {#if external.gaps.length > 0}
      <details>
        <summary>{plural(external.gaps.length, 'thing')} the cluster does not report</summary>
        <ul>
          {#each external.gaps as gap (gap.what)}<li><b>{gap.what}</b>: {gap.reason}</li>{/each}
        </ul>
      </details>
    {/if}
  </div>
</Panel>

<style>
  .body {
    display: grid;
    gap: 8px;
    padding: 0 12px 12px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  summary {
    color: var(--degraded-text);
    cursor: pointer;
  }
  ul {
    max-height: 120px;
    overflow: auto;
    padding-top: 4px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 550;
  }
</style>
