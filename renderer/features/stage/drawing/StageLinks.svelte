<!--
  Draws the network links of the cluster diagram. Dots travel along a link while it carries records, and are denser at
  higher rates.
-->
<script lang="ts">
  import { dotSpacingOf, loopLength } from './dot-spacing.ts';
  import type { StageLayout } from './stage-layout.ts';
  import type { StageLink } from '../model/stage-state.ts';
  import { linkLabel, linkName } from './stage-text.ts';

  type Props = {
    links: readonly StageLink[];
    layout: StageLayout;
    /**
     * The playback time of a replay, used to position the dots that animate traffic on each link. If undefined, the
     * dots move in real time.
     */
    clockMs: number | undefined;
    /** Whether the dots of a live cluster move. */
    isMoving: boolean;
    onopen: ((link: StageLink, anchor: HTMLElement) => void) | undefined;
  };
  const { links, layout, clockMs, isMoving, onopen }: Props = $props();
  const uid = $props.id();

  const loopMs = 3000;
  /**
   * A timer moves the live dots in steps of about 3 px. A CSS animation would wake the page for all 60 frames per
   * second, even with `steps()`, and took half of the stage's CPU time.
   */
  const stepMs = 100;

  const linkShapes = $derived(
    links.flatMap((link) => {
      const shape = layout.links.get(link.key);
      return shape === undefined ? [] : [{ link, shape }];
    }),
  );
  let dots = $state<SVGElement>();
  let liveMs = $state(0);
  const travelled = $derived((((clockMs ?? liveMs) % loopMs) / loopMs) * loopLength);
  const isTicking = $derived(
    isMoving && clockMs === undefined && links.some((each) => each.toBroker + each.fromBroker > 0),
  );
  $effect(() => {
    if (!isTicking) return;
    const timer = setInterval(() => dots?.checkVisibility() && (liveMs += stepMs), stepMs);
    return () => clearInterval(timer);
  });
  let hovered = $state<string | null>(null);
  const buttonId = (link: StageLink): string => `${uid}-${link.key.replaceAll(' ', '-')}`;
</script>

<svg class="wires" aria-hidden="true">
  {#each linkShapes as { link, shape } (link.key)}
    <g class={[link.kind, link.state, { hovered: hovered === link.key }]}>
      <path class="wire" d={shape.path} />
      {#if link.state !== 'cut'}<path class="head" d={shape.head} />{/if}
      {#if onopen}
        <!--
          A click on the connection's line is forwarded to its label, which is a button. Keyboard users use that button
          directly.
        -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
        <path
          class="target"
          d={shape.path}
          onpointerenter={() => (hovered = link.key)}
          onpointerleave={() => (hovered = null)}
          onclick={() => document.getElementById(buttonId(link))?.click()}
        />
      {/if}
    </g>
  {/each}
  {#each layout.votes as { path, head }, index (index)}
    <g class="vote">
      <path class="wire" d={path} />
      <path class="head" d={head} />
    </g>
  {/each}
</svg>
<!-- The dots are drawn on their own layer, so that animating them does not repaint the rest of the diagram. -->
<svg bind:this={dots} class="dots" stroke-dashoffset={-travelled} aria-hidden="true">
  {#each linkShapes as { link, shape } (link.key)}
    {const rate = $derived(link.toBroker + link.fromBroker)}
    {#if rate > 0}
      <path class="{link.kind} {link.state}" d={shape.path} stroke-dasharray="0 {dotSpacingOf(rate)}" />
    {/if}
  {/each}
</svg>
{#each linkShapes as { link, shape }, index (link.key)}
  {const text = $derived(link.shortLabel ?? linkLabel(link))}
  <!-- The clients of a broker share one place for the label of a fault. -->
  {const isCovered = $derived(
    linkShapes.some(
      ({ shape: { label } }, other) => other > index && label.x === shape.label.x && label.y === shape.label.y,
    ),
  )}
  <svelte:element
    this={onopen ? 'button' : 'span'}
    {...
      onopen
        ? {
            type: 'button',
            id: buttonId(link),
            'aria-haspopup': 'menu',
            'aria-label': text ? `${linkName(link)}: ${text}` : linkName(link),
          }
        : { 'aria-hidden': true }
    }
    role={onopen ? undefined : 'presentation'}
    class={['tag', link.state, { quiet: (link.label === null || isCovered) && hovered !== link.key }]}
    style:left="{shape.label.x}px"
    style:max-width="{shape.label.widthMax}px"
    style:top="{shape.label.y}px"
    onclick={(event: MouseEvent) => event.currentTarget instanceof HTMLElement && onopen?.(link, event.currentTarget)}
  >
    {link.state === 'cut' ? '✕ ' : ''}{text || '⋯'}
  </svelte:element>
{/each}

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
    fill: none;
  }
  .produce,
  .vote {
    --flow: var(--accent);
  }
  .replicate {
    --flow: var(--ok);
  }
  .fetch {
    --flow: var(--text-2);
  }
  .wire {
    stroke: var(--flow);
    stroke-width: 1.5;
    opacity: 0.45;
  }
  .head {
    fill: var(--flow);
  }
  g.idle,
  g.blocked {
    --flow: var(--text-3);
  }
  .idle .wire {
    opacity: 0.25;
  }
  g.blocked.produce,
  g.stalled,
  g.slow {
    --flow: var(--degraded);
  }
  g.cut,
  g.misdirected,
  .dots .misdirected {
    --flow: var(--lost);
  }
  :is(.blocked, .stalled, .cut) .wire {
    stroke-dasharray: 4 4;
  }
  :is(.blocked.produce, .stalled, .cut, .slow, .misdirected, .vote) .wire,
  .wires g.hovered .wire {
    stroke-width: 2;
    opacity: 1;
  }
  .target {
    stroke: transparent;
    stroke-width: 14;
    pointer-events: stroke;
    cursor: pointer;
  }
  .dots {
    will-change: transform;
  }
  .dots path {
    stroke: var(--flow);
    stroke-width: 5;
    stroke-linecap: round;
  }
  /* With reduced motion, hide the moving dots. The arrowheads still show the direction of the traffic. */
  :global(:root[data-motion='reduced']) .dots {
    display: none;
  }
  @media (prefers-reduced-motion: reduce) {
    .dots {
      display: none;
    }
  }
  .tag {
    position: absolute;
    translate: -50% -50%;
    width: max-content;
    min-width: min-content;
    padding: 2px 4px;
    border-radius: 8px;
    background: var(--surface-1);
    box-shadow: 0 0 0 1px var(--line);
    font-size: var(--size-caption);
    line-height: 12px;
    color: var(--text-2);
    text-align: center;
  }
  button.tag {
    cursor: pointer;
  }
  /* A hidden label must not cover the card beside it. */
  span.quiet {
    pointer-events: none;
  }
  .quiet:not(:focus-visible, :hover) {
    opacity: 0;
  }
  .tag.blocked,
  .tag.stalled,
  .tag.slow {
    color: var(--degraded-text);
    background: var(--degraded-soft);
    font-weight: 600;
  }
  .tag.cut {
    z-index: 1;
    color: var(--surface-1);
    background: var(--lost-text);
    font-weight: 650;
  }
</style>
