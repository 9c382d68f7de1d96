<!-- A running watch: which broker is safe to restart, the findings so far, and the live stage. -->
<script lang="ts">
  import Square from '@lucide/svelte/icons/square';
  import type { LiveWatch } from '../../../../main/contract/endpoints/watch.ts';
  import { describeOutageTarget } from '../../../../main/cluster/common/check-words.ts';
  import {
    describePredictedEffect,
    describeRestartSafety,
    formatWatchTime,
  } from '../../../../main/results/words/watch-words.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import DrillStage from '../../stage/DrillStage.svelte';
  import WatchFindings from './WatchFindings.svelte';

  const { watch }: { watch: LiveWatch } = $props();
  const { cluster } = getPage();
  const model = getModel();
  const reasonsMax = 3;

  const stopping = new RequestState<null>();
  const isEnding = $derived(watch.state === 'finishing' || stopping.loading);
  const obstacles = $derived(
    (watch.restarts ?? []).filter(({ verdict }) => verdict === 'unsafe' || verdict === 'unknown'),
  );
  const isSafe = $derived(watch.restarts?.every(({ verdict }) => verdict === 'safe') === true);
  const stageRun = $derived({ ...watch, state: 'running' as const, marks: [], narration: '' });
</script>

<PageHead title="Watch">
  {#snippet facts()}
    <span>{formatWatchTime(watch.elapsedMs)}</span>
    <span>{watch.canaryTopic === null ? 'only reading' : `canary on ${watch.canaryTopic}`}</span>
  {/snippet}
  {#snippet actions()}
    <Button
      look="primary"
      disabled={isEnding}
      onclick={() => void stopping.load(cluster.bridge.request('watch.stop', {}))}
    >
      <Square size={12} />
      {isEnding ? 'Finishing…' : 'Finish the watch'}
    </Button>
  {/snippet}
</PageHead>
<PageBody>
  {#if stopping.refusal}<RefusalBox refusal={stopping.refusal} />{/if}
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="watch" tabindex="0" role="region" aria-label="Current watch">
    <section aria-label="Next restart">
      <p class="answer" role="status">
        <StateGlyph shape={isSafe ? 'disc' : 'triangle'} tone={isSafe ? 'ok' : 'degraded'} />
        {describeRestartSafety(watch.restarts)}
      </p>
      <p class="reasons">
        {#each obstacles.slice(0, reasonsMax) as row}
          <span>Without {describeOutageTarget(row.target)}: {describePredictedEffect(row)}</span>
        {:else}
          {isSafe ? 'Restart a broker with your own tools. The watch continues if you leave this screen.' : ''}
        {/each}
      </p>
    </section>
    {#if watch.topics.length > 0}
      <DrillStage run={stageRun} cluster={model.current} ageMs={cluster.extrapolatedMs} />
    {/if}
    <WatchFindings findings={watch} />
  </div>
</PageBody>

<style>
  .watch {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  section {
    margin-bottom: 6px;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
  }
  .answer {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--size-headline);
    line-height: 22px;
    font-weight: 550;
  }
  .reasons {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    min-height: 18px;
    padding-left: 20px;
    font-size: var(--size-table);
    line-height: 18px;
    color: var(--text-2);
  }
</style>
