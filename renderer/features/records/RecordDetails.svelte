<!-- Details of one message: its value, key, headers and batch metadata. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DecoderChoices, RecordView } from '../../../main/contract/endpoints/records.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatBytes, formatCount, plural } from '../../text/format.ts';
  import { timeZoneLabel } from '../../text/time-zone.ts';
  import Button from '../../ui/Button.svelte';
  import ColoredText from '../../ui/ColoredText.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import { decodeBase64, encodeHex } from '../../../main/core/encoding/bytes.ts';
  import { formatHeaderName } from '../../../main/core/text/header-name.ts';
  import HexView from '../../ui/HexView.svelte';
  import CloseButton from '../../ui/CloseButton.svelte';
  import KeyValueList, { type KeyValue } from '../../ui/KeyValueList.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { saveBlob } from '../../ui/save-file.ts';
  import Tabs from '../../ui/Tabs.svelte';
  import { indentJson, unescapeUnicode } from '../../../main/serde/json/exact-json.ts';
  import { decodeHeaderValue, decodedDisplayText, timestampText, formatUtcTimestamp } from './record-parts.ts';
  import RecordActions from './RecordActions.svelte';
  import { loadFullRecord } from './full-records.ts';
  import type { ListedRecord } from './lost-records.ts';
  import FormWarning from '../../ui/FormWarning.svelte';

  type Props = {
    topic: string;
    message: ListedRecord;
    decoders: DecoderChoices;
    onclose: () => void;
    onagain?: (message: RecordView) => void;
    /** Shows the message in its topic's list. */
    onopen?: () => void;
  };
  const { topic, message, decoders, onclose, onagain, onopen }: Props = $props();
  const { cluster, router } = getPage();

  let tab = $state('value');
  let viewMode = $state<'pretty' | 'raw' | 'hex'>('pretty');
  /** The maximum number of characters to render. Copy and Save still include the whole text. */
  const textShownMax = 200_000;
  /**
   * The maximum number of JSON tokens to color, about a thousand lines. Coloring more would delay moving from one
   * message to the next.
   */
  const coloredTokensMax = 2_000;
  /**
   * The size limit for loading a truncated message in full automatically. It applies to the key and value together. For
   * a larger message, the user must click "Load all".
   */
  const autoLoadBytesMax = 1024 * 1024;
  const fullRecord = new RequestState<RecordView>();
  const shownRecord = $derived(fullRecord.value ?? message);
  const load = (): Promise<void> => fullRecord.load(loadFullRecord(cluster.bridge, { topic, decoders }, message));
  untrack(() => {
    if (!message.isWhole && message.keyBytes + message.valueBytes <= autoLoadBytesMax) void load();
  });
  const part = $derived(tab === 'key' ? shownRecord.key : shownRecord.value);
  const partBytes = $derived(tab === 'key' ? shownRecord.keyBytes : shownRecord.valueBytes);
  const bytes = $derived(part === null ? new Uint8Array() : decodeBase64(part));
  const isTruncated = $derived(bytes.length < partBytes);
  const decoded = $derived(tab === 'key' ? shownRecord.decoded.key : shownRecord.decoded.value);
  const rawText = $derived(decoded?.text ?? encodeHex(bytes));
  /** Only the display is pretty-printed. The Copy button uses the raw text. */
  const isPretty = $derived(viewMode === 'pretty' && decoded?.kind === 'json');
  const text = $derived(isPretty && decoded ? indentJson(decodedDisplayText(decoded), textShownMax) : rawText);
  const isLong = $derived(text.length > textShownMax);
  const shownText = $derived.by(() => {
    const start = text.slice(0, textShownMax);
    return isPretty ? unescapeUnicode(start) : start;
  });
  const search = $derived(router.query('text'));
  function revealMatch(region: HTMLElement): void {
    if (search !== '' && shownText !== '') region.querySelector('mark')?.scrollIntoView({ block: 'nearest' });
  }
  function save(): void {
    saveBlob(`${topic}-${message.partition}-${message.offset}.${tab}`, new Blob([bytes]));
  }

  const transactionLabels: Readonly<Record<RecordView['transaction'], string>> = {
    none: 'none',
    open: 'still open, or the outcome is unknown',
    committed: 'committed',
    aborted: 'aborted: read_committed consumers never see it',
  };
  const facts = $derived<readonly KeyValue[]>([
    { key: 'Topic', value: topic, mono: true },
    { key: 'Partition', value: `${message.partition}` },
    { key: 'Offset', value: formatCount(message.offset) },
    { key: 'Timestamp', value: timestampText(message.timestamp), tip: `In ${timeZoneLabel()}` },
    {
      key: 'In UTC',
      value: formatUtcTimestamp(message.timestamp) ?? (message.timestamp === -1 ? 'no timestamp' : 'not a date'),
      mono: true,
    },
    { key: 'As a number', value: `${message.timestamp}`, mono: true, tip: 'Milliseconds since 1970' },
    {
      key: 'Timestamp type',
      value: message.timestampType,
      tip: 'CreateTime: the producer’s clock. LogAppendTime: the broker’s.',
    },
    { key: 'Key', value: message.key === null ? 'null' : formatBytes(message.keyBytes) },
    { key: 'Value', value: message.value === null ? 'null (tombstone)' : formatBytes(message.valueBytes) },
    {
      key: 'Batch',
      value: `${plural(message.batch.recordCount, 'record')} from offset ${formatCount(message.batch.baseOffset)}`,
    },
    { key: 'Batch size', value: formatBytes(message.batch.bytes) },
    { key: 'Compression', value: message.batch.compression },
    { key: 'Leader epoch', value: `${message.batch.leaderEpoch}`, tip: 'Epoch of the leader that appended it' },
    {
      key: 'Producer',
      value:
        message.batch.producerId < 0
          ? 'not idempotent'
          : `id ${message.batch.producerId}, epoch ${message.batch.producerEpoch}, sequence ${formatCount(message.sequence)}`,
    },
    { key: 'Transaction', value: transactionLabels[message.transaction] },
    ...(message.control === null ? [] : [{ key: 'Control record', value: message.control }]),
  ]);
</script>

<aside class="details" aria-label="Selected record">
  <PanelHead title="{topic}-{message.partition}" isName edge={false}>
    {#snippet facts()}<span class="offset">@ {formatCount(message.offset)}</span>{/snippet}
    {#snippet actions()}
      {#if onopen}<Button size="small" onclick={onopen}>Open in topic</Button>{/if}
      {#if onagain}
        <Button size="small" tip="Opens the Produce dialog with a copy of this record" onclick={() => onagain(message)}>
          Produce again…
        </Button>
      {/if}
      <Button
        size="small"
        tip="Show the record in its log segment"
        disabled={message.isLost === true}
        onclick={() => router.go('topics', [topic, message.partition], { find: `${message.offset}` })}
      >
        In segment
      </Button>
      <CloseButton label="Close the record" onclick={onclose} />
    {/snippet}
  </PanelHead>
  {#if message.isLost}
    <FormWarning>This record was truncated from the log, and no longer exists.</FormWarning>
  {:else if message.control === null}
    <RecordActions {topic} {message} />
  {/if}
  <Tabs
    label="Record parts"
    current={tab}
    tabs={[
      { id: 'value', label: 'Value' },
      { id: 'key', label: 'Key' },
      { id: 'headers', label: 'Headers', count: message.headers.length },
      { id: 'facts', label: 'Details' },
    ]}
    onchange={(id) => (tab = id)}
  >
    {#if tab === 'facts'}
      <!-- A region that scrolls must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="facts" tabindex="0" role="region" aria-label="Record details">
        <KeyValueList entries={facts} />
      </div>
    {:else if tab === 'headers'}
      {#if !shownRecord.isWhole && shownRecord.headers.length > 0}
        <div class="cut">
          Long headers are truncated.
          <Button size="small" onclick={() => void load()}>{fullRecord.loading ? 'Loading…' : `Load all`}</Button>
        </div>
      {/if}
      <div class="facts">
        {#if message.headers.length === 0}<p class="none">This record has no headers.</p>{/if}
        <KeyValueList
          entries={shownRecord.headers.map((header, index) => ({
            key: `${index + 1}. ${formatHeaderName(header.key)}`,
            value: decodeHeaderValue(header.value) ?? 'null',
            mono: true,
          }))}
        />
      </div>
    {:else}
      <div class="bar">
        <Segmented
          label="Display format"
          value={viewMode}
          choices={[
            { value: 'pretty', label: 'Formatted' },
            { value: 'raw', label: 'Raw' },
            { value: 'hex', label: 'Hex' },
          ]}
          onchange={(value) => (viewMode = value)}
        />
        <span class="caption truncate">
          {part === null ? 'null' : formatBytes(partBytes)}{decoded === null || viewMode === 'hex'
            ? ''
            : `, ${decoded.format}${decoded.note ? `, ${decoded.note}` : ''}`}
        </span>
        <span class="space"></span>
        {#if part !== null && !isTruncated}
          <Button size="small" tip="Save the bytes to a file" onclick={save}>Save</Button>
          <CopyButton text={rawText} label="Copy the {tab}" />
        {/if}
      </div>
      {#if isTruncated}
        <div class="cut">
          The first {formatBytes(bytes.length)} of {formatBytes(partBytes)}.
          <Button size="small" onclick={() => void load()}>{fullRecord.loading ? 'Loading…' : `Load all`}</Button>
        </div>
      {/if}
      {#if decoded?.problem && viewMode !== 'hex'}
        <p class="problem">Could not be decoded: {decoded.problem}.</p>
      {:else if decoded?.flaw && viewMode !== 'hex'}
        <p class="problem">{decoded.flaw}</p>
      {:else if decoded?.guess && viewMode !== 'hex'}
        <p class="caption padded">A guess: {decoded.guess}.</p>
      {/if}
      {#if part === null}
        <p class="none padded">
          {tab === 'key' ? 'null: it has no key.' : 'null: a tombstone. Compaction removes the key.'}
        </p>
      {:else if viewMode === 'hex'}
        <HexView {bytes} label="Bytes of the {tab}" />
      {:else}
        <!-- A region that scrolls must be reachable by keyboard. -->
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <pre tabindex="0" role="region" aria-label="Text of the {tab}" {@attach revealMatch}><ColoredText
            text={shownText}
            {search}
            isJson={decoded?.kind === 'json' || undefined}
            countMax={coloredTokensMax}
          /></pre>
        {#if isLong}
          <p class="caption padded">
            The first {formatCount(textShownMax)} characters are shown. Copy and Save include everything.
          </p>
        {/if}
      {/if}
    {/if}
  </Tabs>
</aside>

<style>
  .details {
    --head-inset: 16px;
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .offset {
    font-size: var(--size-table);
    white-space: nowrap;
    color: var(--text-2);
    font-weight: 500;
  }
  .space {
    flex: 1;
  }
  .bar,
  .cut {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 6px 8px 6px 16px;
  }
  .cut {
    background: var(--degraded-soft);
    color: var(--degraded-text);
    font-size: var(--size-table);
    justify-content: space-between;
  }
  .problem {
    padding: 4px 16px;
    color: var(--degraded-text);
    font-size: var(--size-table);
  }
  pre {
    flex: 1;
    min-height: 0;
    margin: 0;
    padding: 4px 16px 16px;
    overflow: auto;
    font: 12px / 18px var(--font-mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  pre:focus-visible {
    outline-offset: -2px;
  }
  .facts {
    padding: 12px 16px;
    overflow: auto;
  }
  .facts:focus-visible {
    outline-offset: -2px;
  }
  .none {
    color: var(--text-3);
  }
  .padded {
    padding: 8px 16px;
  }
</style>
