<!--
  Shows a record batch's decoded fields beside its hex dump. Hovering over a field highlights its bytes, and vice
  versa.
-->
<script lang="ts">
  import type {
    BinaryFieldView,
    SegmentEndpointOutputs,
    StoredRecordView,
  } from '../../../../main/contract/endpoints/segments.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatBytes, formatCount } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import { decodeBase64 } from '../../../../main/core/encoding/bytes.ts';
  import { type ByteRange, rangeContains } from '../../../ui/hex-rows.ts';
  import HexView from '../../../ui/HexView.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';

  type BatchLocation = { topic: string; partition: number; brokerId: number; baseOffset: number; position: number };
  type Props = {
    place: BatchLocation;
    /** Whether the batch is on the storage lab's temporary cluster. */
    isInLab?: boolean;
    onclose: () => void;
  };
  const { place, isInLab = false, onclose }: Props = $props();
  const { cluster, router } = getPage();

  const batchResponse = new RequestState<SegmentEndpointOutputs['segment.batch']>();
  const recordResponse = new RequestState<SegmentEndpointOutputs['segment.record']>();
  $effect(
    () => void batchResponse.load(cluster.bridge.request(isInLab ? 'labs.storageBatch' : 'segment.batch', place)),
  );
  const recordIndex = $derived(router.query('record') === '' ? null : Number(router.query('record')));
  $effect(() => {
    if (recordIndex !== null)
      void recordResponse.load(
        cluster.bridge.request(isInLab ? 'labs.storageRecord' : 'segment.record', { ...place, index: recordIndex }),
        {
          forget: true,
        },
      );
  });

  // The selected tab. It switches to the records when the URL selects a record.
  let section = $state<'header' | 'records'>('header');
  $effect(() => {
    if (recordIndex !== null) section = 'records';
  });

  const value = $derived(batchResponse.value);
  const batchBytes = $derived(value ? decodeBase64(value.bytes) : new Uint8Array());
  const recordBytes = $derived(value?.records ? decodeBase64(value.records) : batchBytes);
  const inRecords = $derived(section === 'records');
  const bytes = $derived(inRecords ? recordBytes : batchBytes);
  const record = $derived(value?.list.find((one) => one.index === recordIndex) ?? null);
  const fields = $derived<readonly BinaryFieldView[]>(
    inRecords ? (recordResponse.value?.fields ?? []) : (value?.fields ?? []),
  );

  let hovered = $state.raw<ByteRange | null>(null);
  let hoveredField = $state<string | null>(null);
  const ranges = $derived(fields.map((field) => ({ from: field.from, to: field.to })));

  function hoverField(field: BinaryFieldView | null): void {
    hovered = field;
    hoveredField = field?.name ?? null;
  }

  function hoverByte(at: number | null): void {
    const field = at === null ? undefined : fields.find((one) => rangeContains(one, at));
    if (field) hoverField(field);
    else {
      const containingRecord =
        at === null || !inRecords ? undefined : value?.list.find((one) => rangeContains(one, at));
      hovered = containingRecord ?? null;
      hoveredField = null;
    }
  }

  function chooseByte(at: number): void {
    if (!value) return;
    const containingRecord = (value.records === null || inRecords) && value.list.find((one) => rangeContains(one, at));
    if (containingRecord) selectRecord(containingRecord);
  }

  function selectRecord(one: StoredRecordView): void {
    router.setQuery({ record: `${one.index}` });
  }

  function tintOf(at: number): number | null {
    const index = ranges.findIndex((range) => rangeContains(range, at));
    return index < 0 ? null : index % 6;
  }

  let hexHeight = $state(Math.max(210, Math.round(innerHeight * 0.3)));
  const recordColumns: readonly Column<StoredRecordView>[] = [
    { id: 'offset', label: 'Offset', width: 90, mono: true, text: (row) => `${row.offset}` },
    { id: 'key', label: 'Key', width: 110, text: (row) => row.key ?? 'null', mono: true, quiet: true },
    { id: 'value', label: 'Value', width: 140, grow: true, text: (row) => row.value ?? 'null (tombstone)', mono: true },
    { id: 'bytes', label: 'Bytes', width: 56, align: 'end', text: (row) => formatCount(row.to - row.from) },
  ];
</script>

{#if batchResponse.refusal}
  <div class="refused"><RefusalBox refusal={batchResponse.refusal} /></div>
{:else if value}
  <PanelHead
    title="Batch {value.batch.baseOffset}{value.batch.lastOffset === value.batch.baseOffset
      ? ''
      : `–${value.batch.lastOffset}`}"
  >
    {#snippet facts()}
      <span class="caption truncate">
        {formatBytes(value.batch.bytes)} at {formatCount(value.batch.position)}{value.records === null
          ? ''
          : `, ${formatBytes(value.uncompressedBytes)} before ${value.batch.compression} (${(value.uncompressedBytes / value.batch.bytes).toFixed(1)} : 1)`}
      </span>
    {/snippet}
    {#snippet actions()}
      <Segmented
        label="Part of the batch"
        value={section}
        choices={[
          { value: 'header', label: 'Header' },
          { value: 'records', label: 'Records', count: formatCount(value.batch.recordCount) },
        ]}
        onchange={(next) => {
          section = next;
          if (next === 'header') router.setQuery({ record: null });
          hovered = null;
        }}
      />
      <Button size="small" look="quiet" aria-label="Close the batch" onclick={onclose}>Close</Button>
    {/snippet}
  </PanelHead>
  <SplitPane direction="below" label="Hex view size" bind:size={hexHeight} least={120} leastFirst={120}>
    {#snippet first()}
      <div class={['meaning-side', { both: inRecords && record !== null }]}>
        {#if inRecords}
          <div class="records">
            <DataTable
              rows={value.list}
              columns={recordColumns}
              rowHeight={24}
              keyOf={(row) => row.index}
              label="Records of the batch"
              selectedKey={recordIndex}
              onselect={selectRecord}
            />
          </div>
        {/if}
        {#if !inRecords || record}
          <!-- A scrollable region must be focusable by keyboard. -->
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <div
            class="fields"
            role="list"
            tabindex="0"
            aria-label={inRecords ? 'Fields of the record' : 'Fields of the header'}
          >
            {#each fields as field, index (field.name)}
              <!-- Hovering only highlights the bytes. The row is not clickable. -->
              <div
                role="listitem"
                class={['field', { pointed: hoveredField === field.name }]}
                onpointerenter={() => hoverField(field)}
                onpointerleave={() => hoverField(null)}
              >
                <span class="name tint{index % 6}">{field.name}</span>
                <span class="value mono truncate">{field.value}</span>
                <span class="meaning truncate">{field.meaning}</span>
                <span class="range mono">{field.from}–{field.to - 1}</span>
              </div>
            {/each}
          </div>
        {/if}
      </div>
      {#if inRecords}
        {#if value.problem}<p class="problem">{value.problem}</p>{/if}
        {#if !value.listedAll && !value.problem}
          <p class="caption note">The first {formatCount(value.list.length)} records are shown.</p>
        {/if}
      {/if}
    {/snippet}
    {#snippet second()}
      <HexView
        {bytes}
        label={inRecords ? 'Bytes of the records' : 'Bytes of the batch'}
        base={inRecords && value.records !== null ? 0 : value.batch.position}
        marked={hovered}
        chosen={inRecords ? record : null}
        {tintOf}
        onhover={hoverByte}
        onchoose={chooseByte}
      />
      {#if bytes.length < (inRecords && value.records !== null ? value.uncompressedBytes - 61 : value.batch.bytes)}
        <p class="caption note">The first {formatBytes(bytes.length)} are shown.</p>
      {/if}
    {/snippet}
  </SplitPane>
{/if}

<style>
  .refused {
    padding: 16px;
  }
  .meaning-side {
    display: flex;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .records {
    display: flex;
    flex: 1 1 0;
    min-width: 0;
  }
  .fields {
    flex: 1 1 0;
    min-width: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .both .fields {
    flex-grow: 1.35;
    border-left: 1px solid var(--line-strong);
  }
  .both .field {
    grid-template-columns: 104px minmax(60px, 1fr) minmax(0, 1fr) 54px;
  }
  .field {
    display: grid;
    grid-template-columns: 138px minmax(80px, 1fr) minmax(0, 1.6fr) 62px;
    gap: 8px;
    align-items: center;
    height: 22px;
    padding: 0 12px;
    font-size: var(--size-table);
    line-height: 16px;
    border-bottom: 1px solid var(--line);
  }
  .fields:focus-visible {
    outline-offset: -2px;
  }
  .pointed {
    background: var(--surface-3);
  }
  .name {
    font-weight: 500;
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .meaning {
    color: var(--text-2);
  }
  .range {
    font-size: var(--size-caption);
    text-align: right;
    color: var(--text-3);
  }
  .problem {
    padding: 6px 12px;
    color: var(--lost-text);
    background: var(--lost-soft);
    font-size: var(--size-table);
  }
  .note {
    padding: 2px 12px;
    background: var(--surface-1);
  }
  .tint0 {
    color: var(--field-0);
  }
  .tint1 {
    color: var(--field-1);
  }
  .tint2 {
    color: var(--field-2);
  }
  .tint3 {
    color: var(--field-3);
  }
  .tint4 {
    color: var(--field-4);
  }
  .tint5 {
    color: var(--field-5);
  }
</style>
