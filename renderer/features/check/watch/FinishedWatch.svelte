<!-- The result of a watch: its verdict, each episode beside its prediction, and the replay. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
  import { buildDrillCard } from '../../../../main/results/words/drill-card.ts';
  import { findReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
  import { buildWatchStatistics } from '../../../../main/results/words/watch-words.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import { formatDuration } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { saveFile } from '../../../ui/save-file.ts';
  import Tiles from '../../../ui/Tiles.svelte';
  import RunCharts from '../../drills/run-details/RunCharts.svelte';
  import { axisLengthMs } from '../../stage/timeline/time-axis.ts';
  import ResultCard from '../../stage/result/ResultCard.svelte';
  import Replay from '../../stage/replay/Replay.svelte';
  import WatchFindings from './WatchFindings.svelte';

  const { runId }: { runId: string } = $props();
  const { cluster, router } = getPage();
  const fileTypes = { html: 'text/html', junit: 'application/xml', journal: 'application/jsonl' } as const;

  const request = new RequestState<DrillRunRecord>();
  const saving = new RequestState<void>();
  onMount(() => void request.load(cluster.bridge.request('watch.get', { runId })));
  const run = $derived(request.value);
  const result = $derived(run?.verdict?.watch);
  const opening = $derived(run && findReplayOpening(run));
  const atMs = $derived(Math.min(Number(router.query('at') || opening?.atMs) || 0, run?.elapsedMs ?? 0));
  const onseek = (ms: number): void => router.setQuery({ at: String(Math.max(0, Math.round(ms))) });

  async function save(form: keyof typeof fileTypes): Promise<void> {
    const { fileName, text } = await cluster.bridge.request('watch.report', { runId, form });
    saveFile(fileName, fileTypes[form], text);
  }
</script>

<PageHead
  title={run === null ? '' : formatDateTimeWithoutMillis(run.startedWallMs)}
  crumbs={[{ label: 'Watch', href: router.href('watch') }]}
>
  {#snippet facts()}
    {#if run}<span>{formatDuration(run.elapsedMs)}</span>{/if}
  {/snippet}
  {#snippet actions()}
    {#if run}
      <Button tip="The whole run, for “highwater drill replay”" onclick={() => void saving.load(save('journal'))}>
        Journal
      </Button>
      <Button tip="The verdict as JUnit XML" onclick={() => void saving.load(save('junit'))}>JUnit</Button>
      <Button tip="One HTML file that opens without Highwater" onclick={() => void saving.load(save('html'))}>
        Report
      </Button>
    {/if}
  {/snippet}
</PageHead>
<PageBody>
  {#if saving.refusal}<RefusalBox refusal={saving.refusal} />{/if}
  {#if request.refusal}
    <RefusalBox refusal={request.refusal} />
  {:else if run?.verdict && result}
    <div class="run" data-testid="watch-result">
      <ResultCard card={buildDrillCard(run.verdict)} isBare />
      <Tiles label="Figures" tiles={buildWatchStatistics(run.verdict)} />
      <WatchFindings findings={result} {onseek} />
      <p class="notes">{result.notes.join(' ')}</p>
      {#if opening && run.topics.length > 0}<Replay {run} {atMs} {opening} {onseek} />{/if}
      <RunCharts samples={run.samples} gaps={run.verdict.gaps} toMs={axisLengthMs(run.elapsedMs)} {atMs} {onseek} />
    </div>
  {:else}
    <EmptyState title="Loading the verdict…" />
  {/if}
</PageBody>

<style>
  .run {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .notes {
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
    line-height: 18px;
    color: var(--text-2);
  }
</style>
