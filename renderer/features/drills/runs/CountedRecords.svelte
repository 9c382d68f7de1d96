<!-- Lists the records behind a count of lost or duplicated records, which may add up several failures. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { CountedRecordPage, CountedRecordView } from '../../../../main/contract/counted-records.ts';
  import {
    createExportEncoder,
    exportFormatLabels,
    type ExportFormat,
  } from '../../../../main/records/common/export-records.ts';
  import { describeCountedRecords, type Count } from '../../../../main/results/words/counted-words.ts';
  import { allDecoders, findDecoder, toDecoderChoice } from '../../../../main/serde/decoders/schema-decoders.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatCount } from '../../../text/format.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { saveBlob } from '../../../ui/save-file.ts';
  import DecoderChoice from '../../records/DecoderChoice.svelte';
  import RecordDetails from '../../records/RecordDetails.svelte';
  import RecordTable, { keyOf } from '../../records/RecordTable.svelte';
  import SchemasDialog from '../../records/SchemasDialog.svelte';

  const { runIds, count, onclose }: { runIds: readonly string[]; count: Count; onclose: () => void } = $props();
  const { cluster, router, schemas } = getPage();
  const model = getModel();

  const parts = ['key', 'value'] as const;
  const decoderOf = (part: 'key' | 'value') => findDecoder(router.query(part), schemas.list);
  const decoders = $derived({
    key: toDecoderChoice(decoderOf('key'), schemas.list),
    value: toDecoderChoice(decoderOf('value'), schemas.list),
  });
  let schemaPart = $state<'key' | 'value'>('value');
  let areSchemasOpen = $state(false);

  const request = new RequestState<CountedRecordPage>();
  async function readRun(runId: string): Promise<CountedRecordPage> {
    const input = { runId, client: count.client, measure: count.measure, decoders };
    let all = await cluster.bridge.request('failure.records', input);
    while (all.next !== null) {
      const page = await cluster.bridge.request('failure.records', { ...input, skip: all.next });
      const awaitedBrokerIds = [...new Set([...all.awaitedBrokerIds, ...page.awaitedBrokerIds])];
      all = { ...page, records: [...all.records, ...page.records], awaitedBrokerIds };
    }
    return all;
  }
  async function readAll(): Promise<CountedRecordPage> {
    const pages = await Promise.all(runIds.map(readRun));
    const records = pages.flatMap((page) => page.records);
    return {
      records,
      next: null,
      unavailable: records.length > 0 ? null : (pages.find((page) => page.unavailable)?.unavailable ?? null),
      awaitedBrokerIds: [...new Set(pages.flatMap((page) => page.awaitedBrokerIds))],
      deletedTopics: [...new Set(pages.flatMap((page) => page.deletedTopics))],
    };
  }
  /** Compared by value, so that neither the playhead nor a refresh of the run loads the list again. */
  const wanted = $derived(JSON.stringify([runIds, count, decoders]));
  const load = (): void => void request.load(readAll());
  $effect(() => {
    void wanted;
    untrack(load);
  });
  async function loadIfAwaited(): Promise<void> {
    if (request.value?.awaitedBrokerIds.length) await request.load(readAll());
  }
  pollWhileVisible(() => untrack(loadIfAwaited), { intervalMs: 2000 });

  const words = $derived(request.value && describeCountedRecords(count, request.value));
  const all = $derived(request.value?.records ?? []);
  /** The number of listed records that are in no log's range. It changes when their topic or they themselves are deleted. */
  const outdatedCount = $derived(
    all.filter(({ topic, partition, offset }) => {
      const log = model.current.partitions.get(topic)?.[partition];
      return log === undefined || offset < (log.logStartOffset ?? 0);
    }).length,
  );
  $effect(() => {
    if (outdatedCount > 0) untrack(load);
  });
  const topics = $derived([...new Set(all.map((each) => each.topic))]);
  let chosenTopic = $state('');
  const topic = $derived(topics.includes(chosenTopic) ? chosenTopic : topics[0]);
  const rows = $derived(
    all
      .filter((each) => each.topic === topic)
      .map((each) => (count.measure === 'lost' ? { ...each, isLost: true as const } : each))
      .sort((one, other) => Number(one.timestamp) - Number(other.timestamp)),
  );
  const selected = $derived(rows.find((row) => keyOf(row) === router.query('message')));
  const hasStatus = $derived(rows.some(({ isCertain, receivedBy }) => !isCertain || receivedBy?.length));

  /** An export has no column for the mark, so the records that are only possibly counted get a file of their own. */
  function save(format: ExportFormat, areCertain: boolean): void {
    const { before, after, encodeChunk } = createExportEncoder(format, true);
    const name = `${topic}-${areCertain ? '' : 'possibly-'}${count.measure}.${format === 'raw' ? 'txt' : format}`;
    saveBlob(name, new Blob([before, ...encodeChunk(rows.filter(({ isCertain }) => isCertain === areCertain)), after]));
  }
  const formats = Object.keys(exportFormatLabels) as ExportFormat[];
  const exports = $derived(
    [true, false]
      .filter((areCertain) => rows.some(({ isCertain }) => isCertain === areCertain))
      .flatMap((areCertain) =>
        formats.map((format) => ({
          kind: 'action' as const,
          label: `${exportFormatLabels[format]}${areCertain ? '' : `, possibly ${count.measure}`}`,
          run: () => save(format, areCertain),
        })),
      ),
  );
</script>

{#snippet status({ isCertain, receivedBy }: CountedRecordView)}
  {#if !isCertain}
    <Badge tone="degraded" tip="Possibly {count.measure}: only the count’s upper bound includes it">possibly</Badge>
  {:else if receivedBy?.length}
    <Badge tip="Received by {receivedBy.join(', ')}">received</Badge>
  {/if}
{/snippet}
{#snippet empty()}{/snippet}

<section aria-label="Counted records" {@attach (element) => element.scrollIntoView({ block: 'nearest' })}>
  <PanelHead title={words?.title ?? 'Records'} edge={false}>
    {#snippet actions()}
      {#if rows.length > 0}
        <Menu items={exports} heading={topics.length > 1 ? `Only the records of ${topic}` : `The records of ${topic}`}>
          {#snippet trigger({ props })}
            <Button {...props} size="small">
              {topics.length > 1 ? 'Export this topic' : 'Export records'}
            </Button>
          {/snippet}
        </Menu>
      {/if}
      <CloseButton label="Close the list of records" onclick={onclose} />
    {/snippet}
  </PanelHead>
  {#if request.refusal}
    <RefusalBox refusal={request.refusal} onretry={load} />
  {:else}
    <p role="status">{words?.notes.join(' ') ?? 'Loading…'}</p>
  {/if}
  {#if topic !== undefined}
    <div class="choices">
      {#if topics.length > 1}
        <select aria-label="Topic" value={topic} onchange={(event) => (chosenTopic = event.currentTarget.value)}>
          {#each topics as name (name)}
            <option value={name}>{name} ({formatCount(all.filter((each) => each.topic === name).length)})</option>
          {/each}
        </select>
      {:else}
        <span class="mono truncate">{topic}</span>
      {/if}
      {#each parts as part (part)}
        <DecoderChoice
          {part}
          decoder={decoderOf(part)}
          choices={allDecoders(schemas.list)}
          onchoose={(id) => router.setQuery({ [part]: id === 'auto' ? null : id })}
          onschemas={() => ([schemaPart, areSchemasOpen] = [part, true])}
        />
      {/each}
    </div>
    <RecordTable {topic} {rows} {empty} narrow={{ status: hasStatus ? status : undefined }} />
    {#if selected}
      <div class="selected">
        {#key selected}
          <RecordDetails {topic} message={selected} {decoders} onclose={() => router.setQuery({ message: null })} />
        {/key}
      </div>
    {/if}
  {/if}
</section>
<SchemasDialog bind:open={areSchemasOpen} onsaved={(name) => router.setQuery({ [schemaPart]: `schema:${name}` })} />

<style>
  section,
  .selected {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .selected {
    flex: 0 0 55%;
    border-top: 1px solid var(--line);
  }
  p,
  .choices {
    margin: 0 12px 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .choices > :first-child {
    max-width: 100%;
    margin-right: auto;
  }
</style>
