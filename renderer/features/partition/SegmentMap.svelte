<!--
  A scale drawing of one segment, with the time index above the log and the offset index below it. Lines connect index
  entries to their positions in the log.
-->
<script lang="ts">
  import type { BatchView, SegmentEndpointOutputs, SegmentView } from '../../../main/contract/endpoints/segments.ts';
  import { formatTimestamp } from '../../text/date-time.ts';
  import { formatBytes, formatCount } from '../../text/format.ts';
  import {
    buildOffsetIndexDiagramLines,
    type IndexDiagramLine,
    estimateRelativeFilePosition,
    buildTimeIndexDiagramLines,
  } from './segment-map.ts';
  import { observeSize } from '../../ui/observe-size.ts';

  type Props = {
    segment: SegmentView;
    endOffset: number;
    indexes: SegmentEndpointOutputs['segment.indexes'] | null;
    batches: readonly BatchView[];
    selected: BatchView | null;
    /** Offsets to highlight with a vertical line, such as the log start offset and the high watermark. */
    marks: readonly { readonly label: string; readonly offset: number; readonly tone: string }[];
    /** Called when a batch or an index entry is clicked. */
    onpick: (pointer: { readonly offset: number; readonly position: number | null }) => void;
  };
  const { segment, endOffset, indexes, batches, selected, marks, onpick }: Props = $props();

  let width = $state(0);
  const left = 96;
  const right = 16;
  const timeY = 14;
  const logY = 58;
  const logHeight = 22;
  const indexY = 118;
  const height = 132;
  /** Width in pixels that the label of a highlighted offset needs. */
  const labelGapMin = 100;
  const innerWidthPx = $derived(Math.max(1, width - left - right));
  const x = (share: number): number => left + share * innerWidthPx;
  const scale = $derived({ baseOffset: segment.baseOffset, endOffset, logBytes: segment.logBytes });
  const entries = $derived(indexes?.entries ?? []);
  const offsetIndexLines = $derived(buildOffsetIndexDiagramLines(entries, segment.logBytes));
  const timeIndexLines = $derived(buildTimeIndexDiagramLines(indexes?.timeEntries ?? [], entries, scale));
  let hovered = $state.raw<IndexDiagramLine | null>(null);
  /** The batches that are wide enough to draw as separate blocks. */
  const blocks = $derived(
    batches
      .map((batch) => ({
        batch,
        from: x(batch.position / Math.max(1, segment.logBytes)),
        to: x((batch.position + batch.bytes) / Math.max(1, segment.logBytes)),
      }))
      .filter(({ from, to }) => to - from >= 2),
  );
  type Block = (typeof blocks)[number];
  /** Draws many blocks as a single SVG path, because hundreds of elements would slow the screen down. */
  const pathOf = (subset: readonly Block[]): string =>
    subset
      .map(({ from, to }) => `M${from} ${logY}H${Math.max(from + 1, to - 1)}V${logY + logHeight}H${from}z`)
      .join('');
  const kinds = $derived([
    { kind: 'plain', path: pathOf(blocks.filter(({ batch }) => !batch.isControl && batch.crcHolds !== false)) },
    { kind: 'control', path: pathOf(blocks.filter(({ batch }) => batch.isControl && batch.crcHolds !== false)) },
    { kind: 'broken', path: pathOf(blocks.filter(({ batch }) => batch.crcHolds === false)) },
  ]);
  let hoveredBlock = $state.raw<Block | null>(null);
  const blockAt = ({ offsetX }: MouseEvent): Block | null =>
    blocks.find(({ from, to }) => offsetX >= from && offsetX < to) ?? null;
  const shownMarks = $derived(
    marks
      .filter((mark) => mark.offset >= segment.baseOffset && mark.offset <= endOffset)
      .map((mark) => ({ ...mark, at: x(estimateRelativeFilePosition(mark.offset, entries, scale)) })),
  );
  /** Merge the labels of highlighted offsets that are too close together to be labeled separately. */
  const markLabels = $derived.by(() => {
    const labels: { label: string; tone: string; at: number }[] = [];
    for (const { label, tone, at } of shownMarks.toSorted((a, b) => a.at - b.at)) {
      const last = labels.at(-1);
      if (last !== undefined && at - last.at < labelGapMin) last.label += `, ${label}`;
      else labels.push({ label, tone, at });
    }
    return labels;
  });
  const hoverText = $derived(
    hovered === null
      ? null
      : hovered.timestamp === null
        ? `offset ${formatCount(hovered.offset)} → position ${formatCount(hovered.position)}`
        : `${formatTimestamp(hovered.timestamp)} → offset ${formatCount(hovered.offset)}`,
  );
</script>

<figure
  {@attach observeSize((view) => (width = view.width))}
  aria-label="Segment {segment.baseOffset} with its index entries"
>
  <!--
    The drawing is a shortcut for pointer users. The batch table and the offset search reach the same batches by
    keyboard.
  -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <svg {width} {height} aria-hidden="true">
    <text x="16" y={timeY + 4}>.timeindex</text>
    <text x="16" y={logY + logHeight / 2 + 4} class="strong">.log</text>
    <text x="16" y={indexY + 4}>.index</text>
    <line class="rail" x1={x(0)} x2={x(1)} y1={timeY} y2={timeY} />
    <line class="rail" x1={x(0)} x2={x(1)} y1={indexY} y2={indexY} />
    <rect class="log" x={x(0)} y={logY} width={innerWidthPx} height={logHeight} rx="2" />
    <g
      onpointermove={(event) => (hoveredBlock = blockAt(event))}
      onpointerleave={() => (hoveredBlock = null)}
      onclick={(event) => {
        const block = blockAt(event);
        if (block) onpick({ offset: block.batch.baseOffset, position: block.batch.position });
      }}
    >
      {#each kinds as { kind, path } (kind)}{#if path !== ''}<path class="batch {kind}" d={path} />{/if}{/each}
      {#if hoveredBlock}<path class="batch pointed" d={pathOf([hoveredBlock])} />{/if}
    </g>
    {#each timeIndexLines as pointer (pointer.at)}
      <path
        class="pointer time"
        class:hovered={hovered === pointer}
        d="M{x(pointer.at)} {timeY}C{x(pointer.at)} {timeY + 24} {x(pointer.to)} {logY - 20} {x(pointer.to)} {logY}"
      />
      <circle
        class="dot time"
        class:hovered={hovered === pointer}
        cx={x(pointer.at)}
        cy={timeY}
        r={timeIndexLines.length > 60 ? 2 : 3.5}
        onpointerenter={() => (hovered = pointer)}
        onpointerleave={() => (hovered = null)}
        onclick={() => onpick(pointer)}
      />
    {/each}
    {#each offsetIndexLines as pointer (pointer.at)}
      <path
        class="pointer"
        class:hovered={hovered === pointer}
        d="M{x(pointer.at)} {indexY}C{x(pointer.at)} {indexY - 18} {x(pointer.to)} {logY + logHeight + 18} {x(
          pointer.to,
        )} {logY + logHeight}"
      />
      <circle
        class="dot"
        class:hovered={hovered === pointer}
        cx={x(pointer.at)}
        cy={indexY}
        r={offsetIndexLines.length > 60 ? 2 : 3.5}
        onpointerenter={() => (hovered = pointer)}
        onpointerleave={() => (hovered = null)}
        onclick={() => onpick(pointer)}
      />
    {/each}
    {#each shownMarks as mark (mark.label)}
      <line
        class="mark"
        style:stroke="var(--{mark.tone})"
        x1={mark.at}
        x2={mark.at}
        y1={logY - 6}
        y2={logY + logHeight + 6}
      />
    {/each}
    {#each markLabels as mark (mark.label)}
      <text
        class="mark-label"
        style:fill="var(--{mark.tone}-text, var(--text-2))"
        x={mark.at}
        text-anchor={mark.at > width - 110 ? 'end' : 'start'}
        y={logY - 9}>{mark.label}</text
      >
    {/each}
    {#if selected && segment.logBytes > 0}
      <rect
        class="selected"
        x={x(selected.position / segment.logBytes) - 1}
        y={logY - 2}
        width={Math.max(4, (selected.bytes / segment.logBytes) * innerWidthPx + 1)}
        height={logHeight + 4}
        rx="2"
      />
    {/if}
  </svg>
  <figcaption>
    {#if hoverText}{hoverText}
    {:else if indexes}
      {formatBytes(segment.logBytes)} of log, {formatCount(indexes.entryCount)} index entries{indexes.entryCount > 0
        ? ` (one each ${formatBytes(segment.logBytes / indexes.entryCount)})`
        : ''}, {formatCount(indexes.timeEntryCount)} time index entries. Highwater writes new entries several at a time, Kafka
      one by one.
    {/if}
  </figcaption>
</figure>

<style>
  figure {
    margin: 0;
    flex: none;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  svg {
    display: block;
  }
  text {
    font-size: var(--size-caption);
    fill: var(--text-3);
  }
  .strong {
    fill: var(--text-1);
    font-weight: 600;
  }
  .rail {
    stroke: var(--line-strong);
  }
  .log {
    fill: var(--surface-3);
  }
  .batch {
    fill: color-mix(in srgb, var(--accent) 40%, var(--surface-3));
  }
  .batch.control {
    fill: var(--frozen);
  }
  .batch.broken {
    fill: var(--lost);
  }
  .batch.pointed {
    fill: var(--accent);
  }
  .pointer {
    fill: none;
    stroke: var(--text-3);
    stroke-opacity: 0.5;
  }
  .pointer.hovered {
    stroke: var(--accent);
    stroke-opacity: 1;
    stroke-width: 2;
  }
  .dot {
    fill: var(--text-2);
  }
  .dot.time {
    fill: var(--degraded);
  }
  .pointer.time {
    stroke: var(--degraded);
  }
  .dot.hovered {
    fill: var(--accent);
  }
  .mark {
    stroke-width: 2;
  }
  .mark-label {
    font-weight: 600;
  }
  .selected {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
  }
  figcaption {
    min-height: 22px;
    padding: 0 16px;
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-3);
  }
</style>
