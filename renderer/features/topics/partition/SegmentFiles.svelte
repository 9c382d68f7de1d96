<!-- One segment's time index, offset index and log, with the path that a lookup takes through them. -->
<script lang="ts">
  import type { LogPictureView } from '../../../../main/contract/endpoints/segments.ts';
  import type { IndexWindow, LogLookup, SegmentDetail } from '../../../../main/contract/log-picture.ts';
  import { formatBytes, formatCount, plural } from '../../../text/format.ts';
  import { describeSteps, formatRecordTime } from './lookup-words.ts';

  type Props = {
    picture: LogPictureView;
    detail: SegmentDetail;
    onlookup: (lookup: LogLookup) => void;
    onbatch: (position: number) => void;
  };
  const { picture, detail, onlookup, onbatch }: Props = $props();
  const { timeIndex, offsetIndex, batches, found } = $derived(detail);
  const segment = $derived(picture.segments.find(({ baseOffset }) => baseOffset === detail.baseOffset));
  const steps = $derived(describeSteps(detail, picture.lookup));
  const scanFrom = $derived(offsetIndex.entries[offsetIndex.used]?.position ?? 0);
  const endByte = $derived((batches.at(-1)?.position ?? 0) + (batches.at(-1)?.bytes ?? 0));
  const entrySlots = 7;
  const batchSlots = $derived(Math.max(24, batches.length));

  /** Returns the center of a cell as a percentage of its row, or null if there is no such cell. */
  const centerOf = (index: number, slots: number): number | null =>
    found && index >= 0 ? (100 * (index + 0.5)) / slots : null;
  const timeAt = $derived(centerOf(timeIndex.used, entrySlots));
  const offsetAt = $derived(centerOf(offsetIndex.used, entrySlots));
  const scanAt = $derived(
    centerOf(
      batches.findIndex(({ position }) => position >= scanFrom),
      batchSlots,
    ),
  );
  const foundAt = $derived(
    centerOf(
      batches.findIndex(({ position }) => position === found?.position),
      batchSlots,
    ),
  );
  const countEntries = ({ entries, count }: IndexWindow<unknown>): string =>
    entries.length < count ? `${entries.length} of ${formatCount(count)}` : plural(count, 'entry', 'entries');
</script>

{#snippet step(text: string, from: number | null, to: number | null)}
  <div class={['step', { taken: found && /^\d/.test(text) }]}>
    {#if from !== null && to !== null}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><path d="M{from} 0V25H{to}V96" /></svg>
    {/if}
    {#if to !== null}<i style:left="{to}%"></i>{/if}
    {#if to === null}
      <p>{text}</p>
    {:else if to <= 50}
      <p style:margin-left="calc({to}% + 14px)">{text}</p>
    {:else}
      <p class="before" style:margin-right="calc({100 - to}% + 14px)">{text}</p>
    {/if}
  </div>
{/snippet}
{#snippet entry(key: string, value: string, isUsed: boolean, lookup: LogLookup)}
  <button type="button" class="entry" aria-current={isUsed} onclick={() => onlookup(lookup)}>
    <span>{key}</span> <small>{value}</small>
  </button>
{/snippet}

<section aria-label="Files of segment {detail.baseOffset}">
  <header>
    <span>Files named <span class="mono">{String(detail.baseOffset).padStart(20, '0')}</span></span>
    {#if picture.mayLackEntries && segment?.isActive}
      <span>The broker did not respond, so its newest index entries may be missing.</span>
    {/if}
    <span class="miss" aria-live="polite">{picture.miss}</span>
    <span class="legend"><span class="batch indexed"></span> batch with an index entry</span>
  </header>
  {@render step(steps.time, null, timeAt)}
  <div class="name"><strong>.timeindex</strong><small>{countEntries(timeIndex)}</small></div>
  <div class="cells" style:--slots={entrySlots} role="group" aria-label="Time index">
    {#each timeIndex.entries as { timestamp, offset }, index (index)}
      {@render entry(formatRecordTime(timestamp), `offset ${formatCount(offset)}`, index === timeIndex.used, {
        timestamp,
      })}
    {:else}
      <p class="empty">The first entry is added with that of the offset index, or when the segment closes.</p>
    {/each}
  </div>
  {@render step(steps.offset, timeAt, offsetAt)}
  <div class="name"><strong>.index</strong><small>{countEntries(offsetIndex)}</small></div>
  <div class="cells" style:--slots={entrySlots} role="group" aria-label="Offset index">
    {#each offsetIndex.entries as { offset, position }, index (index)}
      {@render entry(`offset ${formatCount(offset)}`, `byte ${formatCount(position)}`, index === offsetIndex.used, {
        offset,
      })}
    {:else}
      <p class="empty">A batch gets an entry once index.interval.bytes (4 KiB by default) lie before it.</p>
    {/each}
  </div>
  {@render step(steps.log, offsetAt, scanAt)}
  <div class="name"><strong>.log</strong><small>{formatBytes(segment?.logBytes ?? null)}</small></div>
  <div class="cells" style:--slots={batchSlots} role="group" aria-label="Log file">
    {#each batches as { position, bytes, baseOffset, lastOffset, isControl, isIndexed } (position)}
      {const label = $derived(
        `${isControl ? 'Transaction marker' : 'Batch'} ${baseOffset}–${lastOffset}: ${formatBytes(bytes)} at byte ${formatCount(position)}`,
      )}
      <button
        type="button"
        class={[
          'batch',
          {
            control: isControl,
            indexed: isIndexed,
            scanned: found && position >= scanFrom && position < found.position,
            found: position === found?.position,
          },
        ]}
        aria-label={label}
        data-tip={label}
        onclick={() => onbatch(position)}
      ></button>
    {:else}
      <p class="empty">{segment?.logBytes === 0 ? 'This segment is empty.' : 'No batch could be read.'}</p>
    {/each}
  </div>
  <footer>
    {#if batches[0]}
      <small style:width="{(100 * batches.length) / batchSlots}%">
        <span>byte {formatCount(batches[0].position)}</span>
        <span>
          {formatCount(endByte)}{segment && endByte < segment.logBytes ? ` of ${formatCount(segment.logBytes)}` : ''}
        </span>
      </small>
    {/if}
    <p aria-live="polite" style:left="{foundAt ?? 0}%" style:translate="-{foundAt ?? 0}%">
      {#if found}
        {#if picture.lookup && 'offset' in picture.lookup && picture.lookup.offset < found.offset}
          That offset was removed. The next is
        {:else}
          Offset
        {/if}
        {formatCount(found.offset)}, at {formatRecordTime(found.timestamp)}
      {/if}
    </p>
  </footer>
</section>

<style>
  section {
    display: grid;
    flex: 1 0 auto;
    grid-template:
      auto minmax(28px, 0.5fr) auto minmax(36px, 1fr) auto minmax(36px, 1fr) auto minmax(44px, 0.7fr)
      / 84px minmax(0, 1fr);
    max-height: 560px;
    margin: 0 16px 12px;
    padding: 10px 14px 4px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface-0);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    gap: 0 16px;
  }
  header,
  small,
  .step,
  .empty {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .legend {
    margin-left: auto;
  }
  .legend span {
    display: inline-block;
    width: 11px;
    height: 13px;
    vertical-align: middle;
  }
  .miss {
    color: var(--degraded-text);
  }
  .name {
    display: grid;
    grid-column: 1;
    align-content: center;
  }
  strong {
    font-weight: 600;
  }
  .step {
    position: relative;
    display: grid;
    grid-column: 2;
    align-items: end;
    padding-bottom: 6px;
  }
  .taken {
    color: var(--accent-text);
  }
  .before {
    text-align: right;
  }
  svg {
    position: absolute;
    top: 0;
    width: 100%;
    height: 100%;
  }
  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  i {
    position: absolute;
    bottom: 0;
    border: 6px solid transparent;
    border-top: 9px solid var(--accent);
    border-bottom: 0;
    translate: -50%;
  }
  .cells {
    display: grid;
    grid-template-columns: repeat(var(--slots), minmax(0, 1fr));
    min-height: 42px;
    container-type: inline-size;
  }
  .entry {
    display: grid;
    align-content: center;
    margin: 0 2px;
    padding: 2px 0;
    border: 1px solid var(--line-strong);
    border-radius: 6px;
    background: var(--surface-2);
    font-size: clamp(10px, 2.05cqw, var(--size-table));
    text-align: center;
    overflow-wrap: anywhere;
  }
  .entry small {
    font-size: inherit;
  }
  .entry:hover,
  .entry[aria-current='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .empty {
    grid-column: 1 / -1;
    align-content: center;
    padding: 0 12px;
    border: 1px dashed var(--line-strong);
    border-radius: 6px;
  }
  .batch {
    margin: 0 1px;
    border-radius: 3px;
    background: var(--line-strong);
  }
  .control {
    background: var(--frozen);
  }
  .indexed {
    box-shadow: inset 0 3px var(--text-2);
  }
  .batch:hover,
  .scanned {
    background: var(--accent);
  }
  .found {
    background: var(--ok);
  }
  footer {
    grid-column: 2;
    padding-top: 4px;
  }
  footer small {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    white-space: nowrap;
  }
  footer p {
    position: relative;
    width: fit-content;
    font-size: var(--size-heading);
    font-weight: 600;
    color: var(--ok-text);
  }
</style>
