<!-- A drill before its run: its story, its cluster and its steps. -->
<script lang="ts">
  import type { DrillSummary } from '../../../../main/contract/drill-views.ts';
  import { asYamlMap } from '../../../../main/serde/yaml/edit-yaml.ts';
  import { readEditedDrill } from '../../../../main/drills/common/what-if/edited-drill.ts';
  import Button from '../../../ui/Button.svelte';
  import Card from '../../../ui/Card.svelte';
  import PlannedStage from '../../stage/PlannedStage.svelte';
  import DrillLayout from '../DrillLayout.svelte';
  import StepsPanel from '../StepsPanel.svelte';

  const { drill, onedit }: { drill: DrillSummary; onedit: () => void } = $props();
  const headline = $derived(drill.question);
  const story = $derived(drill.story || (drill.situation ?? drill.teaches));
  /** A step that names its broker introduces that name, if a later step uses it. */
  const steps = $derived.by(() => {
    const fileSteps = readEditedDrill(drill.source)?.steps ?? [];
    if (fileSteps.length !== drill.steps.length) return drill.steps;
    return drill.steps.map((text, index) => {
      const name = asYamlMap(fileSteps[index])['as'];
      const isUsed =
        typeof name === 'string' && drill.steps.slice(index + 1).some((later) => later.includes(`“${name}”`));
      return isUsed ? `${text}, and call it “${name}”` : text;
    });
  });
</script>

<DrillLayout>
  {#snippet top()}
    {#if headline !== '' || story !== '' || drill.outage}
      <Card label="Drill">
        {#if headline !== ''}<p class="headline">{headline}</p>{/if}
        {#if story !== ''}<p>{story}</p>{/if}
        {#if drill.outage}
          <p>
            <b>Differences from the report:</b>
            {drill.outage.leavesOut}
            <a href={drill.outage.source} target="_blank" rel="noreferrer">
              Read the report at {new URL(drill.outage.source).host}
            </a>
          </p>
        {/if}
      </Card>
    {/if}
  {/snippet}
  {#snippet stage()}<PlannedStage source={drill.source} />{/snippet}
  {#snippet side()}
    <StepsPanel>
      {#snippet actions()}<Button id="edit-drill" look="link" size="small" onclick={onedit}>Edit</Button>{/snippet}
      <ol aria-label="Steps">
        {#each steps as step, index (index)}
          <li><span>{index + 1}</span>{step}</li>
        {/each}
      </ol>
    </StepsPanel>
  {/snippet}
</DrillLayout>

<style>
  p {
    max-width: 120ch;
    line-height: 20px;
    color: var(--text-2);
  }
  .headline {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    color: var(--text-1);
  }
  b {
    font-weight: 600;
  }
  a {
    color: var(--accent-text);
  }
  li {
    display: flex;
    gap: 8px;
    padding: 7px 8px;
    overflow-wrap: anywhere;
  }
  span {
    flex: none;
    min-width: 16px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>
