<!-- The footer of a dialog that has started a job: its progress while it runs, and then its account. -->
<script lang="ts">
  import { summarizeRecordJob } from '../../../../main/records/common/record-job-words.ts';
  import { getPage } from '../../../state/context.ts';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import type { JobOf } from '../../../../main/contract/job-views.ts';
  import { schemaConsentCode } from '../../../../main/contract/record-job-views.ts';

  const { record, label }: { record: JobOf<'records'>; label: string } = $props();
  const { jobs } = getPage();
  const { account, progress, isComplete } = $derived(summarizeRecordJob(record));
  const { problem } = $derived(record);
</script>

{#if record.state === 'running'}
  <ProgressBar
    {label}
    done={progress.done}
    of={record.total}
    text={problem === null ? progress.text : `${progress.text}, retrying`}
    oncancel={() => jobs.stop(record.id)}
  />
{:else}
  <span class={{ complete: isComplete }} role={record.account.refused > 0 ? 'alert' : 'status'}>
    {account.join(' ')}
    {#if problem?.code === schemaConsentCode}
      A schema id needs your confirmation.
    {:else if problem !== null}
      Stopped: {problem.message}
    {/if}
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
