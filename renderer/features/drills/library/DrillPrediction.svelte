<!-- A drill that a lesson links to. The user predicts the outcome, and the result then grades the answers. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { DrillSummary } from '../../../../main/contract/drill-views.ts';
  import type { Placement } from '../../../../main/contract/placement.ts';
  import { getPage } from '../../../state/context.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import RunButton from '../../experiments/RunButton.svelte';
  import { DrillStarter } from './drill-starter.svelte.ts';
  import DrillPicture from './DrillPicture.svelte';

  const { drill }: { drill: DrillSummary } = $props();
  const { router, drills: feed } = getPage();
  const starter = new DrillStarter();
  const chosen = $state<Record<number, string>>({});

  function run(placement: Placement): Promise<void> {
    const predictions = drill.questions.map((_, index) => chosen[index] ?? null);
    return starter.start(drill.name, { source: drill.source, predictions, ...placement });
  }
</script>

<section aria-label="Drill">
  <div class="text">
    <h2>{drill.title}</h2>
    <p>{drill.situation}</p>
    <h3>Your prediction</h3>
    {#each drill.questions as { ask, answers }, index (index)}
      <ChoiceField
        label={ask}
        choices={answers.map((answer) => ({ value: answer, label: answer }))}
        value={chosen[index] ?? null}
        onchange={(answer) => (chosen[index] = answer)}
      />
    {/each}
    <div class="buttons">
      <RunButton source={drill.source} disabled={starter.isBusy} onrun={run}><Play size={14} /> Run it</RunButton>
      <a href={router.href('drills', [drill.name])}>Show the steps</a>
      <p role="status">
        {#if feed.isRunning}
          A drill is running. <a href={router.href('drills', ['run'])}>Watch it</a>
        {:else}
          {starter.progress}
        {/if}
      </p>
    </div>
    <details>
      <summary>Explanation, with the answers</summary>
      <p>{drill.story}</p>
    </details>
  </div>
  <div class="panel-surface"><DrillPicture diagram={drill.diagram} /></div>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 24px 40px;
    padding: 24px;
  }
  .text {
    display: grid;
    flex: 1 1 400px;
    gap: 14px;
    max-width: 640px;
  }
  .panel-surface {
    flex: 0 1 440px;
    overflow: hidden;
  }
  h2 {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
  }
  h3 {
    margin-top: 6px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  p {
    line-height: 20px;
    color: var(--text-2);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 16px;
    margin-top: 6px;
  }
  a,
  summary {
    color: var(--accent-text);
  }
</style>
