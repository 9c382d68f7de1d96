<!-- Asks for confirmation before a form writes to an internal topic. The checkbox is required, so DialogForm does not
     submit until it is checked. -->
<script lang="ts">
  import { internalTopicWarning } from '../../../main/core/internal-topics.ts';
  import { getModel } from '../../state/context.ts';
  import FormWarning from '../../ui/FormWarning.svelte';

  const { topic }: { topic: string } = $props();
  const model = getModel();
  const isInternal = $derived(model.current.topics.some((one) => one.topic === topic && one.internal));
  let wasSkipped = $state(false);
</script>

{#if isInternal}
  <FormWarning>
    <p>{internalTopicWarning(topic)}</p>
    <label>
      <input type="checkbox" required oninvalid={() => (wasSkipped = true)} onchange={() => (wasSkipped = false)} />
      Write to {topic} anyway
    </label>
    {#if wasSkipped}<p class="skipped" role="alert">Nothing was written. Check the box to confirm.</p>{/if}
  </FormWarning>
{/if}

<style>
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-top: 6px;
    font-weight: 500;
  }
  .skipped {
    margin-top: 4px;
    color: var(--lost-text);
  }
</style>
