<!-- The result of a failure, with its replay and its timeline. -->
<script lang="ts">
  import type { FailureRun } from '../../../../main/contract/failure-runs.ts';
  import { listPauseFixes } from '../../../../main/producers/common/pause-fixes.ts';
  import { findLossFix } from '../../../../main/results/claims/loss-fix.ts';
  import { buildRunPage } from '../../../../main/results/runs/repeated-run.ts';
  import { findCount } from '../../../../main/results/words/counted-words.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Replay from '../../stage/replay/Replay.svelte';
  import ResultCard from '../../stage/result/ResultCard.svelte';
  import { RunZoom } from '../../stage/timeline/run-zoom.ts';
  import DrillLayout from '../DrillLayout.svelte';
  import CountedRecords from './CountedRecords.svelte';
  import ReplayKeys from './ReplayKeys.svelte';
  import SaveRecording from '../export/SaveRecording.svelte';

  /** `earlier` is the run that this one repeats. */
  const { run, earlier = null }: { run: FailureRun; earlier?: FailureRun | null } = $props();
  const { router } = getPage();

  const { card, replay: shown } = $derived(buildRunPage(run, earlier));
  const lossFix = $derived(run.result && findLossFix(run.result));
  const pauseFixes = $derived(listPauseFixes(run));
  const zoom = $derived(new RunZoom(router, run.recording?.elapsedMs ?? 0));
  let replay = $state<Replay>();

  const listKey = $derived(router.query('records'));
  const count = $derived(findCount(run.result?.clients ?? [], listKey));
  const toggleList = (key: string): void => router.setQuery({ records: key === listKey ? null : key, message: null });
  const recordList = $derived({ key: listKey, toggle: toggleList });
</script>

{#snippet records()}
  {#key listKey}
    {#if count}<CountedRecords runIds={[run.runId]} {count} onclose={() => toggleList(listKey)} />{/if}
  {/key}
{/snippet}

<DrillLayout testId="verdict">
  {#snippet top()}
    <ResultCard {card} {recordList}>
      {#snippet actions()}
        {#if lossFix}
          <Button
            look="primary"
            size="small"
            onclick={() => router.go('producers', [], { ...lossFix.query, failure: String(run.startedWallMs) })}
          >
            Show the fix
          </Button>
        {/if}
        {#if pauseFixes.length > 0}
          {const helps = $derived(pauseFixes.some(({ advice }) => advice.kind === 'settings'))}
          <Button
            look={helps && !lossFix ? 'primary' : 'plain'}
            size="small"
            onclick={() => router.go('producers', ['pause'], { run: run.runId })}
          >
            {helps ? 'Shorten the pause' : 'Explain the pause'}
          </Button>
        {/if}
      {/snippet}
    </ResultCard>
  {/snippet}
  {#snippet stage()}
    {#if shown}
      {const { recording, opening, timeline } = $derived(shown)}
      {const atMs = $derived(Math.min(Number(router.query('at') || opening.effectMs) || 0, recording.elapsedMs))}
      {const electionsMs = $derived(
        recording.episode?.elections.map(({ decidedAtMs }) => decidedAtMs - recording.originMs) ?? [],
      )}
      <ReplayKeys {replay} {zoom} {atMs} {electionsMs} />
      <Replay
        bind:this={replay}
        run={recording}
        {atMs}
        {opening}
        {timeline}
        {zoom}
        grows
        {recordList}
        beside={count ? records : undefined}
        onseek={(toMs) => zoom.seek(toMs)}
      >
        <SaveRecording {replay} title={card.headline} name="failure" />
      </Replay>
    {:else if count}
      {@render records()}
    {:else}
      <EmptyState title="This failure has no recording">
        Only its result was saved, by an earlier version of Highwater or on a full disk, or newer recordings have
        replaced it.
      </EmptyState>
    {/if}
  {/snippet}
</DrillLayout>
