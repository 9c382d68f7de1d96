<!-- Compares two messages: their metadata side by side, and a line diff of their values. -->
<script lang="ts">
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { formatBytes, formatCount, plural } from '../../text/format.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { formatHeaderName } from '../../../main/core/text/header-name.ts';
  import { prettyPrintIfJson } from '../../../main/serde/decoders/decoders.ts';
  import { type KeyOrValue, decodeHeaderValue, decodedDisplayText, timestampText } from './record-parts.ts';
  import { diffLines, comparedLinesMax } from './line-diff.ts';

  type Props = {
    open: boolean;
    /** The two messages, with their keys and values loaded in full. */ messages: readonly [RecordView, RecordView];
  };
  let { open = $bindable(), messages }: Props = $props();

  const textOf = (message: RecordView, part: KeyOrValue): string => {
    const read = message.decoded[part];
    return read === null ? 'null' : decodedDisplayText(read);
  };
  const metadataOf = (message: RecordView): readonly (readonly [string, string])[] => [
    ['Partition', `${message.partition}`],
    ['Offset', formatCount(message.offset)],
    ['Timestamp', timestampText(message.timestamp)],
    ['Key', textOf(message, 'key')],
    [
      'Headers',
      message.headers
        .map((header) => `${formatHeaderName(header.key)}=${decodeHeaderValue(header.value) ?? 'null'}`)
        .join(', ') || 'none',
    ],
    ['Value', formatBytes(message.valueBytes)],
    ['Compression', message.batch.compression],
    ['Leader epoch', `${message.batch.leaderEpoch}`],
    ['Producer', message.batch.producerId < 0 ? 'not idempotent' : `${message.batch.producerId}`],
    ['Transaction', message.transaction],
  ];
  const left = $derived(metadataOf(messages[0]));
  const right = $derived(metadataOf(messages[1]));
  const diff = $derived(
    diffLines(prettyPrintIfJson(textOf(messages[0], 'value')), prettyPrintIfJson(textOf(messages[1], 'value'))),
  );
  const lines = $derived(diff.lines);
  const differingLineCount = $derived(lines.filter((line) => line.side !== 'both').length);
  const signs = { both: ' ', left: '−', right: '+' } as const;
</script>

<Dialog bind:open title="Record comparison" width={760}>
  <div class="body">
    <table class="plain-table">
      <thead>
        <tr>
          <td></td>
          <th>First</th>
          <th>Second</th>
        </tr>
      </thead>
      <tbody>
        {#each left as [name, value], index (name)}
          {const other = $derived(right[index]?.[1] ?? '')}
          <tr class={{ differs: value !== other }}>
            <th scope="row">
              {name}{#if value !== other}<span class="visually-hidden">differs</span>{/if}
            </th>
            <td class="mono">{value}</td>
            <td class="mono">{other}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    <h3>
      {differingLineCount > 0
        ? 'Value diff: − only in the first, + only in the second'
        : messages[0].value === messages[1].value
          ? 'The values are the same'
          : messages.some(({ decoded }) => decoded.value === null)
            ? 'One value is null (a tombstone), and the other is only displayed as “null”'
            : 'The values look the same, but their bytes differ'}
    </h3>
    <!-- A region that scrolls must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="lines" role="region" aria-label="Value diff" tabindex="0">
      {#if diff.before > 0}<p class="caption">{plural(diff.before, 'equal line')} before</p>{/if}
      {#each lines as line, index (index)}<div class="line {line.side}">{signs[line.side]} {line.text}</div>{/each}
      {#if diff.after > 0}<p class="caption">{plural(diff.after, 'equal line')} after</p>{/if}
      {#if !diff.isWhole}
        <p class="caption">The comparison stops after {formatCount(comparedLinesMax)} differing lines.</p>
      {/if}
    </div>
  </div>
</Dialog>

<style>
  .body {
    display: grid;
    gap: 10px;
    padding: 8px 16px 16px;
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  th,
  td {
    overflow-wrap: anywhere;
  }
  th:first-child {
    width: 110px;
  }
  .differs td {
    background: var(--degraded-soft);
  }
  h3 {
    font-size: var(--size-table);
    font-weight: 600;
  }
  .lines {
    max-height: 300px;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    font: 12px / 18px var(--font-mono);
  }
  .line {
    padding: 0 8px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .left {
    background: var(--lost-soft);
  }
  .right {
    background: var(--ok-soft);
  }
</style>
