<!-- The page of a drill's saved run on real brokers. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { formatRunEngine } from '../../../../main/results/words/run-engine.ts';
  import type { DrillRunRecord, DrillRunSummary, DrillSummary } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import { runStateLabels } from '../drill-words.ts';
  import Chip from '../../../ui/Chip.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { editDrillOfRun } from '../drafts/open-drill.ts';
  import RunAgain from '../run-again/RunAgain.svelte';
  import { describeSettingChange, findSingleChange } from '../../../../main/drills/common/what-if/drill-variants.ts';
  import { describeSideEffects, findSettingScope } from '../../../../main/drills/common/what-if/what-ifs.ts';
  import { describeRunDifference } from '../../../../main/drills/common/what-if/run-difference.ts';
  import ExportMenu from '../export/ExportMenu.svelte';
  import RunView from './RunView.svelte';
  import SaveRecording from '../export/SaveRecording.svelte';

  type Props = { runId: string; runs: readonly DrillRunSummary[]; library: readonly DrillSummary[] };
  const { runId, runs, library }: Props = $props();
  const page = getPage();
  const { cluster, drills, router, workspaces } = page;
  const workspace = $derived(workspaces.find(router.route.workspace));

  /**
   * The id of the probe that this run belongs to, if any. A probe is a series of fault tests of the user's own program,
   * and its runs have ids of the form `probe.ID.INDEX`.
   */
  const probeId = $derived(/^probe\.([^.]+)/.exec(runId)?.[1]);
  const breadcrumbs = $derived(
    probeId === undefined
      ? { label: 'Runs', href: router.href('drills', ['runs']) }
      : { label: 'Your program', href: router.href('drills', ['probe', probeId]) },
  );

  const runRequest = new RequestState<DrillRunRecord>();
  const otherRunRequest = new RequestState<DrillRunRecord>();
  const otherId = $derived(router.query('beside'));
  $effect(() => {
    const id = runId;
    untrack(() => void runRequest.load(cluster.bridge.request('drill.get', { runId: id }), { forget: true }));
  });
  $effect(() => {
    const id = otherId;
    if (id === '') otherRunRequest.value = null;
    else untrack(() => void otherRunRequest.load(cluster.bridge.request('drill.get', { runId: id }), { forget: true }));
  });

  const run = $derived(runRequest.value);
  const other = $derived(otherId === '' ? null : otherRunRequest.value);
  let rerun = $state<RunAgain>();
  const hasFile = $derived(run !== null && run.source !== '' && !run.verdict?.rehearsal);
  const edit = (): void => void (run && editDrillOfRun(page, run, library));
  const nameOf = ({ title, startedWallMs }: DrillRunSummary | DrillRunRecord): string =>
    `${title}, ${formatDateTimeWithoutMillis(startedWallMs)}`;
  const comparison = $derived.by(() => {
    if (!run?.verdict || !other?.verdict) return null;
    const change = findSingleChange(other.source, run.source);
    return {
      sentence: change
        ? describeRunDifference(
            other.verdict,
            run.verdict,
            describeSettingChange(change),
            findSettingScope(change.setting),
          )
        : describeRunDifference(other.verdict, run.verdict),
      sideEffects: change && describeSideEffects(other.steps, run.steps),
      sides: [
        { name: 'Other run', run: { ...other, verdict: other.verdict }, isShown: false },
        { name: 'This run', run: { ...run, verdict: run.verdict }, isShown: true },
      ],
    };
  });
</script>

<PageHead
  title={run?.title ?? runs.find((each) => each.runId === runId)?.title ?? drills.run?.title ?? ''}
  crumbs={[{ label: 'Drills', href: router.href('drills') }, breadcrumbs]}
>
  {#snippet facts()}
    {#if run}
      {#if run.state === 'aborted'}<Chip tone="degraded">{runStateLabels.aborted}</Chip>{/if}
      {#if run.verdict?.isSimulated}
        <Chip>Simulated</Chip>
      {:else}
        <Chip>
          {workspace?.dataDir === run.snapshot.dataDir ? workspace.name : 'Temporary cluster'},
          {formatDateTimeWithoutMillis(run.startedWallMs)}
        </Chip>
        <Chip>{formatRunEngine(run)}</Chip>
      {/if}
    {/if}
  {/snippet}
  {#snippet actions()}
    <ExportMenu {runId} />
    {#if run && hasFile}<RunAgain bind:this={rerun} {run} onedit={edit} />{/if}
  {/snippet}
</PageHead>

{#if runRequest.refusal}<RefusalBox refusal={runRequest.refusal} />{/if}
{#if otherId !== '' && otherRunRequest.refusal}<RefusalBox refusal={otherRunRequest.refusal} />{/if}
{#if run}
  <RunView
    {run}
    {comparison}
    place={router}
    whatIf={rerun?.offerWhatIfs()}
    onedit={hasFile ? edit : undefined}
    onshow={() => router.go('drills', ['runs', otherId], { beside: runId })}
  >
    {#snippet compare()}
      <select
        aria-label="Compare with"
        value={otherId}
        onchange={(event) => router.setQuery({ beside: event.currentTarget.value || null })}
      >
        <option value="">{otherId === '' ? 'Compare with…' : 'No other run'}</option>
        {#each runs.filter((each) => each.runId !== runId) as each (each.runId)}
          <option value={each.runId}>{nameOf(each)}</option>
        {/each}
      </select>
    {/snippet}
    {#snippet tools(recording)}<SaveRecording {...recording} />{/snippet}
  </RunView>
{:else if runRequest.refusal === null}
  <EmptyState title="Loading the verdict…" />
{/if}

<style>
  select {
    max-width: 260px;
  }
</style>
