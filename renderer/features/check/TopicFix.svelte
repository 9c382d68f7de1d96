<!--
  Offers to apply the fix of some topics, or shows its commands on a read-only connection. The steps are planned for the real
  cluster, because a search's copy has other broker ids and fewer partitions.
-->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { CheckEndpointOutputs } from '../../../main/contract/endpoints/check.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatList, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { findTopic, listFixedTopics, planFix } from './fix-steps.ts';
  import FixCommands from './FixCommands.svelte';

  const { topics, isPrimary, label }: { topics: string[]; isPrimary: boolean; label?: string } = $props();
  const { cluster, screen } = getPage();
  const model = getModel();

  const planned = new RequestState<CheckEndpointOutputs['check.planFix']>();
  const plan = (): Promise<void> => planned.load(cluster.bridge.request('check.planFix', { topics }));
  onMount(() => void plan());

  const fixedTopics = $derived(listFixedTopics(planned.value?.fix.actions ?? []));
  const namesLengthMax = 32;
  const target = $derived(
    formatList(fixedTopics).length > namesLengthMax ? plural(fixedTopics.length, 'topic') : formatList(fixedTopics),
  );
  let isBusy = $state(false);

  /** Plans again first, because a broker may have gone down since the tab was opened. */
  async function apply(): Promise<void> {
    isBusy = true;
    await plan();
    if (planned.value !== null && planned.refusal === null) {
      const { shape, fix } = planned.value;
      if (fixedTopics.length > 0) screen.moveRequest = { kind: 'new', plan: planFix(shape, fix.actions, fixedTopics) };
    }
    isBusy = false;
  }
</script>

{#if planned.refusal}
  <div><RefusalBox refusal={planned.refusal} onretry={plan} /></div>
{:else if planned.value}
  {const { shape, fix } = $derived(planned.value)}
  {#if fixedTopics.length === 0}
    <Button size="small" onclick={() => void plan()}>Check again</Button>
    <div>The fix cannot be applied from here now. {fix.text}</div>
  {:else if model.current.facts.external?.isReadOnly}
    <div>
      This connection is read-only. To change {formatList(fixedTopics)}, run:
      <FixCommands commands={fix.commands} />
    </div>
  {:else}
    <Button look={isPrimary ? 'primary' : 'plain'} disabled={isBusy} onclick={() => void apply()}>
      {label ?? `Apply to ${target}…`}
    </Button>
  {/if}
  {#each topics.filter((topic) => findTopic(shape, topic) === undefined) as topic (topic)}
    <div>The cluster does not report {topic}. If it does not exist yet, change the brokers’ defaults for it.</div>
  {/each}
{/if}

<style>
  div {
    --commands-height: 112px;
    width: 100%;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
