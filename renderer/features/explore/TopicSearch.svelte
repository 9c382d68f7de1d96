<!-- The tab that finds what breaks a topic. It shows the topic's last result, and starts a search if there is none. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { withControllerRacks } from '../../../main/contract/controller-racks.ts';
  import { offsetsTopic } from '../../../main/core/internal-topics.ts';
  import { writeTopicDrill } from '../../../main/explore/topic-drill.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { savedControllerRacks } from '../../state/controller-racks.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import { keyOfTopic } from '../../state/topic-search.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { afterFix } from '../check/after-fix.svelte.ts';
  import { replicaBrokerIds } from '../topics/move-plan.ts';
  import { readSavedSearch, saveSearch } from './saved-searches.ts';
  import type { SearchResult } from './search-result.ts';
  import SearchAnswer from './SearchAnswer.svelte';
  import { findSearchRun, SearchRun, startSearchRun } from './searches.svelte.ts';
  import SearchFrame from './SearchFrame.svelte';
  import { compareDesigns, readDesign, type DesignStatus } from './topic-design.ts';
  import TopicFix from './TopicFix.svelte';

  const { topic, topicId }: { topic: string; topicId: string } = $props();
  const page = getPage();
  const { cluster, router, jobs, clusterPreferences } = page;
  const model = getModel();
  /** A poll reads the whole cluster, so it is rare. A change that the live view shows causes one at once. */
  const pollIntervalsMs = { local: 5000, external: 60_000 };

  async function readCluster() {
    const [shape, presets] = await Promise.all([
      cluster.bridge.request('check.shape', {}),
      cluster.bridge.request('producers.presets', {}),
      clusterPreferences.loaded,
    ]);
    return { shape: withControllerRacks(shape, savedControllerRacks(clusterPreferences)), presets };
  }
  const reading = pollWhileVisible(readCluster, {
    intervalMs: pollIntervalsMs[model.current.facts.external ? 'external' : 'local'],
  });
  const liveReplication = $derived(
    JSON.stringify(model.current.partitions.get(topic)?.map((each) => [each.inSyncMin, replicaBrokerIds(each)])),
  );
  $effect(() => {
    void liveReplication;
    untrack(() => reading.poll(readCluster));
  });

  const presetName = $derived(router.query('preset') || 'durable');
  const preset = $derived(reading.value?.presets.find(({ name }) => name === presetName));
  const design = $derived(reading.value && readDesign(reading.value.shape, topic, preset?.definition));
  const topicKey = $derived(keyOfTopic(page, { topic, topicId }));
  const runKey = $derived(`${topicKey} ${presetName}`);
  const run = $derived(findSearchRun(runKey));
  const saved = $derived(run ? null : readSavedSearch(clusterPreferences, { topic, topicId, preset: presetName }));
  const result = $derived(run?.buildResult() ?? saved?.result);
  const status = $derived.by((): DesignStatus => {
    const searched = run?.topic?.design ?? saved?.design;
    return searched && design && reading.refusal === null ? compareDesigns(searched, design) : 'unconfirmed';
  });
  const isRunning = $derived(run?.state === 'running');
  const fixedTopics = $derived(result?.fixesOffsetsTopic ? [topic, offsetsTopic] : [topic]);
  const isApplying = $derived(fixedTopics.some((name) => jobs.isChanging(name)));
  const canApply = $derived.by(() => {
    const scopes = result?.changes.map(({ scope }) => scope) ?? [];
    return status === 'current' && !isApplying && scopes.includes('topic') && !scopes.includes('brokers');
  });

  let copyRefusal = $state.raw<ErrorResponse | null>(null);
  function start(): void {
    if (reading.value === null || design === null) return;
    const target = { topic, topicId, preset: presetName, design };
    const save = (finished: SearchResult, endedWallMs: number): void =>
      saveSearch(clusterPreferences, { ...target, result: finished, endedWallMs });
    try {
      const drill = writeTopicDrill(reading.value.shape, topic, preset ?? { name: presetName });
      startSearchRun(runKey, new SearchRun(drill, { key: topicKey, design, save }));
      copyRefusal = null;
    } catch (error) {
      copyRefusal = toDisplayableError(error);
    }
  }
  $effect(() => {
    if (run === null && saved === null && design !== null) untrack(start);
  });

  /** The reading that a requested search must not use, because the cluster may have changed since. */
  let supersededReading = $state.raw<typeof reading.value>(null);
  function runAgain(): void {
    supersededReading = reading.value;
    void reading.reload();
  }
  $effect(() => {
    if (supersededReading === null || supersededReading === reading.value) return;
    supersededReading = null;
    untrack(start);
  });

  afterFix(() => isApplying, runAgain);
  const refusal = $derived(reading.refusal ?? copyRefusal);
</script>

<SearchFrame {run} endedWallMs={(run ?? saved)?.endedWallMs ?? null}>
  {#snippet controls()}
    {#if reading.value}
      <label>
        Producer preset
        <select value={presetName} onchange={(event) => router.setQuery({ preset: event.currentTarget.value })}>
          {#each reading.value.presets as { name, title } (name)}<option value={name}>{title}</option>{/each}
        </select>
      </label>
      {#if !isRunning || status !== 'current'}
        <Button size="small" disabled={isApplying} onclick={runAgain}>Run again</Button>
      {/if}
    {/if}
  {/snippet}
  {#if refusal}<RefusalBox {refusal} onretry={reading.reload} />{/if}
  {#if reading.value === supersededReading && refusal === null}<p role="status">Reading the cluster…</p>
  {:else if result}
    {#if isApplying}<p role="status">Applying the fix, and waiting until the cluster reports it…</p>
    {:else if status === 'changed'}
      <FormWarning
        >This result is out of date, because the topic, the cluster or the preset has changed. Run it again.</FormWarning
      >
    {:else if status === 'unconfirmed'}
      <FormWarning
        >This result may be out of date, because a part of the cluster could not be read for comparison.</FormWarning
      >
    {/if}
    <SearchAnswer {result} kind="topic" {isRunning} isOutdated={status !== 'current' || isApplying}>
      {#snippet apply()}
        {#if canApply}<TopicFix topics={fixedTopics} />{/if}
      {/snippet}
    </SearchAnswer>
  {/if}
</SearchFrame>

<style>
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    white-space: nowrap;
  }
  select {
    min-height: 24px;
    padding-block: 0;
  }
</style>
