<!--
  A warning that the user must confirm. The checkbox is required, so DialogForm does not submit until it is checked.
-->
<script lang="ts">
  import FormWarning from './FormWarning.svelte';

  const { warning, label }: { warning: string; label: string } = $props();
  let wasSkipped = $state(false);
</script>

<FormWarning>
  <p>{warning}</p>
  <label>
    <input type="checkbox" required oninvalid={() => (wasSkipped = true)} onchange={() => (wasSkipped = false)} />
    {label}
  </label>
  {#if wasSkipped}<p class="skipped" role="alert">Nothing was written. Check the box to confirm.</p>{/if}
</FormWarning>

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
