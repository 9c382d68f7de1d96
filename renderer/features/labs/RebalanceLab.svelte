<!--
  The rebalance lab. It runs three consumer groups with different rebalance protocols through the same event, such as a
  member joining, and compares their timelines.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
  import {
    generateRebalanceComparisonDrill,
    rebalanceDrillName,
    rebalanceEvents,
    type RebalanceEvent,
    rebalanceLabGroups,
  } from '../../../main/labs/models/rebalance-lab.ts';
  import { describeShortenedTimeouts } from '../../../main/wording/measure-words.ts';
  import { findRebalancesInRun } from '../../../main/results/timeline/rebalance-comparison.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { runStateLabels } from '../drills/drill-words.ts';
  import { formatDuration, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import RebalanceLanes from '../groups/RebalanceLanes.svelte';
  import LabFrame from './LabFrame.svelte';
  import type { Placement } from '../../../main/contract/placement.ts';
  import RunButton from '../shell/RunButton.svelte';

  const { cluster, drills: feed, router } = getPage();
  const lastRun = new RequestState<DrillRunRecord | null>();
  let refusal = $state.raw<ErrorResponse | null>(null);

  const event = $derived(rebalanceEvents.find(({ name }) => name === router.query('event')) ?? rebalanceEvents[0]);
  const activeRun = $derived(feed.isRunning ? feed.run : null);

  $effect(() => {
    // Load the latest results for the selected scenario, such as a member joining. This effect runs again when a run
    // ends or the selection changes.
    const name = event?.name;
    if (activeRun !== null || name === undefined) return;
    untrack(() => void lastRun.load(loadLatestRun(name), { forget: true }));
  });
  async function loadLatestRun(name: RebalanceEvent['name']): Promise<DrillRunRecord | null> {
    const { runs } = await cluster.bridge.request('drill.runs', {});
    const newest = runs.find(({ drill }) => drill === rebalanceDrillName(name));
    return newest === undefined ? null : cluster.bridge.request('drill.get', { runId: newest.runId });
  }

  const rebalances = $derived(lastRun.value ? findRebalancesInRun(lastRun.value) : []);
  const timeouts = $derived(describeShortenedTimeouts(lastRun.value?.verdict?.shortTimeouts));

  async function run(placement: Placement): Promise<void> {
    refusal = null;
    if (event === undefined) return;
    try {
      await cluster.bridge.request('drill.run', { source: generateRebalanceComparisonDrill(event), ...placement });
    } catch (error) {
      refusal = toDisplayableError(error);
    }
  }
  const titleOf = (groupId: string): string =>
    rebalanceLabGroups.find(({ group }) => groupId.endsWith(group))?.title ?? groupId;
</script>

{#snippet actions()}
  {#if activeRun}
    <Button onclick={() => void cluster.bridge.request('drill.abort', {})}>Stop</Button>
  {:else}
    <RunButton source={event && generateRebalanceComparisonDrill(event)} onrun={run}
      ><Play size={14} /> Run it</RunButton
    >
  {/if}
{/snippet}

<LabFrame
  current="rebalances"
  about="twelve partitions, three groups, one event: which consumers pause, and for how long"
  {actions}
>
  <Toolbar label="Rebalance trigger">
    <Segmented
      label="Event"
      value={event?.name ?? 'joins'}
      choices={rebalanceEvents.map(({ name, title, description }) => ({ value: name, label: title, tip: description }))}
      onchange={(name) => router.setQuery({ event: name })}
    />
    <p role="status">
      {#if activeRun}<b>{runStateLabels[activeRun.state]}, {(activeRun.elapsedMs / 1000).toFixed(0)} s.</b>
        {activeRun.narration}{:else}{event?.description}{/if}
    </p>
  </Toolbar>
  {#if refusal}<RefusalBox {refusal} />{/if}
  <div class="groups">
    {#if timeouts !== null && rebalances.length > 0}<p class="timeouts">{timeouts}</p>{/if}
    {#each rebalances as groupResult (groupResult.groupId)}
      <section aria-label={titleOf(groupResult.groupId)}>
        <PanelHead title={titleOf(groupResult.groupId)}>
          {#snippet facts()}
            <p>
              <b>{plural(groupResult.moved, 'partition')}</b> moved in {plural(groupResult.rounds, 'round')};
              {#if groupResult.unowned === 0}none was ever unassigned{:else}<b>{groupResult.unowned}</b>
                {groupResult.unowned === 1 ? 'was' : 'were'} unassigned for up to
                <b>{formatDuration(groupResult.longestMs)}</b>, {formatDuration(groupResult.totalMs)} in total{/if}
            </p>
          {/snippet}
          {#snippet actions()}
            <Button size="small" look="quiet" onclick={() => router.go('drills', ['runs', lastRun.value?.runId ?? ''])}
              >Replay</Button
            >
          {/snippet}
        </PanelHead>
        <RebalanceLanes picture={groupResult.picture} rebalance={groupResult.rebalance} />
      </section>
    {:else}
      <EmptyState title={lastRun.loading ? 'Loading the last run' : 'Not run yet'}>
        Run it to compare the three protocols.
      </EmptyState>
    {/each}
  </div>
</LabFrame>

<style>
  .groups {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .timeouts {
    padding: 8px 16px 0;
  }
  section {
    --head-inset: 16px;
  }
  p {
    min-width: 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
</style>
