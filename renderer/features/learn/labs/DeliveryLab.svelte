<!--
  The delivery semantics lab. Its table has a row for each client configuration and a column for each fault. One run
  injects a fault while all of these clients are running, and each cell shows how many records were lost or duplicated.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import {
    deliveryLabConsumers,
    generateDeliverySemanticsDrill,
    deliveryDrillName,
    type DeliveryLabFault,
    deliveryFaults,
    type DeliveryLabClient,
    deliveryLabProducers,
  } from '../../../../main/learn/common/models/delivery-lab.ts';
  import type { DrillRunSummary, LedgerCounts } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { findShownRunState, runStateLabels } from '../../drills/drill-words.ts';
  import { formatDeliveryOutcomes, deliveryOutcomeSummary } from './ledger-sentences.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import { findLabResult, rememberLabResult, type LabResult } from './lab-results.ts';
  import LabFrame from './LabFrame.svelte';
  import LedgerBar from './LedgerBar.svelte';
  import LedgerView from './LedgerView.svelte';
  import type { Placement } from '../../../../main/contract/placement.ts';
  import RunButton from '../../experiments/RunButton.svelte';

  const { cluster, clusterPreferences, drills: feed, router } = getPage();
  const runs = new RequestState<readonly DrillRunSummary[]>();

  const activeRun = $derived(feed.isRunning ? feed.run : null);
  const { queue } = feed;
  /** Whether a drill is running, starting or queued. */
  const busy = $derived(activeRun !== null || queue.isStarting || queue.waiting.length > 0);
  let panelHeight = $state(280);

  const latestRuns = $derived(
    new Map(
      deliveryFaults.map(({ name }) => [
        name,
        findLabResult(clusterPreferences, runs.value ?? [], deliveryDrillName(name)),
      ]),
    ),
  );
  /** The figures of a run that ended early are partial, and would be taken for the fault's result. */
  const findResult = ({ name }: DeliveryLabFault): LabResult | null => {
    const run = latestRuns.get(name);
    return run?.state === 'aborted' || run?.isDisturbed ? null : (run ?? null);
  };
  const ledgerOf = (fault: DeliveryLabFault, { client }: DeliveryLabClient): LedgerCounts | undefined =>
    findResult(fault)?.ledgers.find((each) => each.client === client);
  const isRunning = ({ name }: DeliveryLabFault): boolean => activeRun?.drill === deliveryDrillName(name);
  /** The lab stops only its own runs, and never another drill or an on-call exercise. */
  const isLabRunning = $derived(activeRun === null ? busy : deliveryFaults.some(isRunning));

  function describeMissingResult(fault: DeliveryLabFault): string {
    if (isRunning(fault)) return 'running';
    const run = latestRuns.get(fault.name);
    return run ? runStateLabels[findShownRunState(run)].toLowerCase() : 'not run yet';
  }

  $effect(() => {
    if (activeRun === null) void runs.load(cluster.bridge.request('drill.runs', {}).then((response) => response.runs));
  });
  $effect(() => {
    const kept = runs.value;
    if (kept === null || !clusterPreferences.isLoaded) return;
    for (const { name } of deliveryFaults)
      untrack(() => rememberLabResult(clusterPreferences, kept, deliveryDrillName(name)));
  });

  function start(faults: readonly DeliveryLabFault[], placement: Placement): Promise<void> {
    return queue.run(
      faults.map((fault) => ({
        name: fault.name,
        request: { source: generateDeliverySemanticsDrill(fault), ...placement },
      })),
    );
  }
  function stop(): void {
    queue.clear();
    void cluster.bridge.request('drill.abort', {});
  }

  const cellParts = $derived(router.query('cell').split('/'));
  const chosenFault = $derived(deliveryFaults.find(({ name }) => name === cellParts[0]));
  const chosenClientConfig = $derived(
    [...deliveryLabProducers, ...deliveryLabConsumers].find(({ client }) => client === cellParts[1]),
  );
  const chosenRun = $derived(chosenFault && findResult(chosenFault));

  function runButtonText(fault: DeliveryLabFault): string {
    if (isRunning(fault)) return 'Running';
    if (queue.waiting.some(({ name }) => name === fault.name)) return 'Waiting';
    return latestRuns.get(fault.name) ? 'Rerun' : 'Run';
  }
</script>

{#snippet actions()}
  {#if isLabRunning}
    <Button onclick={stop}>Stop and heal</Button>
  {:else}
    <RunButton
      source={deliveryFaults[0] && generateDeliverySemanticsDrill(deliveryFaults[0])}
      disabled={busy}
      onrun={(placement) => start(deliveryFaults, placement)}
    >
      <Play size={14} /> Run all five faults
    </RunButton>
  {/if}
{/snippet}

{#snippet rows(variants: readonly DeliveryLabClient[], what: string)}
  <tbody>
    <tr class="part">
      <th scope="rowgroup" colspan={deliveryFaults.length + 1}>{what}</th>
    </tr>
    {#each variants as variant (variant.client)}
      <tr>
        <th scope="row">{variant.title}<span>{variant.hint}</span></th>
        {#each deliveryFaults as fault (fault.name)}
          {const ledger = $derived(ledgerOf(fault, variant))}
          <td>
            {#if ledger}
              <button
                type="button"
                class={{ old: isRunning(fault) }}
                aria-pressed={fault === chosenFault && variant === chosenClientConfig}
                aria-label="{variant.title}, {fault.title}: {deliveryOutcomeSummary(ledger)}. {formatDeliveryOutcomes(
                  ledger,
                )}"
                data-tip={formatDeliveryOutcomes(ledger)}
                onclick={() => router.setQuery({ cell: `${fault.name}/${variant.client}` })}
              >
                <strong class={{ lost: ledger.lost > 0, twice: ledger.lost === 0 && ledger.twice > 0 }}>
                  {deliveryOutcomeSummary(ledger)}
                </strong>
                <LedgerBar {ledger} />
              </button>
            {:else}
              <span class="none">{describeMissingResult(fault)}</span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
{/snippet}

{#snippet matrix()}
  <div class="scroll">
    <table class="plain-table">
      <caption class="visually-hidden">
        Record outcomes by client configuration and fault
      </caption>
      <thead>
        <tr>
          <td></td>
          {#each deliveryFaults as fault (fault.name)}
            <th scope="col" data-tip={fault.description}>
              <span class="head">
                {fault.title}
                <RunButton
                  source={generateDeliverySemanticsDrill(fault)}
                  size="small"
                  look="quiet"
                  disabled={busy}
                  label="{runButtonText(fault)}: {fault.title}"
                  onrun={(placement) => start([fault], placement)}
                >
                  <Play size={12} />{runButtonText(fault)}
                </RunButton>
              </span>
            </th>
          {/each}
        </tr>
      </thead>
      {@render rows(deliveryLabProducers, 'Producers: four writing to one partition at once')}
      {@render rows(deliveryLabConsumers, 'Consumers: read a record, write a copy, commit the offset')}
    </table>
  </div>
{/snippet}
{#snippet details()}
  {#if runs.value?.every(({ runId }) => runId !== chosenRun?.runId)}
    <EmptyState title="This run is no longer kept">Run the fault again to see its records.</EmptyState>
  {:else if chosenRun && chosenClientConfig && chosenFault}
    {#key chosenRun.runId}
      <LedgerView
        runId={chosenRun.runId}
        client={chosenClientConfig.client}
        title="{chosenClientConfig.title}, {chosenFault.title.toLowerCase()}"
      />
    {/key}
  {/if}
{/snippet}

<LabFrame current="delivery" about="every client gets the same records and the same real fault" {actions}>
  {#if queue.refusal}<RefusalBox refusal={queue.refusal} />{/if}
  <p class="said" role="status">
    {#if activeRun}
      <b>{runStateLabels[activeRun.state]}, {(activeRun.elapsedMs / 1000).toFixed(0)} s.</b>
      {activeRun.narration}
      {#if queue.waiting.length > 0}The remaining faults run as long as this cluster stays open in this window.{/if}
    {:else if cellParts[0] === ''}
      Run a fault, then select a cell to see its records.
    {:else}
      {chosenFault?.description ?? ''}
    {/if}
  </p>
  <SplitPane
    direction="below"
    label="Records panel height"
    bind:size={panelHeight}
    leastFirst={200}
    first={matrix}
    second={chosenRun && chosenClientConfig ? details : undefined}
  />
</LabFrame>

<style>
  .said {
    flex: none;
    padding: 8px 16px;
    background: var(--surface-2);
    border-bottom: 1px solid var(--line);
  }
  b {
    font-weight: 600;
  }
  .scroll {
    height: 100%;
    overflow: auto;
    background: var(--surface-1);
  }
  table {
    width: 100%;
    min-width: 990px;
    table-layout: fixed;
  }
  th,
  td {
    padding: 0;
    border-left: 1px solid var(--line);
  }
  :is(thead td, tbody th) {
    border-left: 0;
  }
  thead :is(th, td) {
    position: sticky;
    top: 0;
    z-index: 1;
    height: 36px;
    padding: 0 4px 0 10px;
    background: var(--surface-1);
  }
  thead td {
    width: clamp(172px, 17vw, 210px);
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    font-weight: 600;
  }
  tbody th {
    padding: 4px 12px 4px 16px;
  }
  tbody th span {
    display: block;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 400;
    color: var(--text-3);
  }
  .part th {
    padding: 8px 16px 3px;
    font-size: var(--size-caption);
    font-weight: 500;
    color: var(--text-2);
  }
  td button {
    display: grid;
    gap: 5px;
    width: 100%;
    height: 40px;
    align-content: center;
    padding: 0 10px;
    text-align: left;
  }
  td button:hover {
    background: var(--surface-2);
  }
  td button:focus-visible {
    outline-offset: -2px;
  }
  td button[aria-pressed='true'] {
    background: var(--accent-soft);
  }
  .old {
    opacity: 0.6;
  }
  strong {
    font-weight: 600;
    color: var(--ok-text);
  }
  strong.lost {
    color: var(--lost-text);
  }
  strong.twice {
    color: var(--degraded-text);
  }
  .none {
    padding: 0 10px;
    color: var(--text-3);
  }
</style>
