<!-- The records of a compacted log, with a row for each key. A key that has disappeared keeps its empty row. -->
<script lang="ts">
  import type { KeyCell } from '../../../../main/contract/log-picture.ts';
  import { storageLab } from '../../../../main/contract/storage-lab.ts';

  const { cells }: { cells: readonly KeyCell[] } = $props();
  const keys = $derived([...new Set([storageLab.deletedKey, ...cells.map(({ key }) => key ?? '')])].sort());
</script>

<dl aria-label="Records of each key">
  {#each keys as key (key)}
    <dt>Key {key}</dt>
    <dd>
      {#each cells.filter((cell) => cell.key === key) as { offset, isSuperseded, isTombstone } (offset)}
        <span class={{ superseded: isSuperseded, tombstone: isTombstone }}>
          {isTombstone ? 'tombstone' : isSuperseded ? 'old value' : 'value'} at {offset}
        </span>
      {:else}
        No record is left, so a new consumer never sees this key.
      {/each}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    flex: 1 0 auto;
    grid-template-columns: 64px 1fr;
    align-items: center;
    gap: 4px;
    max-height: 420px;
    margin: 0 16px 12px;
    padding: 10px 14px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface-0);
  }
  dt {
    font-weight: 600;
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin: 0;
  }
  span {
    padding: 4px 10px;
    border: 1px solid transparent;
    border-radius: 4px;
    background: var(--accent);
    color: var(--on-accent);
  }
  .superseded {
    border: 1px dashed var(--text-3);
    background: none;
    color: var(--text-2);
  }
  .tombstone {
    border-color: var(--lost);
    background: var(--lost-soft);
    color: var(--lost-text);
  }
</style>
