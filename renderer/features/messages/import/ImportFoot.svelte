<!-- The footer of the import dialog: record counts, progress and the result. -->
<script lang="ts">
  import { formatBytes, formatCount, plural } from '../../../text/format.ts';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import type { FileImport } from './file-import.svelte.ts';

  const { job }: { job: FileImport } = $props();
  const { found, state } = $derived(job);
  const size = $derived(job.source?.blob.size ?? 0);
</script>

{#if state.kind === 'running' && found}
  <ProgressBar
    label="Records written"
    done={job.sent}
    of={found.records}
    text="{formatCount(job.sent)} of {formatCount(found.records)}"
    oncancel={() => job.stop()}
  />
{:else if job.isReading && found}
  <ProgressBar
    label="File read"
    done={found.readBytes}
    of={size}
    text="Reading: {formatBytes(found.readBytes)} of {formatBytes(size)}, {plural(found.records, 'record')}"
  />
{:else if found}
  <span class="done" role="status">
    {#if state.kind === 'done' || state.kind === 'stopped'}
      <span class="ok">{plural(job.written, 'record')} written</span>{#if job.refused > 0}, <span class="lost"
          >{formatCount(job.refused)} refused</span
        >{/if}{#if job.unconfirmed > 0}, <span class="lost">{formatCount(job.unconfirmed)} may have been written</span
        >{/if}{#if state.kind === 'stopped'}, {formatCount(found.records - job.sent)} left{/if}
      {#if state.kind === 'stopped' && state.reason}<span class="lost">Stopped: {state.reason}</span>{/if}
    {:else if found.view.questions.length > 0}
      Answer the question above to import the file.
    {:else}
      {plural(found.records, 'record')}{#if found.tombstones > 0}, {plural(
          found.tombstones,
          'tombstone',
        )}{/if}{#if found.leftOut > 0}, <span class="lost">{formatCount(found.leftOut)} can’t be read</span>{/if}
    {/if}
  </span>
{/if}

<style>
  .done {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .ok {
    color: var(--ok-text);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
