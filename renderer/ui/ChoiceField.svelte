<!-- A labeled form field that shows a few options side by side, with an optional description below. -->
<script lang="ts" generics="Value extends string">
  import Segmented, { type SegmentedControlOption } from './Segmented.svelte';

  type Props = {
    label: string;
    choices: readonly SegmentedControlOption<Value>[];
    value: Value | null;
    onchange: (value: Value) => void;
    meaning?: string | undefined;
  };
  const { label, choices, value, onchange, meaning }: Props = $props();
</script>

<div class="choice">
  <span class="label">{label}</span>
  <Segmented {label} {choices} {value} {onchange} />
  {#if meaning}<p>{meaning}</p>{/if}
</div>

<style>
  .choice {
    display: grid;
    gap: 4px;
    justify-items: start;
    align-content: start;
  }
  .label {
    font-weight: 500;
  }
  p {
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-3);
  }
</style>
