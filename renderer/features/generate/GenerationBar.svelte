<!--
  Shows a bar above the cluster's screens for each message generator. The bar reports the progress of a running
  generator, or the result of a finished one.
-->
<script lang="ts">
  import Factory from '@lucide/svelte/icons/factory';
  import { getPage } from '../../state/context.ts';
  import { formatCount, formatDuration, formatRate, plural, unknownValueText } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';

  const { generations, router } = getPage();
</script>

{#each generations.runs as run (run)}
  {@const { topic, perSecond } = run.choices}
  <section class="bar" aria-label="Records generated into {topic}">
    <Factory size={14} />
    {#if run.isRunning}
      <p class="truncate">
        Generating records into <b>{topic}</b>:
        <span data-tip="Acknowledged by the brokers, over the last 5 s"
          >{run.perSecond === null ? unknownValueText : formatRate(run.perSecond)}/s</span
        >
        of {formatCount(perSecond)}/s wanted, {formatCount(run.written)} written
      </p>
    {:else}
      <p class="truncate">
        <b>{topic}</b> received {plural(run.written, 'generated record')} in {formatDuration(run.tookMs)}
      </p>
    {/if}
    {#if run.failed > 0}
      <span class="failed truncate" data-tip={run.problem ?? undefined}
        >{formatCount(run.failed)} failed{run.problem === null ? '' : `: ${run.problem}`}</span
      >
    {/if}
    <Button size="small" onclick={() => router.go('messages', [topic])}>Show records</Button>
    {#if run.isRunning}<Button size="small" look="primary" onclick={() => run.stop()}>Stop</Button>
    {:else}<Button size="small" look="quiet" onclick={() => generations.remove(run)}>Dismiss</Button>{/if}
  </section>
{/each}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    height: 36px;
    padding: 0 8px 0 16px;
    background: var(--accent-soft);
    border-bottom: 1px solid var(--line);
  }
  p {
    flex: 1;
  }
  b {
    font-weight: 600;
  }
  .failed {
    max-width: 40%;
    font-size: var(--size-table);
    color: var(--lost-text);
  }
</style>
