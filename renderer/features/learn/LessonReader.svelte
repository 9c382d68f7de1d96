<!-- The course's first picture: a few numbered records, and a consumer that reads them. -->
<script lang="ts">
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import {
    applyToLog,
    canApply,
    firstReadLog,
    type ReaderAction,
    type ReadLog,
  } from '../../../main/learn/common/models/log-reader.ts';
  import Button from '../../ui/Button.svelte';

  const { onfact }: { onfact: (log: ReadLog) => void } = $props();
  let log = $state.raw(firstReadLog);
  const labels: readonly (readonly [ReaderAction, string])[] = [
    ['write', 'Write a record'],
    ['read', 'Read the next record'],
    ['rewind', 'Go back to offset 0'],
  ];

  function apply(action: ReaderAction): void {
    log = applyToLog(log, action);
    onfact(log);
  }
</script>

{#snippet consumer(offset: number)}
  <span class="consumer">
    {#if log.position === offset}<ArrowUp size={18} />Consumer{/if}
  </span>
{/snippet}

<div class="reader">
  <ol aria-label="Records of the partition">
    {#each log.values as value, offset (offset)}
      <li>
        <span class="caption">offset</span>
        <b>{offset}</b>
        <span class={['record mono', { read: offset < log.position }]}>{value}</span>
        {@render consumer(offset)}
      </li>
    {/each}
    <li>
      <span class="caption">log end</span>
      <b>{log.values.length}</b>
      <span class="record next"></span>
      {@render consumer(log.values.length)}
    </li>
  </ol>
  <p role="status">
    {#if log.position === 0}
      The consumer starts at offset 0.
    {:else}
      The consumer has read “{log.values[log.position - 1]}”, and continues at offset {log.position}.
    {/if}
  </p>
  <div class="buttons">
    {#each labels as [action, label] (action)}
      <Button disabled={!canApply(log, action)} onclick={() => apply(action)}>{label}</Button>
    {/each}
  </div>
</div>

<style>
  .reader {
    display: grid;
    flex: 1;
    align-content: center;
    gap: 20px;
    width: 100%;
    max-width: 900px;
    margin: 0 auto;
    padding: var(--panel-padding);
  }
  /* Every record has its column from the start, so that a write moves nothing. */
  ol {
    display: grid;
    grid-template-columns: repeat(9, minmax(0, 1fr));
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li,
  .consumer {
    display: grid;
    justify-items: center;
    gap: 2px;
  }
  b {
    font-size: var(--size-headline);
    font-weight: 600;
  }
  .record {
    display: grid;
    place-items: center;
    width: 100%;
    height: 64px;
    margin: 6px 0;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--fill);
    font-size: var(--size-table);
  }
  .read {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .next {
    border-style: dashed;
    background: none;
  }
  .consumer {
    height: 40px;
    font-weight: 600;
    color: var(--accent-text);
  }
  p {
    color: var(--text-2);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
