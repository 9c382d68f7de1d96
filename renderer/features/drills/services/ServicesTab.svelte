<!-- The tab "Your services": the preview before the first drill, a drill in progress, or its result. -->
<script lang="ts">
  import { listDrillChanges } from '../../../../main/service-drill/common/changes.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import ChangeList from './ChangeList.svelte';
  import DrillHeadline from './DrillHeadline.svelte';
  import DrillTable from './DrillTable.svelte';
  import { describeShownDrill, describeUndrilled } from './page-headline.ts';
  import RecordList from './RecordList.svelte';
  import { findList } from './record-lists.ts';
  import RunningStage from './RunningStage.svelte';
  import SetupLinks from './SetupLinks.svelte';
  import type { ShownDrill } from './shown-drill.svelte.ts';

  const { shown }: { shown: ShownDrill } = $props();
  const { cluster, notices, router, screen } = getPage();

  const { request, reload, compared, isRunning, isClusterStopped: isStopped } = $derived(shown);
  const isUndrilled = $derived(request.value?.compared === null);
  const plan = pollWhileVisible(() => cluster.bridge.request('serviceDrill.plan', {}), {
    isActive: () => isUndrilled && !isStopped,
  });
  const preview = $derived(isStopped ? null : plan.value);

  const listKey = $derived(router.query('records'));
  const list = $derived(compared && findList(compared.drill, listKey));
  const toggleList = (key: string): void => router.setQuery({ records: key === listKey ? null : key, message: null });

  function leaveUnchecked(names: readonly string[], isUnchecked: boolean): void {
    if (compared === null) return;
    void cluster.bridge
      .request('serviceDrill.leaveUnchecked', { drillId: compared.drill.drillId, names: [...names], isUnchecked })
      .then(reload, (error: unknown) => notices.refused('The drill was not changed', toDisplayableError(error)));
  }
</script>

<div class="tab">
  {#if request.refusal}<RefusalBox refusal={request.refusal} onretry={reload} />{/if}
  {#if compared}
    {const changes = $derived(isRunning ? [] : listDrillChanges(compared.drill))}
    <DrillHeadline headline={describeShownDrill(compared.drill)} />
    {#if isRunning && !isStopped}<RunningStage drill={compared.drill} />{/if}
    {#if compared.drill.services.length > 0}<DrillTable {compared} {listKey} ontoggle={toggleList} />{/if}
    {#if list}
      {#key listKey}<RecordList {list} onclose={() => toggleList(listKey)} />{/key}
    {:else if changes.length > 0}
      <ChangeList {changes} onlist={toggleList} onuncheck={leaveUnchecked} />
    {/if}
  {:else if isUndrilled}
    <DrillHeadline headline={describeUndrilled(preview, isStopped)} />
    {#if plan.refusal && !isStopped}<RefusalBox refusal={plan.refusal} />{/if}
    {#if preview && preview.drill.services.length > 0}
      <DrillTable compared={{ drill: preview.drill, previous: null }} listKey="" ontoggle={toggleList} />
    {:else if preview}
      <div class="panel-surface vacant">
        <EmptyState title="No service uses this cluster yet">
          Start your services with this cluster’s address. Each appears here as soon as it reads or writes.
          {#snippet actions()}
            <Button onclick={() => (screen.connectClientOpen = true)}>Connect a client</Button>
          {/snippet}
        </EmptyState>
      </div>
    {/if}
  {:else if request.refusal === null}
    <EmptyState title="Loading the last drill…" />
  {/if}
  {#if !isRunning}<SetupLinks {isStopped} />{/if}
</div>

<style>
  .tab {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--panel-gap);
    min-height: 0;
    overflow: hidden auto;
  }
  .vacant {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
  }
</style>
