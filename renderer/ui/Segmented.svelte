<!-- The control for a single choice among a few options. It wraps if they do not fit in one row. -->
<script lang="ts" module>
  export type SegmentedControlOption<Value extends string> = {
    readonly value: Value;
    readonly label: string;
    readonly count?: string | undefined;
    readonly alarm?: 'degraded' | 'lost' | null;
    readonly disabled?: boolean | undefined;
    readonly tip?: string | undefined;
  };
</script>

<script lang="ts" generics="Value extends string">
  type Props = {
    choices: readonly SegmentedControlOption<Value>[];
    /** Null while nothing is chosen. */
    value: Value | null;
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
      disabled={choice.disabled}
      data-tip={choice.tip}
      onclick={() => onchange(choice.value)}
    >
      {choice.label}{#if choice.count !== undefined}
        &nbsp;<span class="count {choice.alarm ?? ''}">
          {choice.count}
        </span>
      {/if}
    </button>
  {/each}
</div>

<style>
  .segments {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 4px;
    max-width: 100%;
  }
  button {
    height: 24px;
    padding: 0 8px;
    border: 1px solid transparent;
    border-radius: 999px;
    background: var(--fill);
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
  }
  button:hover:enabled {
    color: var(--text-1);
  }
  button:focus-visible {
    outline-offset: -1px;
  }
  button:disabled {
    background: var(--surface-2);
    color: var(--text-3);
  }
  .segments button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--accent-text);
  }
  @media (forced-colors: active) {
    button[aria-pressed='true'] {
      text-decoration: underline;
    }
  }
  .count {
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
  /* A line keeps two neighboring choices from looking like one. */
  :global(.segments) + .segments {
    padding-left: 8px;
    border-left: 1px solid var(--line-strong);
  }
</style>
