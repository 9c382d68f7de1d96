<!-- Lists the manual failures, the drills, the probes and the simulated changes of all local clusters, newest first. -->
<script lang="ts">
  import Trash from '@lucide/svelte/icons/trash';
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import { isFailureRunId } from '../../../../main/contract/failure-runs.ts';
  import { isServiceDrillId } from '../../../../main/contract/service-drill.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatRouteHash } from '../../../state/route.ts';
  import { deleteWhatIf, listWhatIfs } from '../../../state/saved-what-ifs.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import {
    toDrillRow,
    toFailureRow,
    toProbeRow,
    toServiceDrillRow,
    toWhatIfRow,
    withLiveResult,
    type RunRow,
  } from './run-rows.ts';

  const { link, cluster, drills, probes, router, workspaces, appPreferences } = getPage();
  const saved = new RequestState<{ readonly rows: readonly RunRow[]; readonly refusals: readonly ErrorResponse[] }>();
  const clusters = $derived(workspaces.list?.workspaces.filter(({ settings }) => settings.kind === 'local') ?? null);
  let serviceDrillPhase = $state('');
  $effect(() => cluster.bridge.subscribe('serviceDrill.progress', ({ drill }) => (serviceDrillPhase = drill.phase)));
  /** The list of clusters arrives every second. This text changes only when there may be new runs. */
  const revision = $derived(
    JSON.stringify([
      clusters?.map(({ id, name, state, drilling, figures }) => [id, name, state, drilling, figures?.status]),
      cluster.model?.facts.results?.map(({ startWallMs, isFinal }) => [startWallMs, isFinal]),
      drills.isRunning,
      probes.isRunning,
      serviceDrillPhase,
    ]),
  );
  $effect(() => {
    void revision;
    untrack(() => clusters && void saved.load(loadRows(clusters)));
  });

  /** A cluster whose runs cannot be read does not hide those of the others. */
  async function loadRows(all: NonNullable<typeof clusters>) {
    const refusals: ErrorResponse[] = [];
    const lists = all.map(async (each) => {
      try {
        const [{ runs }, failures, serviceDrills, probeList] = await Promise.all([
          link.bridge.request('drill.runs', {}, each.id),
          link.bridge.request('failure.list', {}, each.id),
          link.bridge.request('serviceDrill.list', {}, each.id),
          link.bridge.request('probe.list', {}, each.id),
        ]);
        return [
          ...runs.map((run) => toDrillRow(run, each)),
          ...failures.map((run) => toFailureRow(run, each)),
          ...serviceDrills.map((drill) => toServiceDrillRow(drill, each)),
          ...probeList.probes.map((probe) => toProbeRow(probe, each)),
        ];
      } catch (error) {
        const refusal = toDisplayableError(error);
        refusals.push({ ...refusal, message: `the runs of ${each.name} could not be read: ${refusal.message}` });
        return [];
      }
    });
    return { rows: (await Promise.all(lists)).flat(), refusals };
  }

  const rows = $derived(
    [
      ...(saved.value?.rows ?? []).map((row) => withLiveResult(row, cluster.model?.facts.results ?? [])),
      ...listWhatIfs(appPreferences).map(toWhatIfRow),
    ].sort((one, other) => other.startedWallMs - one.startedWallMs),
  );

  function open({ workspace, runId, isProbe }: RunRow): void {
    const path = [isProbe ? 'probe' : isServiceDrillId(runId) ? 'services' : 'runs', runId];
    if (workspace === null) router.go('drills', ['what-if'], { branch: runId });
    else if (workspaces.keyOf(workspace) === workspaces.keyOf(router.route.workspace)) router.go('drills', path);
    else location.hash = formatRouteHash({ workspace, screen: 'drills', path, query: {} });
  }

  let runToDelete = $state.raw<RunRow | null>(null);
  async function deleteRun({ workspace, runId, isProbe }: RunRow): Promise<void> {
    if (workspace === null) deleteWhatIf(appPreferences, runId);
    else if (isProbe)
      await link.bridge.request('probe.delete', { probeId: runId }, workspace).then(() => probes.reload());
    else if (isServiceDrillId(runId)) await link.bridge.request('serviceDrill.delete', { drillId: runId }, workspace);
    else await link.bridge.request(isFailureRunId(runId) ? 'failure.delete' : 'drill.deleteRun', { runId }, workspace);
    if (clusters) await saved.load(loadRows(clusters));
    runToDelete = null;
  }

  const glyphShapes = { ok: 'disc', degraded: 'triangle', lost: 'cross', muted: 'ring' } as const;
  const columns: Column<RunRow>[] = [
    {
      id: 'title',
      label: 'What happened',
      width: 290,
      cell: title,
      text: (run) => run.title,
      sortBy: (run) => run.title,
    },
    { id: 'summary', label: 'Result', width: 260, grow: true, cell: result, text: (run) => run.summary },
    { id: 'bar', label: 'Pause or loss', hidesLabel: true, width: 150, hideable: true, cell: bar },
    { id: 'where', label: 'Where', width: 130, quiet: true, text: (run) => run.where, sortBy: (run) => run.where },
    {
      id: 'when',
      label: 'When',
      width: 140,
      align: 'end',
      quiet: true,
      text: (run) => formatTime(run.startedWallMs),
      sortBy: (run) => run.startedWallMs,
    },
    { id: 'delete', label: 'Delete', hidesLabel: true, width: 44, cell: deleteButton },
  ];
</script>

{#snippet title(run: RunRow)}
  <span class="wrapped title" data-tip={run.title}>{run.title}</span>
  {#if run.status !== ''}
    <span class="status">
      <Chip tone={run.hasFailed ? 'lost' : 'plain'}>{run.status}</Chip>
    </span>
  {/if}
{/snippet}
{#snippet result(run: RunRow)}
  <StateGlyph shape={glyphShapes[run.tone]} tone={run.tone} size={10} />
  <span class="wrapped" data-tip={run.summary}>{run.summary}</span>
{/snippet}
<!-- The bar illustrates the result beside it, so a screen reader skips it. -->
{#snippet bar(run: RunRow)}
  <span
    class="bar"
    aria-hidden="true"
    style:visibility={run.isProbe || isServiceDrillId(run.runId) ? 'hidden' : undefined}
  >
    {#each run.bar as { from, to, kind }, index (index)}
      <span class={kind} style:left="{from * 100}%" style:width="{(to - from) * 100}%"></span>
    {/each}
  </span>
{/snippet}
{#snippet deleteButton(run: RunRow)}
  <IconButton label="Delete this run…" onclick={() => (runToDelete = run)}><Trash size={14} /></IconButton>
{/snippet}
{#snippet empty()}
  <EmptyState title="No runs yet">
    Make a broker fail, or run a drill. Its result and replay are kept here.
    {#snippet actions()}<Button look="primary" onclick={() => router.go('drills')}>Choose a drill</Button>{/snippet}
  </EmptyState>
{/snippet}

{#if saved.value}
  {#each saved.value.refusals as refusal (refusal)}<RefusalBox {refusal} />{/each}
  <DataTable
    {rows}
    {columns}
    keyOf={(run) => `${run.workspace} ${run.runId}`}
    label="Runs"
    rowHeight={42}
    onopen={open}
    menu={(run) => [{ kind: 'action', label: 'Delete…', run: () => (runToDelete = run) }]}
    {empty}
  />
{:else}
  <EmptyState title="Loading the runs…" />
{/if}

{#if runToDelete !== null}
  {const run = $derived(runToDelete)}
  {const repetitions = $derived(
    rows.filter(({ workspace, repeatedRunId }) => workspace === run.workspace && repeatedRunId === run.runId),
  )}
  <Dialog bind:open={() => true, () => (runToDelete = null)} title="Delete this run?">
    <DialogForm onsubmit={() => deleteRun(run)} onclose={() => (runToDelete = null)} submit="Delete" danger>
      <p>
        “{run.title}” of {formatTime(run.startedWallMs)} is deleted permanently, with its result and
        {run.isProbe || isServiceDrillId(run.runId) ? 'the replays of all its failures' : 'its replay'}.
        {#if isFailureRunId(run.runId) || isServiceDrillId(run.runId)}So is the copy of its lost records.{/if}
      </p>
      {#if repetitions.length > 0}
        <p>
          {repetitions.length === 1 ? 'This repetition loses its' : 'These repetitions lose their'} comparison with it.
          To keep a comparison, export the repetition’s report first.
        </p>
        <ul class="consequences">
          {#each repetitions as each (each.runId)}<li>“{each.title}” of {formatTime(each.startedWallMs)}</li>{/each}
        </ul>
      {/if}
    </DialogForm>
  </Dialog>
{/if}

<style>
  .wrapped {
    display: -webkit-box;
    overflow: hidden;
    line-height: 16px;
    white-space: normal;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .title {
    color: var(--accent-text);
  }
  .status {
    flex: none;
    margin-left: auto;
  }
  .bar {
    position: relative;
    flex: 1;
    height: 10px;
    overflow: hidden;
    border-radius: 3px;
    background: var(--surface-3);
  }
  .bar span {
    position: absolute;
    min-width: 3px;
    height: 100%;
    border-radius: 3px;
  }
  .failover {
    background: var(--accent);
  }
  .pause {
    background: var(--degraded);
  }
  .loss {
    background: var(--lost);
  }
</style>
