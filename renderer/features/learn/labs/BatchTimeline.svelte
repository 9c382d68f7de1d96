<!-- Draws a producer's run over time: records fill a partition's batch, and the line below it is the request in flight. -->
<script lang="ts">
  import { batchLoad, type BatchRun, type SentBatch } from '../../../../main/contract/batch-views.ts';
  import { observeSize } from '../../../ui/observe-size.ts';
  import { describeBatch } from './batch-words.ts';

  type Props = {
    run: BatchRun | undefined;
    /** The length of the time axis, which the compared runs share. */
    spanMs: number;
    /** Events after this time are not drawn yet. */
    nowMs: number;
  };
  const { run, spanMs, nowMs }: Props = $props();
  const retry = $derived(run?.batches[0]?.attempts[1]);
  const left = 56;
  const top = 22;
  let width = $state(0);
  let height = $state(0);
  const laneHeight = $derived(Math.max(30, (height - top - 18) / batchLoad.partitions));
  const boxHeight = $derived(laneHeight * 0.4);
  const step = $derived(Math.max(0, width - left - 16) / (spanMs + 1));
  const x = (ms: number): number => left + 4 + (ms + 0.5) * step;
  const radius = $derived(Math.max(1, Math.min(3.5, step / 4)));
  const tickMs = $derived(10 * Math.ceil(spanMs / 80));
  /** The largest number of a partition's batches that are unacknowledged at once. Each needs its own line. */
  const countOverlaps = (lane: readonly SentBatch[]): number =>
    Math.max(
      ...lane.map(
        ({ recordsMs }, index) =>
          1 +
          lane.slice(0, index).filter(({ attempts }) => (attempts.at(-1)?.endMs ?? 0) >= (recordsMs.at(-1) ?? 0))
            .length,
      ),
    );
  const shapes = $derived(
    (run?.batches ?? []).map((batch, _, all) => {
      const lane = all.filter(({ partition }) => partition === batch.partition);
      const tracks = countOverlaps(lane);
      const index = lane.indexOf(batch);
      const sentMs = batch.attempts[0]?.sentMs ?? 0;
      const y = top + batch.partition * laneHeight + 3;
      return {
        batch,
        y,
        sentMs,
        fromMs: batch.recordsMs[0] ?? 0,
        // A batch that still waits when the next one opens continues as a dotted line.
        toMs: Math.min(sentMs, (lane[index + 1]?.recordsMs[0] ?? Infinity) - 1),
        trackY: y + boxHeight + 4 + ((index % tracks) * (laneHeight - boxHeight - 10)) / tracks,
      };
    }),
  );
</script>

<div {@attach observeSize((size) => ({ width, height } = size))}>
  <svg {width} {height} aria-hidden="true">
    <text y="13">send()</text>
    {#each { length: batchLoad.records }, ms}
      {#if ms <= nowMs}<circle cx={x(ms)} cy="9" r={radius} />{/if}
    {/each}
    {#each { length: batchLoad.partitions }, partition}
      {const y = $derived(top + partition * laneHeight)}
      <text y={y + laneHeight / 2}>P{partition}</text>
      <rect class="lane" x={left} {y} width={Math.max(0, width - left)} height={laneHeight - 3} rx="5" />
    {/each}
    {#each { length: Math.floor((spanMs * 0.98) / tickMs) + 1 }, tick}
      <text x={x(tick * tickMs)} y={height - 3} text-anchor="middle">{tick * tickMs} ms</text>
    {/each}
    {#each shapes as { batch, y, sentMs, fromMs, toMs, trackY } (fromMs)}
      {#if run && fromMs <= nowMs}
        <g data-tip={describeBatch(batch, run.setup)}>
          <rect
            class={['batch', batch.reason, { open: sentMs > nowMs }]}
            x={x(fromMs - 0.43)}
            {y}
            width={(Math.min(toMs, nowMs) - fromMs + 0.86) * step}
            height={boxHeight}
            rx={Math.min(5, step / 3)}
          />
          {#each batch.recordsMs as ms (ms)}
            {#if ms <= nowMs}<circle cx={x(ms)} cy={y + boxHeight / 2} r={radius} />{/if}
          {/each}
          {#each batch.attempts as attempt, index (index)}
            {const waitsFromMs = $derived(batch.attempts[index - 1]?.endMs ?? toMs)}
            {#if waitsFromMs <= nowMs}
              <path
                class="wait"
                d="M{x(waitsFromMs)} {index === 0 ? y + boxHeight : trackY}V{trackY}H{x(
                  Math.min(attempt.sentMs, nowMs),
                )}"
              />
            {/if}
            {#if attempt.sentMs <= nowMs && run.setup.acks !== 0}
              <g class={['flight', { lost: !attempt.isAcknowledged && attempt.endMs <= nowMs }]}>
                <path d="M{x(attempt.sentMs)} {trackY}H{x(Math.min(attempt.endMs, nowMs))}" />
                {#if attempt.endMs <= nowMs}
                  {#if attempt.isAcknowledged}
                    <circle cx={x(attempt.endMs)} cy={trackY} r="2.5" />
                  {:else}
                    <path d="M{x(attempt.endMs) - 4} {trackY - 4}l8 8m0 -8l-8 8" />
                  {/if}
                {/if}
              </g>
            {/if}
          {/each}
        </g>
      {/if}
    {/each}
    {#if run?.dropped && run.dropped.atMs <= nowMs}
      {const y = $derived(top + run.dropped.partition * laneHeight)}
      {const labelY = $derived(y + Math.min(boxHeight + 19, laneHeight - 3))}
      <path class="drop" d="M{x(run.dropped.atMs)} {y}v{laneHeight - 3}" />
      <text class="event" x={x(run.dropped.atMs) + 9} y={labelY}>connection dropped</text>
      {#if retry && retry.sentMs <= nowMs}
        <text class="event retry" x={x(retry.sentMs) - 5} y={labelY} text-anchor="end">retry after backoff →</text>
      {/if}
    {/if}
    {#if nowMs < spanMs}<path class="wait" d="M{x(nowMs)} 0V{height - 18}" />{/if}
  </svg>
</div>

<style>
  div {
    position: relative;
    flex: 1;
    min-height: 134px;
    max-height: 250px;
  }
  svg {
    position: absolute;
  }
  text {
    font-size: var(--size-table);
    fill: var(--text-2);
  }
  circle {
    fill: var(--accent);
  }
  .lane {
    fill: var(--surface-0);
  }
  .batch {
    fill: var(--accent-soft);
    stroke: var(--accent);
  }
  .drop {
    stroke: var(--lost);
  }
  .event {
    font-weight: 600;
    fill: var(--lost-text);
    stroke: var(--surface-0);
    stroke-width: 3;
    paint-order: stroke;
  }
  .retry {
    fill: var(--ok-text);
  }
  .disconnected,
  .held {
    fill: var(--degraded-soft);
    stroke: var(--degraded);
  }
  .open {
    stroke-dasharray: 3 2;
  }
  .wait {
    fill: none;
    stroke: var(--text-3);
    stroke-dasharray: 2 2;
  }
  .flight path {
    stroke: var(--ok);
    stroke-width: 1.5;
  }
  .flight circle {
    fill: var(--ok);
  }
  .lost path {
    stroke: var(--lost);
  }
</style>
