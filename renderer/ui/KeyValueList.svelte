<!-- A list of names and values, one pair per line. A name can have a tooltip. -->
<script lang="ts" module>
  export type KeyValue = {
    readonly key: string;
    readonly value: string;
    readonly tip?: string | undefined;
    readonly mono?: boolean;
    readonly tone?: 'ok' | 'degraded' | 'lost' | 'muted' | undefined;
  };
</script>

<script lang="ts">
  const { entries, keyWidth = 120 }: { entries: readonly KeyValue[]; keyWidth?: number } = $props();
</script>

<dl style:--key-width="{keyWidth}px">
  {#each entries as entry (entry.key)}
    <dt data-tip={entry.tip}>{entry.key}</dt>
    <dd class={[entry.tone, { mono: entry.mono }]}>{entry.value}</dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: var(--key-width) minmax(0, 1fr);
    gap: 4px 12px;
    font-size: var(--size-table);
    line-height: 16px;
  }
  dt {
    color: var(--text-3);
  }
  dd {
    overflow-wrap: anywhere;
    font-weight: 450;
  }
  /* Preserve line breaks in user data, such as a stack trace in a record header. */
  .mono {
    white-space: pre-wrap;
  }
  .ok {
    color: var(--ok-text);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
  .muted {
    color: var(--text-3);
  }
</style>
