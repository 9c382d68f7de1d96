<!-- The footer of a dialog that has started a job: its progress while it runs, and then its account. -->
<script lang="ts">
  import { summarizeRecordJob } from '../../../../main/wording/record-job-words.ts';
  import { getPage } from '../../../state/context.ts';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import type { RecordJobView } from './record-job.ts';
  import { schemaConsentCode } from './run-import.ts';

  const { record, label }: { record: RecordJobView; label: string } = $props();
  const { jobs } = getPage();
  const { account, progress, isComplete } = $derived(summarizeRecordJob(record));
  const { problem } = $derived(record);
</script>

{#if record.state === 'running'}
  <ProgressBar
    {label}
    done={progress.done}
    of={progress.of}
    text={problem === null ? progress.text : `${progress.text}, retrying`}
    oncancel={() => jobs.stop(record.id)}
  />
{:else}
  <span class:complete={isComplete} role={record.account.refused > 0 ? 'alert' : 'status'}>
    {account.join(' ')}
    {#if problem?.code === schemaConsentCode}A schema id needs your confirmation.
    {:else if problem !== null}Stopped: {problem.message}{/if}
  </span>
{/if}

<style>
  span {
    color: var(--degraded-text);
    font-size: var(--size-table);
    overflow-wrap: anywhere;
  }
  .complete {
    color: var(--ok-text);
  }
</style>
