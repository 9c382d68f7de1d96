<!-- The screen of a bundled drill or of the user's draft before a run. It shows the preview or the builder. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { onDestroy, tick } from 'svelte';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { DrillRunSummary, DrillSummary } from '../../../../main/contract/drill-views.ts';
  import type { Placement } from '../../../../main/contract/placement.ts';
  import { keepLineEndings } from '../../../../main/serde/file-text.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import type { EditorDiagnostic } from '../../../ui/code-editor.ts';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { saveFile } from '../../../ui/save-file.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import ConfirmRisks from '../ConfirmRisks.svelte';
  import { getDraftFolder, setDraftFolder } from '../drafts/draft-folders.ts';
  import { drillLevelLabels } from '../drill-words.ts';
  import DrillPreview from './DrillPreview.svelte';
  import { deleteDrill, openSimulation } from '../drafts/open-drill.ts';
  import { findLastRun } from '../library/last-run.ts';
  import RunButton from '../../experiments/RunButton.svelte';
  import { describeFileProblem } from '../../../../main/core/text/file-problems.ts';

  type Props = {
    name: string;
    /** The bundled drill of that name, if there is one. */
    original: DrillSummary | undefined;
    /** Saved runs, newest first. */
    runs: readonly DrillRunSummary[];
  };
  const { name, original, runs }: Props = $props();
  const page = getPage();
  const { cluster, drills: feed, router, appPreferences, userDrills } = page;

  const draft = $derived(userDrills.all.get(name));
  const drill = $derived(draft?.summary ?? original);
  const lastRun = $derived(findLastRun(runs, drill));
  const source = $derived(draft?.source ?? original?.source ?? '');
  const problems = $derived(draft?.problems ?? []);
  const isEditing = $derived(router.query('edit') !== '');
  const folder = $derived(getDraftFolder(appPreferences, name));
  let refusal = $state.raw<ErrorResponse | null>(null);
  let startProgress = $state<string | null>(null);
  let isConfirmingRun = $state(false);
  let placement: Placement = { onTemporaryCluster: true };
  /** The drill as it was when its run was requested. Another window can change its programs during the confirmation. */
  let requested = $state.raw<{ readonly source: string; readonly programs: readonly string[] } | null>(null);
  const saveFailure = $derived(userDrills.failures.get(name));

  /** Opens or closes the builder. This replaces the focused button, so the focus must be restored. */
  async function setEditing(isWanted: boolean): Promise<void> {
    router.setQuery({ edit: isWanted ? 'yes' : null });
    await tick();
    document.getElementById('edit-drill')?.focus();
  }

  function updateDraft(edited: string): void {
    const text = keepLineEndings(source, edited);
    if (text === original?.source) userDrills.delete(name);
    else userDrills.edit(name, text);
  }

  /** Validates the source and maps each problem to its line. Problems without a line number map to line 1. */
  async function validateSource(edited: string): Promise<readonly EditorDiagnostic[]> {
    const text = keepLineEndings(source, edited);
    if (text === original?.source) return [];
    const checked = await feed.drafts.check(name, text);
    const lines = text.split(/\r?\n/);
    return checked.problems.map((problem) => {
      const { line = 1 } = problem;
      const message = describeFileProblem(problem);
      const from = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
      const text = lines[line - 1] ?? '';
      return { from: from + text.length - text.trimStart().length, to: from + text.length, message };
    });
  }

  function discard(): void {
    const isBundled = original !== undefined;
    deleteDrill(page, name, isBundled ? 'Your changes were discarded.' : `${name} was deleted.`);
    if (isBundled) router.setQuery({ edit: null });
    else router.go('drills');
  }

  /** Validates the latest edits, which `drill` may not reflect yet. If they have problems, the builder shows them. */
  async function checkDraft(): Promise<boolean> {
    const isValid = draft === undefined || (await feed.drafts.check(name, source)).problems.length === 0;
    if (!isValid) router.setQuery({ edit: 'yes' });
    return isValid;
  }

  async function simulate(): Promise<void> {
    if (await checkDraft()) openSimulation(router, source);
  }

  /** A drill that runs programs on this computer first shows their commands and asks for confirmation. */
  async function confirmOrRun(chosen: Placement): Promise<void> {
    placement = chosen;
    if (!(await checkDraft())) return;
    requested = { source, programs: drill?.programs ?? [] };
    if (requested.programs.length > 0) isConfirmingRun = true;
    else await run();
  }

  async function run(): Promise<void> {
    if (requested === null) return;
    const request = { source: requested.source, mayRunPrograms: isConfirmingRun, directory: folder, ...placement };
    isConfirmingRun = false;
    refusal = null;
    startProgress = 'Starting…';
    const endProgress = cluster.bridge.subscribe('engine.progress', ({ text }) => (startProgress = text));
    try {
      await cluster.bridge.request('drill.run', request);
      if (!hasLeft) router.go('drills', ['run']);
    } catch (error) {
      refusal = toDisplayableError(error);
    } finally {
      endProgress();
      startProgress = null;
    }
  }

  /** A slow start must not take the user away from another screen. */
  let hasLeft = false;
  onDestroy(() => (hasLeft = true));
</script>

<PageHead title={drill?.title ?? name} crumbs={[{ label: 'Drills', href: router.href('drills') }]}>
  {#snippet facts()}
    {#if startProgress !== null}
      <span role="status">{startProgress}</span>
    {:else if drill}
      <Chip>{draft && original ? 'Changed' : drillLevelLabels[drill.level]}</Chip>
    {:else if problems.length > 0}
      <Chip tone="lost">Not a valid drill</Chip>
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if lastRun && !isEditing}
      <Button look="quiet" tip={lastRun.summary} onclick={() => router.go('drills', ['runs', lastRun.runId])}>
        Open the last run
      </Button>
    {/if}
    {#if drill?.programs.length === 0}
      <Button look="quiet" onclick={() => router.go('drills', ['what-if', 'search'], { drill: source })}>
        Find what breaks it
      </Button>
    {/if}
    {#if drill && isEditing}<Button id="edit-drill" onclick={() => void setEditing(false)}>Finish editing</Button>{/if}
    <RunButton
      source={drill?.source}
      disabled={feed.isRunning || startProgress !== null}
      onrun={confirmOrRun}
      onsimulate={() => void simulate()}
    >
      <Play size={14} /> Run it
    </RunButton>
  {/snippet}
</PageHead>
{#if drill && drill.programs.length > 0}
  <p>The drill reaches outside its cluster: {drill.programs.join('; ')}</p>
{/if}
{#each (problems.length === 0 && drill?.warnings) || [] as warning (warning)}
  <p role="status"><StateGlyph shape="triangle" tone="degraded" />{warning}</p>
{/each}
{#if saveFailure}
  <p role="status"><StateGlyph shape="triangle" tone="lost" />Your changes are not saved yet: {saveFailure.message}</p>
{:else if draft && isEditing && userDrills.directory === null}
  <p>
    This drill is deleted when Highwater quits, because it was started with --ephemeral. Save it as a file to keep it.
  </p>
{/if}
{#if refusal}<RefusalBox {refusal} />{/if}
{#if feed.isRunning && startProgress === null}
  <p>
    <StateGlyph shape="clock" tone="degraded" /> A drill is running.
    <a href={router.href('drills', ['run'])}>Watch it</a>
  </p>
{/if}
{#if drill && !isEditing}
  <DrillPreview {drill} onedit={() => void setEditing(true)} />
{:else}
  <!-- The builder is loaded on demand, because it includes the code editor and the reference. -->
  {#await import('../builder/DrillEditor.svelte') then { default: DrillEditor }}
    <DrillEditor {source} summary={drill} {problems} check={validateSource} onchange={updateDraft}>
      {#snippet actions()}
        <Button
          size="small"
          tip={userDrills.directory ? `Your edits are saved automatically in ${userDrills.directory}` : undefined}
          onclick={() => saveFile(`${drill?.name ?? 'drill'}.yaml`, 'text/yaml', source)}
        >
          Save as a file
        </Button>
        {#if draft}
          <Button size="small" onclick={discard}>
            {original ? 'Undo all changes' : 'Delete drill'}
          </Button>
        {/if}
      {/snippet}
    </DrillEditor>
  {:catch error}
    <RefusalBox refusal={toDisplayableError(error)} />
  {/await}
{/if}
<ConfirmRisks
  bind:open={isConfirmingRun}
  bind:folder={() => folder, (text) => setDraftFolder(appPreferences, name, text)}
  risks={requested?.programs ?? []}
  onconfirm={run}
/>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    margin-bottom: 8px;
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  a {
    color: var(--accent-text);
  }
</style>
