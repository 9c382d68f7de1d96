<!-- The tab that finds what breaks a topic. It shows the topic's last result, and starts a search if there is none. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { withControllerRacks } from '../../../main/contract/controller-racks.ts';
  import { offsetsTopic } from '../../../main/core/partitions/internal-topics.ts';
  import { toDesignKey } from '../../../main/drills/common/explore/design-key.ts';
  import { assumedSettingsNote, writeTopicDrill } from '../../../main/drills/common/explore/topic-drill.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { savedControllerRacks } from '../../state/controller-racks.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import { keyOfTopic } from '../../state/topic-search.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Chip from '../../ui/Chip.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { afterFix } from '../check/after-fix.svelte.ts';
  import { findObservedRate } from '../topics/active-producers/producer-totals.ts';
  import { replicaBrokerIds } from '../topics/move-plan.ts';
  import {
    adaptToLibrary,
    chooseProducer,
    describeUncoveredRisks,
    listChoices,
    safePresetName,
  } from './producer-choice.ts';
  import ProducerSelect from './ProducerSelect.svelte';
  import {
    listSavedProducers,
    readSavedFix,
    readSavedSearch,
    saveSearch,
    type FinishedSearch,
  } from './saved-searches.ts';
  import { findSearchRun, listRunProducers, listSimulatedFixes, SearchRun, startSearchRun } from './searches.svelte.ts';
  import SearchView from './SearchView.svelte';
  import { compareDesigns, readDesign, type DesignStatus } from './topic-design.ts';
  import TopicFix from '../check/TopicFix.svelte';

  const { topic, topicId }: { topic: string; topicId: string } = $props();
  const page = getPage();
  const { cluster, router, jobs, clusterPreferences } = page;
  const model = getModel();
  /** A poll reads the whole cluster, so a connected one is read again only after a change that the live view shows. */
  const pollIntervalsMs = { local: 5000, external: 'never' } as const;

  async function readCluster() {
    const [shape, presets, observed] = await Promise.all([
      cluster.bridge.request('check.shape', {}),
      cluster.bridge.request('producers.presets', {}),
      model.current.facts.external ? null : cluster.bridge.request('producers.observed', {}),
      clusterPreferences.loaded,
    ]);
    const producers = observed?.filter((producer) => producer.topic === topic) ?? null;
    return { shape: withControllerRacks(shape, savedControllerRacks(clusterPreferences)), presets, producers };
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

  const query = $derived({ producer: router.query('producer'), preset: router.query('preset') });
  const topicKey = $derived(keyOfTopic(page, { topic, topicId }));
  const searchedProducers = $derived([
    ...listRunProducers(topicKey),
    ...listSavedProducers(clusterPreferences, { topic, topicId }),
  ]);
  const choice = $derived(
    chooseProducer(reading.value?.producers ?? null, reading.value?.presets ?? [], query, searchedProducers),
  );
  const design = $derived(reading.value && readDesign(reading.value.shape, topic, choice.preset.definition));
  const runKey = $derived(`${topicKey} ${choice.id}`);
  const run = $derived(findSearchRun(runKey));
  const saved = $derived(run ? null : readSavedSearch(clusterPreferences, { topic, topicId, preset: choice.id }));
  const found = $derived(run?.buildResult() ?? saved?.result);
  const result = $derived(found && adaptToLibrary(found, choice));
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
  /** With `keepsFix`, a design that was already simulated as a fix is not simulated again. */
  function start(keepsFix = true): void {
    if (reading.value === null || design === null) return;
    const { producer } = choice;
    const target = { topic, topicId, preset: choice.id, producer, design };
    const save = (finished: FinishedSearch): void => saveSearch(clusterPreferences, { ...target, ...finished });
    try {
      const drill = writeTopicDrill(
        reading.value.shape,
        topic,
        choice.preset,
        producer ? { ...producer, rate: findObservedRate(model.current.facts, producer) } : undefined,
      );
      const simulated = keepsFix ? listSimulatedFixes(topicKey) : new Map<string, never>();
      const kept = keepsFix && run === null ? readSavedFix(clusterPreferences, target, toDesignKey(drill)) : null;
      // A saved result cannot take account of a doubt that has arisen since.
      if (kept && drill.caveats.every((caveat) => kept.result.caveats.includes(caveat))) save(kept);
      else startSearchRun(runKey, new SearchRun(drill, { key: topicKey, design, producer, simulated, save }));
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
    if (choice.successor) return router.setQuery({ producer: choice.successor.key });
    supersededReading = reading.value;
    void reading.reload();
  }
  $effect(() => {
    if (supersededReading === null || supersededReading === reading.value) return;
    supersededReading = null;
    untrack(() => start(status !== 'current'));
  });

  afterFix(() => isApplying, runAgain);
  const refusal = $derived(reading.refusal ?? copyRefusal);
  const isReading = $derived(reading.value === supersededReading && refusal === null);

  function showCode(): void {
    router.go('producers', [], choice.producer ? { producer: choice.producer.key } : { preset: safePresetName });
  }
</script>

<SearchView
  {run}
  result={isReading ? null : (result ?? null)}
  endedWallMs={(run ?? saved)?.endedWallMs ?? null}
  isOutdated={status !== 'current' || choice.successor !== undefined || isApplying}
  note={reading.value ? choice.note : ''}
  uncoveredRisks={describeUncoveredRisks(choice, reading.value?.producers ?? [])}
  onshowcode={showCode}
>
  {#snippet chips()}
    {#if choice.producer}<Chip tip={assumedSettingsNote}>Retries and timeouts are assumed</Chip>{/if}
    {#if model.current.facts.external && reading.readWallMs !== null}
      <Chip tip="Run again to read the cluster’s settings again.">
        Settings read at {new Date(reading.readWallMs).toLocaleTimeString()}
      </Chip>
    {/if}
  {/snippet}
  {#snippet controls()}
    {#if reading.value}
      <ProducerSelect
        choices={listChoices([...searchedProducers, ...(reading.value.producers ?? [])], reading.value.presets)}
        current={choice.id}
      />
      {#if !isRunning || choice.successor || status !== 'current'}
        <Button look="quiet" disabled={isApplying} onclick={runAgain}>Run again</Button>
      {/if}
    {/if}
  {/snippet}
  {#snippet notices()}
    {#if refusal}<RefusalBox {refusal} onretry={reading.reload} />{/if}
    {#if isReading}
      <p role="status">Reading the cluster…</p>
    {:else if result && isApplying}
      <p role="status">Applying the fix, and waiting until the cluster reports it…</p>
    {:else if result && status === 'changed'}
      <FormWarning>
        This result is out of date, because the topic, the cluster or the preset has changed. Run it again.
      </FormWarning>
    {:else if result && status === 'unconfirmed'}
      <FormWarning>
        This result may be out of date, because a part of the cluster could not be read for comparison.
      </FormWarning>
    {/if}
  {/snippet}
  {#snippet apply(isPrimary)}
    {#if canApply}<TopicFix topics={fixedTopics} {isPrimary} />{/if}
  {/snippet}
</SearchView>
