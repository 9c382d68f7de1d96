<!-- A segmented control for choosing one of a few options. -->
<script lang="ts" module>
  export type SegmentedControlOption<Value extends string> = {
    readonly value: Value;
    readonly label: string;
    readonly count?: string | undefined;
    readonly alarm?: 'degraded' | 'lost' | null;
    readonly tip?: string | undefined;
  };
</script>

<script lang="ts" generics="Value extends string">
  type Props = {
    choices: readonly SegmentedControlOption<Value>[];
    value: Value;
    label: string;
    onchange: (value: Value) => void;
  };
  const { choices, value, label, onchange }: Props = $props();
</script>

<div class="segments" role="group" aria-label={label}>
  {#each choices as choice (choice.value)}
    <button
      type="button"
      aria-pressed={choice.value === value}
      data-tip={choice.tip}
      onclick={() => onchange(choice.value)}
    >
      {choice.label}{#if choice.count !== undefined}&nbsp;<span class="count {choice.alarm ?? ''}">{choice.count}</span
        >{/if}
    </button>
  {/each}
</div>

<style>
  .segments {
    display: flex;
    flex: none;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  button {
    height: 24px;
    padding: 0 8px;
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
  }
  button + button {
    border-left: 1px solid var(--line-strong);
  }
  button:hover {
    background: var(--surface-2);
  }
  button:focus-visible {
    outline-offset: -2px;
  }
  button[aria-pressed='true'] {
    background: var(--surface-3);
    color: var(--text-1);
    font-weight: 550;
  }
  .count {
    color: var(--text-3);
    font-weight: 500;
  }
  .count.degraded {
    color: var(--degraded-text);
    font-weight: 600;
  }
  .count.lost {
    color: var(--lost-text);
    font-weight: 600;
  }
</style>
