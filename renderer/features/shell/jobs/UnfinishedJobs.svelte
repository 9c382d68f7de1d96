<!-- Shows the account of each unfinished job of the cluster, until the user continues or dismisses it. -->
<script lang="ts">
  import { capitalize } from '../../../../main/core/text/format.ts';
  import { summarizeJob } from '../../../../main/records/common/job-words.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import MoveJobActions from './MoveJobActions.svelte';

  const { jobs } = getPage();
  const unfinished = $derived(jobs.open.filter(({ state }) => state !== 'running'));
  const toSentence = (text: string): string => capitalize(text.replace(/\.?$/, '.'));
</script>

{#if unfinished.length > 0}
  <section aria-label="Unfinished jobs">
    {#each unfinished as job (job.id)}
      {const { title, account } = $derived(summarizeJob(job))}
      <div class="job">
        <StateGlyph shape="triangle" tone="degraded" />
        <div class="text" role="status">
          <p>
            <strong>{title}.</strong>
            {#if job.problem}{[job.problem.message, job.problem.advice ?? []].flat().map(toSentence).join(' ')}{/if}
          </p>
          <p>{account.join(' ')}</p>
        </div>
        {#if job.kind === 'move'}
          <MoveJobActions {job} />
        {:else if job.kind === 'generation' && job.state === 'stopped'}
          <Button size="small" onclick={() => jobs.continueGenerating(job.id)}>Continue</Button>
        {:else if job.kind === 'records' && job.state === 'stopped'}
          {#await import('./RecordJobActions.svelte') then { default: RecordJobActions }}
            <RecordJobActions {job} />
          {/await}
        {/if}
        <Button size="small" look="quiet" tip="Leaves the cluster as it is" onclick={() => jobs.dismiss(job.id)}>
          Dismiss
        </Button>
      </div>
    {/each}
  </section>
{/if}

<style>
  section {
    flex: none;
    max-height: 30vh;
    overflow-y: auto;
    background: var(--degraded-soft);
    font-size: var(--size-table);
  }
  .job {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 8px 12px;
    border-bottom: 1px solid var(--line);
  }
  .text {
    flex: 1 1 320px;
    overflow-wrap: anywhere;
  }
</style>
