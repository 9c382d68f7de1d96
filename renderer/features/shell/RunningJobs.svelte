<!-- The rows of the status bar that show the progress of the cluster's running jobs. -->
<script lang="ts">
  import { isCopying } from '../../../main/contract/move-views.ts';
  import { summarizeJob } from '../../../main/records/common/job-words.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import ChangeThrottle from './ChangeThrottle.svelte';

  const { jobs } = getPage();
</script>

{#if jobs.running.length > 0}
  <section aria-label="Running jobs">
    {#each jobs.running as job (job.id)}
      {const { title, account, progress, warning } = $derived(summarizeJob(job))}
      <div class="job">
        {#if progress.of !== null}
          <progress aria-label={title} value={progress.done} max={Math.max(1, progress.of)}></progress>
        {/if}
        <span class="text" data-tip={account.join(' ')}>
          <strong>{title}</strong>
          {progress.text}
          {#if job.problem}<span class="problem">Waiting: {job.problem.message}</span>{/if}
          {#if warning}<span class="problem">{warning}</span>{/if}
        </span>
        {#if job.kind === 'move' && isCopying(job)}<ChangeThrottle {job} />{/if}
        <Button size="small" look="quiet" onclick={() => jobs.stop(job.id)}>Stop job</Button>
      </div>
    {/each}
  </section>
{/if}

<style>
  section {
    anchor-name: --running-jobs;
    flex: none;
    max-height: 20vh;
    overflow-y: auto;
    background: var(--surface-1);
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  .job {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 2px 4px 2px 12px;
    border-top: 1px solid var(--line);
  }
  progress {
    flex: none;
    width: 96px;
    accent-color: var(--accent);
  }
  .text {
    display: flex;
    flex-wrap: wrap;
    gap: 0 10px;
    overflow-wrap: anywhere;
  }
  .problem {
    color: var(--degraded-text);
  }
</style>
