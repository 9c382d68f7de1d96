<!--
  The cluster diagram, called the stage in this code. It shows one partition with its producers on the left, the brokers
  in the middle and its consumer groups on the right, below a tile for each partition of the topic. It only draws a
  `StageState` and uses no page context, so that the HTML report can include it.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { formatCount } from '../../text/format.ts';
  import { observeSize } from '../../ui/observe-size.ts';
  import { computeStageLayout } from './stage-layout.ts';
  import type { StageCaption, StageLink, StageState } from './stage-state.ts';
  import { describeStageAsText } from './stage-text.ts';
  import StageBroker from './StageBroker.svelte';
  import StageClient from './StageClient.svelte';
  import StageControllers from './StageControllers.svelte';
  import StageLegend from './StageLegend.svelte';
  import StageLinks from './StageLinks.svelte';
  import StageRack from './StageRack.svelte';
  import StageTiles from './StageTiles.svelte';
  import { createStripScale } from './strip-cells.ts';

  type Props = {
    stage: StageState;
    /** The preferred height of the cluster diagram, in pixels. If undefined, the diagram fills its flex container. */
    height?: number;
    /** Fills the container too, but makes it taller instead of scrolling if the brokers do not fit. */
    grows?: boolean;
    /** Leaves out the column of the consumer groups while it is empty, for a run in which none is expected. */
    hidesEmptyGroups?: boolean;
    /** Controls that are shown beside the caption. */
    children?: Snippet;
    /** The Consumers view, which is then drawn instead of the replicas. */
    consumers?: Snippet | undefined;
    /** The playback time of a replay. If undefined, the diagram shows a live cluster. */
    clockMs?: number;
    /** Stops the traffic animation, for use while the live data is paused or stale, or the diagram rests. */
    isStill?: boolean;
    /** Omits the caption, for a screen that has its own headline. */
    hidesCaption?: boolean;
    /** Called with the partition that the user chose, or with null to follow the most affected one again. */
    onpartition: (partition: number | null) => void;
    onbroker?: ((brokerId: number, anchor: HTMLElement) => void) | undefined;
    /** Adds a Kill button to the card of each running broker. */
    onkill?: ((brokerId: number) => void) | undefined;
    /** The controls above the stage. The snippet receives the summary of the partitions. */
    toolbar?: Snippet<[Snippet]>;
    onrack?: ((rack: string, anchor: HTMLElement) => void) | undefined;
    onlink?: ((link: StageLink, anchor: HTMLElement) => void) | undefined;
  };
  const props: Props = $props();

  /** Below this width the picture scrolls horizontally. */
  const widthMin = 630;
  let size = $state.raw<{ width: number; height: number } | null>(null);
  let isText = $state(false);
  let isInView = $state(true);
  let visibility = $state<DocumentVisibilityState>('visible');
  const isVisible = $derived(isInView && visibility === 'visible');

  // The last state that was drawn. A live diagram keeps this state while off screen, to avoid recomputing
  // `props.stage`. A replay updates even off screen, so that its text stays current for screen readers.
  let lastStage: StageState | null = null;
  const stage = $derived.by(
    () => (lastStage = isVisible || props.clockMs !== undefined || lastStage === null ? props.stage : lastStage),
  );
  const width = $derived(Math.max(widthMin, size?.width ?? 0));
  const hasGroupColumn = $derived(!props.hidesEmptyGroups || stage.groups.length > 0);
  const layout = $derived(
    computeStageLayout(stage, width, props.height ?? Math.floor(size?.height ?? 0), hasGroupColumn),
  );
  const compactHeight = 270;
  /** The frame of a rack extends below its last broker. */
  const bottomMargin = 6;
  const heightMin = $derived.by(() => {
    if (props.height !== undefined) return layout.height;
    return props.grows ? computeStageLayout(stage, width, compactHeight).height + bottomMargin : null;
  });
  const scale = $derived(stage.focus && createStripScale(stage.focus, layout.cellCount));
  const leaderCard = $derived(layout.brokers.get(stage.focus?.leader ?? -1));
  /** A drill's wide cards have a single header line, unless they need the room to compare the brokers' load. */
  const hasOneHeader = $derived(
    props.grows === true &&
      stage.partitionCount === 1 &&
      [...layout.brokers].every(([id, box]) => id < 100 && box.width >= 560),
  );
  const consumersIntroduction: StageCaption = {
    text: 'Each partition is read by one consumer of a group.',
    tone: 'plain',
  };
  const caption = $derived(props.consumers && stage.caption.isIntroduction ? consumersIntroduction : stage.caption);
  const captionLeadIn = $derived(caption.leadIn ?? '');
  const sides = $derived([
    {
      title: 'Producers',
      none: 'No producer',
      column: layout.columns.producers,
      boxes: layout.producers,
      clients: stage.producers,
    },
    {
      title: 'Consumer groups',
      none: 'No consumer group',
      column: layout.columns.groups,
      boxes: layout.groups,
      clients: stage.groups,
    },
  ]);

  const observeView: Attachment = (element) => {
    const observer = new IntersectionObserver((entries) => (isInView = entries.at(-1)?.isIntersecting ?? true));
    observer.observe(element);
    return () => observer.disconnect();
  };
</script>

<svelte:document bind:visibilityState={visibility} />
<section
  class={['stage', { grows: props.grows, fills: props.height === undefined && !props.grows }]}
  aria-label="Stage"
  {@attach observeView}
>
  {#if !props.hidesCaption}
    <div class="top">
      <p class="stage-caption {caption.tone}" aria-live="polite">
        <span>
          <span class="lead-in">
            {caption.isStep ? 'Step run by the drill: ' : ''}{captionLeadIn}
          </span>{caption.text.slice(captionLeadIn.length)}
        </span>
      </p>
      {@render props.children?.()}
    </div>
  {/if}
  {#if props.consumers}{@render props.consumers()}{:else}
    <StageTiles {stage} onchoose={props.onpartition} toolbar={props.toolbar} />
    {#if stage.controllers.length > 0 && size !== null && !isText}
      <StageControllers {stage} width={size.width} inset={layout.columns.producers.x} onopen={props.onbroker} />
    {/if}
    <!-- A scrollable region must be focusable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div
      class="view"
      role="group"
      aria-label="Cluster diagram"
      tabindex={isText || width > (size?.width ?? width) || layout.height > (size?.height ?? Infinity) + 1
        ? 0
        : undefined}
      style:min-height={heightMin === null ? null : `${heightMin}px`}
      {@attach observeSize((box) => (size = { width: box.width, height: box.height }))}
    >
      <ul class={isText ? 'text' : 'visually-hidden'} aria-label="The stage as text">
        {#each describeStageAsText(stage) as sentence, index (index)}<li>{sentence}</li>{/each}
      </ul>
      {#if size !== null && !isText}
        <div class="picture" style:width="{width}px" style:height="{layout.height}px">
          <span class="title" aria-hidden="true" style:left="{layout.columns.brokers.x}px">
            {hasOneHeader && stage.focus
              ? `Brokers · ${stage.topic}-${stage.focus.partition}`
              : 'Brokers'}{#if stage.controllerId === null && !stage.isExternal && stage.controllers.length === 0}<b>
                No active controller
              </b>{/if}
          </span>
          {#each layout.racks as rack (rack.name)}
            <StageRack box={rack} onopen={props.onrack} />
          {/each}
          {#each stage.brokers as broker (broker.id)}
            {const box = $derived(layout.brokers.get(broker.id))}
            {#if box}<StageBroker
                {stage}
                {broker}
                {box}
                {scale}
                {hasOneHeader}
                growth={layout.growth}
                onkill={props.onkill}
                onopen={props.onbroker}
              />{/if}
          {/each}
          <!-- The badge is keyed by partition, so that the same element moves to the new leader after an election. -->
          {#key `${stage.topic}-${stage.focus?.partition}`}
            {#if leaderCard}
              {const isOffline = $derived(stage.focus?.health === 'offline')}
              <span
                class={['leader', { offline: isOffline, 'in-header': hasOneHeader, compact: layout.growth < 0 }]}
                aria-hidden="true"
                style:left="{leaderCard.x}px"
                style:translate="0 {leaderCard.y}px"
              >
                {#if isOffline}Offline{:else}<i></i>Leader{/if}
              </span>
            {/if}
          {/key}
          {#each hasGroupColumn ? sides : sides.slice(0, 1) as { title, none, column, boxes, clients } (title)}
            <span class="title" aria-hidden="true" style:left="{column.x}px">{title}</span>
            {#each clients as client (client.name)}
              {const box = $derived(boxes.get(client.name))}
              {const isMisdirected = $derived(
                'backlog' in client &&
                  stage.links.some(({ peer, state }) => peer === client.name && state === 'misdirected'),
              )}
              {#if box}<StageClient
                  {client}
                  names={[...boxes.keys()]}
                  {box}
                  {isMisdirected}
                  focus={stage.focus?.partition ?? null}
                />{/if}
            {:else}
              <span
                class="none"
                style:top="{layout.middle - 20}px"
                style:left="{column.x}px"
                style:width="{column.width}px"
              >
                {none}
              </span>
            {/each}
            {#if clients.length > boxes.size}
              <span class="more" style:left="{column.x}px">and {formatCount(clients.length - boxes.size)} more</span>
            {/if}
          {/each}
          <StageLinks
            links={stage.links}
            {layout}
            clockMs={props.clockMs}
            isMoving={isVisible && !props.isStill}
            onopen={props.onlink}
          />
        </div>
      {/if}
    </div>
    <StageLegend isExternal={stage.isExternal} recordsPerCell={scale?.recordsPerCell ?? null} bind:isText />
  {/if}
</section>

<style>
  .stage {
    display: flex;
    flex-direction: column;
    min-width: 0;
    background: var(--surface-1);
  }
  .fills,
  .fills .view {
    flex: 1;
    min-height: 0;
  }
  /*
   * Toast notices position themselves above this CSS anchor, so they do not cover the legend. Set it only when the
   * diagram fills the screen: on a scrolling page, the notices would scroll away with the legend.
   */
  .fills > :global(.legend) {
    anchor-name: --below-notices;
  }
  .grows {
    --consumers-height-min: 330px;
  }
  .grows,
  .grows .view {
    flex: 1 0 auto;
  }
  .grows .view {
    contain: size;
    overflow-y: hidden;
  }
  .grows .view:has(.text) {
    overflow-y: auto;
  }
  .top {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    padding: 6px 16px 0;
  }
  .stage-caption {
    --tone: var(--line-strong);
    display: flex;
    flex: 1;
    align-items: center;
    gap: 8px;
    /* Reserve room for two lines, so that a longer caption does not shift the diagram. */
    min-height: 36px;
    font-size: var(--size-heading);
    line-height: 18px;
    font-weight: 600;
  }
  .lead-in {
    font-weight: 400;
    color: var(--text-2);
  }
  .stage-caption::before {
    content: '';
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--tone);
  }
  .ok {
    --tone: var(--ok);
  }
  .degraded {
    --tone: var(--degraded);
  }
  .lost {
    --tone: var(--lost);
  }
  .frozen {
    --tone: var(--frozen);
  }
  .accent {
    --tone: var(--accent);
  }
  .view {
    position: relative;
    overflow: auto;
  }
  .view:focus-visible {
    outline-offset: -2px;
  }
  .picture {
    position: relative;
    overflow: clip;
    contain: layout paint;
  }
  .picture > span {
    position: absolute;
    font-size: var(--size-caption);
    line-height: 16px;
    white-space: nowrap;
  }
  .title,
  .none,
  .more {
    font-weight: 500;
    color: var(--text-3);
  }
  .title {
    top: 5px;
  }
  .title b {
    margin-left: 10px;
    padding: 1px 8px;
    border-radius: 999px;
    background: var(--lost-soft);
    color: var(--lost-text);
    font-weight: 650;
  }
  .none {
    padding: 12px 0;
    border: 1px dashed var(--line-strong);
    border-radius: 8px;
    text-align: center;
  }
  .more {
    bottom: 4px;
  }
  .leader {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 16px;
    top: 32px;
    margin-left: 11px;
    padding: 0 6px;
    border-radius: 999px;
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 650;
    pointer-events: none;
    transition: translate 450ms var(--ease);
  }
  .compact {
    top: 24px;
  }
  .in-header {
    top: 9px;
    margin-left: 100px;
  }
  .in-header.compact {
    top: 7px;
  }
  .offline {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .leader i {
    width: 6px;
    height: 6px;
    background: currentColor;
    rotate: 45deg;
  }
  .text {
    display: grid;
    gap: 6px;
    padding: 12px 16px;
  }
</style>
