<!-- A drill in the library. The whole card is a link to the drill's screen. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { DrillRunSummary, DrillSummary } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { findStoppedWorkspace } from '../../../state/stopped-workspace.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import { drillLevelLabels, findShownRunState } from '../drill-words.ts';
  import { formatFileProblem } from '../../../../main/core/text/file-problems.ts';
  import { openSimulation } from '../drafts/open-drill.ts';
  import DrillPicture from './DrillPicture.svelte';
  import { describeLastRun, findLastRun } from './last-run.ts';
  import type { DrillStarter } from './drill-starter.svelte.ts';

  type Props = {
    /** The name of a bundled drill or of the user's file. */
    name: string;
    original?: DrillSummary;
    /** Saved runs, newest first. */
    runs: readonly DrillRunSummary[];
    starter: DrillStarter;
  };
  const { name, original, runs, starter }: Props = $props();
  const page = getPage();
  const { router, userDrills } = page;
  const draft = $derived(userDrills.all.get(name));
  const drill = $derived(draft?.summary ?? original);
  const hasProblems = $derived((draft?.problems.length ?? 0) > 0);
  const lastRun = $derived(findLastRun(runs, drill));
</script>

<li class="panel-surface">
  {#if drill}<DrillPicture diagram={drill.diagram} />{/if}
  <h3><a href={router.href('drills', [name])}>{drill?.title ?? name}</a></h3>
  <p>{drill?.question ?? draft?.problems.map(formatFileProblem)[0]}</p>
  <div class="foot">
    {#if userDrills.failures.has(name)}
      <Chip tone="lost">Not saved</Chip>
    {:else if hasProblems}
      <Chip tone="lost">Not a valid drill</Chip>
    {:else if draft && original}
      <Chip tone="accent">Changed</Chip>
    {:else if lastRun}
      <a class="last" href={router.href('drills', ['runs', lastRun.runId])} data-tip={lastRun.summary}>
        <Chip tone={findShownRunState(lastRun) === 'failed' ? 'lost' : 'plain'}>
          Last run: {describeLastRun(lastRun)}
        </Chip>
      </a>
    {:else}
      <span class="caption truncate">{original ? drillLevelLabels[original.level] : name}</span>
    {/if}
    <!-- A drill that starts programs runs only from its own screen, which shows their commands first. -->
    {#if drill && !hasProblems && drill.programs.length === 0}
      {#if findStoppedWorkspace(page)}
        <Button
          aria-label="Simulate: {drill.title}"
          onclick={() => openSimulation(router, draft?.source ?? drill.source)}
        >
          <Play size={12} />Simulate
        </Button>
      {:else}
        {const text = $derived(starter.startingName === name ? 'Starting…' : 'Run')}
        <Button
          aria-label="{text}: {drill.title}"
          tip="Runs on a temporary cluster"
          disabled={starter.isBusy}
          onclick={() => void starter.start(name, { source: draft?.source ?? drill.source, onTemporaryCluster: true })}
        >
          <Play size={12} />{text}
        </Button>
      {/if}
    {/if}
  </div>
</li>

<style>
  li {
    position: relative;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    overflow-wrap: anywhere;
    transition: border-color 120ms var(--ease);
  }
  li:hover {
    border-color: var(--accent);
  }
  h3 {
    padding: 12px 14px 3px;
    font-size: var(--size-heading);
    line-height: 19px;
    font-weight: 600;
  }
  a {
    color: inherit;
    text-decoration: none;
  }
  h3 a {
    outline: none;
  }
  h3 a::after {
    content: '';
    position: absolute;
    inset: 0;
    border-radius: var(--radius-panel);
  }
  h3 a:focus-visible::after {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  p {
    flex: 1;
    padding: 0 14px;
    color: var(--text-2);
    text-wrap: pretty;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    padding: 14px;
  }
  .caption {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .last {
    position: relative;
    border-radius: 999px;
  }
  .foot > :global(button) {
    position: relative;
    margin-left: auto;
  }
</style>
