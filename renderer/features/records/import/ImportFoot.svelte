<!-- The footer of the import dialog: record counts, progress and the result. -->
<script lang="ts">
  import { formatBytes, formatCount, plural } from '../../../text/format.ts';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import type { FileImport } from './file-import.svelte.ts';
  import JobStatus from '../jobs/JobStatus.svelte';

  const { job }: { job: FileImport } = $props();
  const { found, record } = $derived(job);
  const size = $derived(job.source?.blob.size ?? 0);
</script>

{#if record !== null}
  <JobStatus {record} label="Records written" />
{:else if job.uploadedBytes !== null}
  <ProgressBar
    label="File uploaded"
    done={job.uploadedBytes}
    of={size}
    text="Uploading: {formatBytes(job.uploadedBytes)} of {formatBytes(size)}"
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
    {#if found.view.questions.length > 0}
      Answer the question above to import the file.
    {:else}
      {plural(found.records, 'record')}{#if found.encoded > 0}
        , {formatCount(found.encoded)} to encode with the schema
      {/if}{#if found.tombstones > 0}, {plural(found.tombstones, 'tombstone')}{/if}{#if found.invalid > 0}
        , <span class="lost">{formatCount(found.invalid)} will be skipped</span>
      {/if}
    {/if}
  </span>
{/if}

<style>
  .done {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
