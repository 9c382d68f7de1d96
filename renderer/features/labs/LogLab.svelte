<!--
  The retention and compaction lab. It writes keyed records to a topic with 1 MB segments, and shows which data Kafka
  removes.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatCount } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import ForecastTab from '../partition/ForecastTab.svelte';
  import LabFrame from './LabFrame.svelte';
  import {
    keyCount,
    cleanupScenarios,
    retentionCheckIntervalMs,
    tombstoneRecord,
    sampleRecordsPerWrite,
    generateKeyedSampleRecords,
  } from './log-lab.ts';

  const { cluster, router } = getPage();
  const model = getModel();
  const scenario = $derived(cleanupScenarios.find(({ name }) => name === router.query('way')) ?? cleanupScenarios[0]);
  const view = $derived(scenario && model.current.partitions.get(scenario.topic)?.[0]);
  /**
   * The log end offset from the last produce response. The cluster model lags slightly behind that response, so the
   * next write cannot rely on the model's offset alone.
   */
  let lastAcknowledged = { topic: '', end: 0 };
  const writtenCount = (): number =>
    Math.max(view?.logEndOffset ?? 0, view?.topic === lastAcknowledged.topic ? lastAcknowledged.end : 0);
  let refusal = $state.raw<ErrorResponse | null>(null);
  let busy = $state(false);
  let tombstoneCount = 0;

  // The topic of the retention scenario. Undefined in other scenarios, and until the topic exists. A timer triggers
  // retention checks for this topic alone, because lowering the broker's check interval would affect all topics.
  const checkedTopic = $derived(scenario?.name === 'retention' ? view?.topic : undefined);
  $effect(() => {
    const topic = checkedTopic;
    if (topic === undefined || !cluster.connected) return;
    const timer = setInterval(() => {
      cluster.bridge
        .request('labs.checkRetention', { topic })
        .catch((error: unknown) => (refusal = toDisplayableError(error)));
    }, retentionCheckIntervalMs);
    return () => clearInterval(timer);
  });

  async function write(records: ReturnType<typeof generateKeyedSampleRecords>): Promise<void> {
    if (scenario === undefined) return;
    refusal = null;
    busy = true;
    try {
      if (view === undefined) {
        const replicationFactor = Math.min(3, model.current.brokers.length);
        await cluster.bridge.request('topic.create', {
          topic: scenario.topic,
          partitions: 1,
          replicationFactor,
          configs: scenario.configs,
          isForLab: true,
        });
      }
      // Write the records in two halves, each as its own batch. A single tombstone leaves the second half empty.
      for (const batch of [records.slice(0, sampleRecordsPerWrite / 2), records.slice(sampleRecordsPerWrite / 2)]) {
        if (batch.length === 0) continue;
        // The lab may have only just created its topic, so the view need not have its id yet.
        const previewed = { topics: [], schemas: [] };
        const input = { topic: scenario.topic, compression: 'none', acks: -1, records: batch, previewed } as const;
        const { results } = await cluster.bridge.request('messages.produceMany', input);
        for (const result of results) {
          if ('code' in result) refusal = { code: result.code, message: result.message, advice: null };
          else lastAcknowledged = { topic: scenario.topic, end: result.offset + 1 };
        }
      }
    } catch (error) {
      refusal = toDisplayableError(error);
    } finally {
      busy = false;
    }
  }
  const update = (): Promise<void> => write(generateKeyedSampleRecords(writtenCount()));
</script>

{#snippet actions()}
  {#if view && scenario?.name === 'compaction'}
    <Button
      disabled={busy}
      tip="A record without a value: the cleaner removes the key’s older records, and the tombstone itself no sooner than a minute later"
      onclick={() => void write([tombstoneRecord(tombstoneCount++)])}>Delete a key</Button
    >
  {/if}
  <Button look="primary" disabled={busy} onclick={() => void update()}
    ><Play size={14} /> Write {formatCount(sampleRecordsPerWrite)} updates</Button
  >
{/snippet}

<LabFrame current="log" about="how retention and compaction remove records from a log" {actions}>
  <Toolbar label="Cleanup policy">
    <Segmented
      label="Cleanup"
      value={scenario?.name ?? 'compaction'}
      choices={cleanupScenarios.map(({ name, title }) => ({ value: name, label: title }))}
      onchange={(name) => router.setQuery({ way: name })}
    />
    <p>{scenario?.description}</p>
  </Toolbar>
  {#if refusal}<RefusalBox {refusal} />{/if}
  {#if view}
    {#key view.topic}<ForecastTab {view} isFollowed />{/key}
  {:else}
    <EmptyState title="Nothing written yet">
      The first click creates the topic {scenario?.topic} on this cluster, with segments of 1 MB, and writes {formatCount(
        sampleRecordsPerWrite,
      )} updates of {keyCount} keys. After three or four clicks, there are records to remove.
    </EmptyState>
  {/if}
</LabFrame>

<style>
  p {
    min-width: 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
