<!--
  The rebalance lab. It runs three consumer groups with different rebalance protocols through the same event, such as a
  member joining, and compares which of their partitions pause.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
  import {
    generateRebalanceComparisonDrill,
    rebalanceDrillName,
    rebalanceEvents,
    type RebalanceEvent,
    rebalanceLabGroups,
  } from '../../../../main/learn/common/models/rebalance-lab.ts';
  import { describeShortenedTimeouts } from '../../../../main/results/words/measure-words.ts';
  import { findRebalancesInRun } from '../../../../main/results/timeline/rebalance-comparison.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { runStateLabels } from '../../drills/drill-words.ts';
  import { plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { type ConsumerPicture, listRows } from '../../stage/consumers/consumer-picture.ts';
  import ConsumerView from '../../stage/consumers/ConsumerView.svelte';
  import { RecordedConsumers } from '../../stage/consumers/recorded-consumers.ts';
  import LabFrame from './LabFrame.svelte';
  import type { Placement } from '../../../../main/contract/placement.ts';
  import RunButton from '../../experiments/RunButton.svelte';

  const { cluster, drills: feed, router } = getPage();
  const lastRun = new RequestState<DrillRunRecord | null>();
  let refusal = $state.raw<ErrorResponse | null>(null);

  const event = $derived(rebalanceEvents.find(({ name }) => name === router.query('event')) ?? rebalanceEvents[0]);
  const activeRun = $derived(feed.isRunning ? feed.run : null);
  /** The lab stops only its own runs, and never another drill or an on-call exercise. */
  const isLabRunning = $derived(rebalanceEvents.some(({ name }) => activeRun?.drill === rebalanceDrillName(name)));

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
  const liveRun = $derived(event && activeRun?.drill === rebalanceDrillName(event.name) ? activeRun : null);
  const pictures = $derived.by(() => {
    const shown = liveRun ?? lastRun.value;
    // The pauses of a run that was stopped are incomplete.
    if (!shown || (shown !== liveRun && shown.state === 'aborted')) return [];
    // After its last step, the drill stops the groups.
    const atMs = shown.state === 'running' ? Infinity : (shown.steps.at(-1)?.endMs ?? Infinity);
    return new RecordedConsumers(shown.samples).at(atMs, shown.topics[0] ?? '');
  });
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

{#snippet heading(picture: ConsumerPicture)}
  {const rows = $derived(listRows(picture))}
  {const result = $derived(liveRun ? undefined : rebalances.find(({ groupId }) => groupId.endsWith(picture.name)))}
  <h2>{titleOf(picture.name)}</h2>
  <strong>{rows.filter(({ unownedMs }) => unownedMs).length} of {plural(rows.length, 'partition')} paused</strong>
  <p class="moved">
    {#if result}{plural(result.moved, 'partition')} moved in {plural(result.rounds, 'round')}.{/if}
  </p>
{/snippet}

{#snippet actions()}
  {#if lastRun.value && !activeRun}
    <Button look="quiet" onclick={() => router.go('drills', ['runs', lastRun.value?.runId ?? ''])}>Replay</Button>
  {/if}
  {#if isLabRunning}
    <Button onclick={() => void cluster.bridge.request('drill.abort', {})}>Stop</Button>
  {:else}
    <RunButton source={event && generateRebalanceComparisonDrill(event)} disabled={activeRun !== null} onrun={run}>
      <Play size={14} /> Run it
    </RunButton>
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
      {#if activeRun}
        <b>{runStateLabels[activeRun.state]}, {(activeRun.elapsedMs / 1000).toFixed(0)} s.</b> {activeRun.narration}
      {:else}
        {event?.description}
      {/if}
    </p>
  </Toolbar>
  {#if refusal}<RefusalBox {refusal} />{/if}
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="groups" role="group" aria-label="Protocols" tabindex="0">
    {#if pictures.length > 0}
      <ConsumerView {pictures} {heading} showsPauses />
      <p class="note">
        An eager rebalance pauses every partition until the slowest member has rejoined, so one busy member holds up the
        whole group. The other two protocols pause only the partitions that move, but those can wait longer, because the
        handover takes a second step.
      </p>
      {#if timeouts !== null}<p class="note">{timeouts}</p>{/if}
    {:else if liveRun}
      <EmptyState title="Starting the groups" />
    {:else if lastRun.value?.state === 'aborted'}
      <EmptyState title="The last run was stopped">Run it to the end to compare the protocols.</EmptyState>
    {:else if lastRun.value}
      <EmptyState title="The last run did not record its partitions">
        Run it again to compare the three protocols.
      </EmptyState>
    {:else}
      <EmptyState title={lastRun.loading ? 'Loading the last run' : 'Not run yet'}>
        Run it to compare the three protocols.
      </EmptyState>
    {/if}
  </div>
</LabFrame>

<style>
  .groups {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .note {
    max-width: 900px;
    padding: 4px 16px;
  }
  h2 {
    margin-top: 12px;
    font-size: var(--size-body);
    font-weight: 500;
    color: var(--text-2);
  }
  strong {
    font-size: var(--size-headline);
    line-height: 26px;
    font-weight: 600;
  }
  .moved {
    height: 22px;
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
