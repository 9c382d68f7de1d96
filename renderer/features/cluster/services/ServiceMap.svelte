<!-- Draws services and topics from left to right. As on the stage, dots travel along a link that carries records. -->
<script lang="ts">
  import { observeSize } from '../../../ui/observe-size.ts';
  import { dotSpacingOf } from '../../stage/drawing/dot-spacing.ts';
  import { fitMap } from './map-geometry.ts';
  import { layOutMap, type MapLayout } from './map-layout.ts';
  import { findClientTone, type MapClient, type MapTopic, type ServiceGraph, topicNodeId } from './map-nodes.ts';
  import { shapeWires } from './map-wires.ts';
  import ServiceCard from './ServiceCard.svelte';
  import TopicPill from './TopicPill.svelte';

  type Props = {
    shown: ServiceGraph;
    isStill: boolean;
    /** Explains an empty column of producers. */
    producersNote: string;
    selectedId: string | undefined;
    onselect: (client: MapClient) => void;
  };
  const { shown: all, isStill, producersNote, selectedId, onselect }: Props = $props();

  /** A declared service whose topics are not known yet has no place in the flow, and is listed above it. */
  const isUnplaced = ({ service, links }: MapClient): boolean => service?.isDeclared === true && links.length === 0;
  const unplaced = $derived(all.clients.filter(isUnplaced));
  const shown = $derived({ topics: all.topics, clients: all.clients.filter((client) => !isUnplaced(client)) });
  let unplacedHeight = $state(0);

  /** Each animated link costs paint time in every frame. With more active links, only the highlighted ones move. */
  const animatedLinksMax = 40;

  let previous: MapLayout | null = null;
  const layout = $derived.by(() => (previous = layOutMap(shown, previous)));
  const place = (nodes: readonly (MapClient | MapTopic)[]) =>
    nodes
      .flatMap((node) => {
        const found = layout.places.get(node.id);
        return found === undefined ? [] : { node, ...found };
      })
      .sort((one, other) => one.column - other.column || one.top - other.top);
  const placed = $derived({ Services: place(shown.clients), Topics: place(shown.topics) });
  const usedColumns = $derived(new Set([...placed.Services, ...placed.Topics].map(({ column }) => column)));
  const notes = $derived(unplaced.length > 0 ? [] : [producersNote, 'No topic is shown.', 'No consumer is shown.']);

  let available = $state.raw({ width: 0, height: 0 });
  const geometry = $derived(
    fitMap(layout, { ...available, height: available.height - (unplaced.length > 0 ? unplacedHeight : 0) }),
  );
  /** The shapes are recomputed only with the layout or the size. */
  const shapes = $derived(shapeWires(layout, geometry));

  let pointedId = $state<string | null>(null);
  const activeId = $derived([...shown.topics, ...shown.clients].some(({ id }) => id === pointedId) ? pointedId : null);
  const wires = $derived(
    shown.clients.flatMap((client) =>
      client.links.map(({ id: key, isWrite, topic, perSecond, problem }) => {
        const tone = problem?.tone ?? (!isWrite && findClientTone(client) === 'degraded' ? 'degraded' : null);
        return {
          key,
          topicId: topicNodeId(topic),
          isActive: activeId === client.id || activeId === topicNodeId(topic),
          // An averaged rate stays above 0 for a while after a failure, but nothing should move on a broken link.
          perSecond: problem?.tone === 'lost' ? 0 : (perSecond ?? 0),
          style: [isWrite ? 'producer' : 'group', tone ?? (perSecond === 0 && 'idle'), perSecond === 0 && 'still'],
        };
      }),
    ),
  );
  const busy = $derived(wires.filter(({ perSecond }) => perSecond > 0));
  const animated = $derived(
    activeId === null && busy.length <= animatedLinksMax ? busy : busy.filter(({ isActive }) => isActive),
  );

  let hasRevealed = false;
  /** Scrolls once to the first topic with traffic, if idle topics have pushed it out of view. */
  function revealTraffic(view: HTMLElement): void {
    if (hasRevealed || busy.length === 0) return;
    hasRevealed = true;
    const first = placed.Topics.find(({ node }) => busy.some(({ topicId }) => topicId === node.id));
    if (first !== undefined && view.scrollTop === 0 && geometry.yOf(first.top + first.height) > view.clientHeight)
      view.scrollTop = geometry.yOf(first.top) - view.clientHeight / 3;
  }

  /** Scrolls to the selected card, which a link or the palette may have chosen. */
  const revealSelected = (card: HTMLElement): void => card.scrollIntoView({ block: 'nearest', inline: 'nearest' });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" aria-label="Map of services" tabindex="0" {@attach revealTraffic}>
  <div
    class="available"
    {@attach observeSize(({ width, height }) => (available = { width: Math.floor(width), height: Math.floor(height) }))}
  ></div>
  {#if unplaced.length > 0}
    <div
      role="group"
      aria-label="Services without known topics"
      {@attach observeSize(({ height }) => (unplacedHeight = Math.ceil(height)))}
    >
      <div class="unplaced">
        {#each unplaced as client (client.id)}
          {const isSelected = $derived(client.id === selectedId)}
          <div {@attach isSelected && revealSelected}>
            <ServiceCard {client} {isSelected} onselect={() => onselect(client)} />
          </div>
        {/each}
      </div>
    </div>
  {/if}
  <div class="map" style:width="{geometry.width}px" style:height="{geometry.height}px">
    <svg aria-hidden="true">
      {#each wires as { key, style, isActive } (key)}
        <g class={[style, { active: isActive, dimmed: activeId !== null && !isActive }]}>
          <path class="wire" d={shapes.get(key)?.path} />
          <path class="head" d={shapes.get(key)?.head} />
        </g>
      {/each}
    </svg>
    <svg class={['dots', { resting: isStill }]} aria-hidden="true">
      {#each animated as { key, style, perSecond } (key)}
        <path class={style} d={shapes.get(key)?.path} stroke-dasharray="0 {dotSpacingOf(perSecond)}" />
      {/each}
    </svg>
    {#each Object.entries(placed) as [title, nodes] (title)}
      <div role="group" aria-label={title}>
        {#each nodes as { node, column, top, height } (node.id)}
          {const isSelected = $derived(node.id === selectedId)}
          <div
            class="node"
            role="presentation"
            style:left="{geometry.leftOf(column)}px"
            style:top="{geometry.yOf(top + height / 2)}px"
            style:width="{geometry.widthOf(column)}px"
            style:min-height="{height}px"
            onpointerenter={() => (pointedId = node.id)}
            onpointerleave={() => (pointedId = null)}
            {@attach isSelected && revealSelected}
          >
            {#if 'kind' in node}
              <ServiceCard client={node} {isSelected} onselect={() => onselect(node)} />
            {:else}
              <TopicPill topic={node} />
            {/if}
          </div>
        {/each}
      </div>
    {/each}
    {#each notes as note, column (column)}
      {#if !usedColumns.has(column)}
        <p style:left="{geometry.leftOf(column)}px" style:width="{geometry.widthOf(column)}px">{note}</p>
      {/if}
    {/each}
  </div>
</div>

<style>
  .scroll {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
    outline-offset: -2px;
  }
  .available {
    position: absolute;
    inset: 4px 16px;
  }
  .unplaced {
    position: relative;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(170px, 208px));
    gap: 12px;
    padding: 12px 16px 0;
  }
  .unplaced > div {
    display: flex;
  }
  .map {
    position: relative;
    margin: 4px 16px;
  }
  .node,
  p {
    position: absolute;
    display: flex;
    translate: 0 -50%;
  }
  p {
    top: 50%;
    padding: 10px;
    border: 1px dashed var(--line-strong);
    border-radius: 10px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    fill: none;
    pointer-events: none;
  }
  .producer {
    --wire: var(--accent);
  }
  .group {
    --wire: var(--text-2);
  }
  .idle {
    --wire: var(--text-3);
  }
  .degraded {
    --wire: var(--degraded);
  }
  .lost {
    --wire: var(--lost);
  }
  .wire {
    stroke: var(--wire);
    stroke-width: 1.5;
    opacity: 0.7;
  }
  .head {
    fill: var(--wire);
  }
  :is(.lost, .degraded, .active) .wire {
    stroke-width: 2;
    opacity: 1;
  }
  :is(.lost, .still) .wire {
    stroke-dasharray: 4 4;
  }
  .dimmed {
    opacity: 0.2;
  }
  .dots {
    will-change: transform;
  }
  .dots path {
    stroke: var(--wire);
    stroke-width: 5;
    stroke-linecap: round;
    animation: travel 2s steps(40) infinite;
  }
  .resting path {
    animation-play-state: paused;
  }
  @keyframes travel {
    to {
      stroke-dashoffset: -96;
    }
  }
  :global(:root[data-motion='reduced']) .dots {
    display: none;
  }
  @media (prefers-reduced-motion: reduce) {
    .dots {
      display: none;
    }
  }
</style>
