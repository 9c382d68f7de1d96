<!-- The bars and marks of one lane. A label stays inside its bar, so that it never seems to describe another time. -->
<script lang="ts">
  import type { Period } from '../../../../main/contract/episode-views.ts';
  import type { TimelineSpan } from '../../../../main/results/timeline/lane-types.ts';
  import type { ScrubberLane } from '../../../../main/results/timeline/scrubber-lanes.ts';
  import type { TimeScale } from '../../../../main/results/timeline/time-scale.ts';

  type Props = { lane: ScrubberLane; scale: TimeScale; width: number; isThin: boolean };
  const { lane, scale, width, isThin }: Props = $props();

  const letterWidth = 6.2;
  const isVisible = ({ fromMs, toMs }: Period): boolean => fromMs <= scale.toMs && (toMs ?? Infinity) >= scale.fromMs;
  const leftOf = (atMs: number): number => scale.shareOf(atMs) * width;
  const widthOf = ({ fromMs, toMs }: Period): number => leftOf(toMs ?? Infinity) - leftOf(fromMs);
  const colorOf = (tone: TimelineSpan['tone']): string => (tone === 'muted' ? 'var(--text-3)' : `var(--${tone})`);

  /** The client's rate as an SVG path, which is interrupted where the rate is unknown. */
  const ratePath = $derived.by(() => {
    // The point before the window is kept, so that the line begins at the left edge.
    const points = (lane.rates ?? []).filter((_, index, all) => (all[index + 1]?.atMs ?? Infinity) >= scale.fromMs);
    const fullRate = 1.3 * Math.max(1, ...points.map(({ perSecond }) => perSecond ?? 0));
    const steps = points.map(({ atMs, perSecond }, index) => {
      if (perSecond === null) return '';
      const command = (points[index - 1]?.perSecond ?? null) === null ? 'M' : 'L';
      return `${command}${Math.round(leftOf(atMs))} ${(14 - (13 * perSecond) / fullRate).toFixed(1)}`;
    });
    return steps.join('');
  });

  /** Returns the longest label that fits, or null if none does. */
  function fitLabel(span: TimelineSpan): string | null {
    const labels = [span.label, span.shortLabel ?? span.label];
    const fits = (label: string): boolean => label.length * letterWidth + 8 <= widthOf(span);
    return labels.find(fits) ?? null;
  }
</script>

<span class={['track', { thin: isThin }]}>
  {#if ratePath}
    <svg aria-hidden="true" viewBox="0 0 {width} 16" preserveAspectRatio="none">
      <path d={ratePath} />
    </svg>
  {/if}
  {#each lane.spans.filter(isVisible) as span, index (index)}
    {const label = $derived(fitLabel(span))}
    <span
      class={['bar', span.tone]}
      data-tip={span.text}
      style:--tone={colorOf(span.tone)}
      style:left="{leftOf(span.fromMs)}px"
      style:width="{widthOf(span)}px"
    >
      <span class={label === null ? 'visually-hidden' : 'label'}>{label ?? span.label}</span>
      {#if lane.marks && span.text !== span.label}<span class="visually-hidden">{span.text}</span>{/if}
    </span>
  {/each}
  {#each (lane.marks ?? []).filter(({ atMs }) => isVisible({ fromMs: atMs, toMs: atMs })) as mark, index (index)}
    <span class="mark" data-tip={mark.text} style:--tone={colorOf(mark.tone)} style:left="{leftOf(mark.atMs)}px">
      <span class="visually-hidden">{mark.text}</span>
    </span>
  {/each}
</span>

<style>
  .track {
    --track-height: calc(var(--lane-height) * 0.5 + 8px);
    position: relative;
    display: block;
    height: var(--track-height);
    overflow: clip;
    border-radius: 4px;
    background: var(--surface-2);
  }
  .thin {
    --track-height: 14px;
  }
  svg {
    position: absolute;
    inset: 2px 0;
    width: 100%;
    height: calc(100% - 4px);
    fill: none;
    stroke: var(--text-3);
  }
  .bar {
    position: absolute;
    min-width: 2px;
    height: 100%;
    line-height: calc(var(--track-height) - 2px);
    border: 1px solid var(--tone);
    border-radius: 4px;
    background: color-mix(in srgb, var(--tone) 16%, var(--surface-1));
    color: var(--text-1);
  }
  .label {
    display: block;
    padding-left: 4px;
    overflow: hidden;
  }
  .mark {
    position: absolute;
    inset-block: 3px;
    width: 3px;
    margin-left: -1px;
    border-radius: 2px;
    background: var(--tone);
  }
  .muted {
    border-color: var(--line);
    background: var(--surface-3);
    color: var(--text-2);
  }
  .accent {
    background: var(--accent-soft);
    color: var(--accent-text);
  }
  /* A loss can last a few milliseconds, and must not vanish between its neighbors. */
  .lost {
    z-index: 1;
    min-width: 10px;
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .degraded {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .frozen {
    background: var(--frozen-soft);
    color: var(--frozen-text);
  }
</style>
