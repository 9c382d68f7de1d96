<!--
  The cluster diagram, called the stage in this code. It has the producers on the left, the brokers with their replicas
  in the middle, and the consumer groups on the right. One partition is framed, and its log and its links are drawn. The
  component only draws a `StageState` and uses no page context, so that the HTML report can include it.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import Button from '../../ui/Button.svelte';
  import { observeSize } from '../../ui/observe-size.ts';
  import Sentence from '../../ui/Sentence.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import type { BrokerControls } from './drawing/broker-button.ts';
  import { findColumnCenter } from './drawing/column-layout.ts';
  import FoldedClients from './clients/FoldedClients.svelte';
  import { computeStageLayout, measureBrokerRows } from './drawing/stage-layout.ts';
  import type { StageCaption, StageCard, StageLink, StageState, StageTarget } from './model/stage-state.ts';
  import { describeStageAsText } from './drawing/stage-text.ts';
  import StageBroker from './drawing/StageBroker.svelte';
  import StageClient from './clients/StageClient.svelte';
  import StageColumns from './drawing/StageColumns.svelte';
  import StageControllers from './drawing/StageControllers.svelte';
  import StageLegend from './drawing/StageLegend.svelte';
  import StageLinks from './drawing/StageLinks.svelte';
  import StageRack from './drawing/StageRack.svelte';
  import { createStripScale } from './drawing/strip-cells.ts';

  type Props = {
    stage: StageState;
    /** The preferred height of the cluster diagram, in pixels. If undefined, the diagram fills its flex container. */
    height?: number;
    /** Fills the container too, but makes it taller instead of scrolling if the brokers do not fit. */
    grows?: boolean;
    /** Leaves out the column of the consumer groups while it is empty, for a run in which none is expected. */
    hidesEmptyGroups?: boolean;
    /** Controls that are shown beside the caption, or beside the legend if there is no caption. */
    children?: Snippet;
    /** The Consumers view, which is then drawn instead of the replicas. */
    consumers?: Snippet | undefined;
    /** The playback time of a replay. If undefined, the diagram shows a live cluster. */
    clockMs?: number | undefined;
    /** Stops the traffic animation, for use while the live data is paused or stale, or the diagram rests. */
    isStill?: boolean;
    /** Omits the caption, for a screen that has its own headline. */
    hidesCaption?: boolean;
    /** Shows the rate of each broker in the framed partition's topic, or the use of its bandwidth. */
    showsLoad?: boolean;
    /** Called with the partition that the user wants to frame. */
    onchoose: (target: StageTarget) => void;
    /** Called when the user clicks a client's card, after `onchoose`. */
    oncard?: (card: StageCard) => void;
    onbroker?: ((brokerId: number, anchor: HTMLElement) => void) | undefined;
    /** Adds a button to the card of each node, which kills it or undoes its failure. */
    brokerControls?: BrokerControls | undefined;
    /** Returns the address of a client's page. */
    hrefOf?: ((card: StageCard) => string | undefined) | undefined;
    /** The controls of the demo. They are on its card, or beside the heading of the producers while it has none. */
    demoControls?: Snippet | undefined;
    /** The start of the line below the stage. */
    status?: Snippet;
    onrack?: ((rack: string, anchor: HTMLElement) => void) | undefined;
    onlink?: ((link: StageLink, anchor: HTMLElement) => void) | undefined;
  };
  const props: Props = $props();

  /** Below this width the picture scrolls horizontally. */
  const widthMin = 630;
  let size = $state.raw<{ width: number; height: number } | null>(null);
  let isText = $state(false);
  /** The card that the user took out of a fold. */
  let chosenCard = $state.raw<Pick<StageCard, 'role' | 'name'> | null>(null);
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
  const options = $derived({
    hasGroupColumn: !props.hidesEmptyGroups || stage.cards.some(({ role }) => role === 'group'),
    hasDemoControls: props.demoControls !== undefined,
    chosenCard,
  });
  const layout = $derived(computeStageLayout(stage, width, props.height ?? Math.floor(size?.height ?? 0), options));
  const compactHeight = 256;
  const heightMin = $derived.by(() => {
    if (props.height !== undefined) return layout.height;
    return props.grows ? computeStageLayout(stage, width, compactHeight, options).height : null;
  });
  const scale = $derived(stage.focus && createStripScale(stage.focus, layout.interior.cellCount));
  const replicas = $derived({ interior: layout.interior, scale, onchoose: props.onchoose });
  /** The position of the framed partition's leader mark, which travels to the new leader after an election. */
  const leaderMark = $derived.by(() => {
    const card = layout.brokers.get(stage.focus?.leader ?? -1);
    const center = findColumnCenter(layout.interior.marks, stage.topic, stage.focus?.partition ?? -1);
    if (card === undefined || center === null) return null;
    const { logTop, logHeight } = measureBrokerRows(card);
    return { x: card.x + layout.interior.marksLeft + center, y: card.y + logTop + logHeight / 2 };
  });
  const consumersIntroduction: StageCaption = {
    text: 'Each partition is read by one consumer of a group.',
    tone: 'plain',
  };
  const caption = $derived(props.consumers && stage.caption.isIntroduction ? consumersIntroduction : stage.caption);
  const captionLeadIn = $derived(caption.leadIn ?? '');
  const sides = $derived([
    { title: 'Producers', none: 'No producer', column: layout.columns.producers, ...layout.producers },
    { title: 'Consumer groups', none: 'No consumer group', column: layout.columns.groups, ...layout.groups },
  ]);

  function chooseFolded(target: StageTarget, card: StageCard): void {
    chosenCard = card;
    props.onchoose(target);
  }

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
            {caption.isStep ? 'Step run by the drill: ' : ''}<Sentence text={captionLeadIn} />
          </span><Sentence text={caption.text.slice(captionLeadIn.length)} />
        </span>
      </p>
      {@render props.children?.()}
    </div>
  {/if}
  {#if props.consumers}
    {@render props.consumers()}
  {:else}
    {#if stage.controllers.length > 0 && size !== null && !isText}
      <StageControllers
        {stage}
        width={size.width}
        inset={layout.columns.producers.x}
        onopen={props.onbroker}
        controls={props.brokerControls}
      />
    {/if}
    <!-- A scrollable region must be focusable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div
      class="view"
      role="group"
      aria-label="Cluster diagram"
      tabindex={
        isText || width > (size?.width ?? width) || layout.height > (size?.height ?? Infinity) + 1 ? 0 : undefined
      }
      style:min-height={heightMin === null ? null : `${heightMin}px`}
      {@attach observeSize((box) => (size = { width: box.width, height: box.height }))}
    >
      <ul class={isText ? 'text' : 'visually-hidden'} aria-label="The stage as text">
        {#each describeStageAsText(stage) as sentence, index (index)}<li>{sentence}</li>{/each}
      </ul>
      {#if size !== null && !isText}
        <div class="picture" style:width="{width}px" style:height="{layout.height}px">
          <StageColumns
            {stage}
            interior={layout.interior}
            left={layout.cardsLeft}
            width={layout.columns.brokers.x + layout.columns.brokers.width - layout.cardsLeft}
            onchoose={props.onchoose}
          />
          {#each layout.racks as rack (rack.name)}
            <StageRack box={rack} onopen={props.onrack} />
          {/each}
          {#each stage.brokers as broker (broker.id)}
            {const box = $derived(layout.brokers.get(broker.id))}
            {#if box}
              <StageBroker
                {stage}
                {broker}
                {box}
                {replicas}
                showsLoad={props.showsLoad}
                controls={props.brokerControls}
                onopen={props.onbroker}
              />
            {/if}
          {/each}
          <!-- The mark is keyed by partition, so that the same element moves to the new leader after an election. -->
          {#key `${stage.topic}-${stage.focus?.partition}`}
            {#if leaderMark}
              <span
                class={['leader', { offline: stage.focus?.health === 'offline' }]}
                style:left="{leaderMark.x}px"
                style:translate="0 {leaderMark.y}px"
              >
                <StateGlyph shape="diamond" tone="accent" size={14} />
              </span>
            {/if}
          {/key}
          {#each options.hasGroupColumn ? sides : sides.slice(0, 1) as { title, none, column, cards, fold } (title)}
            <span class="title" aria-hidden="true" style:left="{column.x}px">{title}</span>
            {#each cards as { card, box } (card.name)}
              <StageClient
                {card}
                names={cards.map((each) => each.card.title)}
                {box}
                isFramed={card.topics.includes(stage.topic)}
                href={props.hrefOf?.(card)}
                controls={card.isDemo ? props.demoControls : undefined}
                onchoose={(target) => {
                  props.onchoose(target);
                  props.oncard?.(card);
                }}
              />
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
            {#if fold}<FoldedClients {...fold} onchoose={chooseFolded} />{/if}
          {/each}
          {#if props.demoControls && !layout.producers.cards.some(({ card }) => card.isDemo)}
            <span class="demo" style:left="{layout.columns.producers.x}px">{@render props.demoControls()}</span>
          {/if}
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
  {/if}
  {#if props.hidesCaption || !props.consumers}
    <div class="bottom" role="group" aria-label="Stage options">
      {@render props.status?.()}
      <StageLegend
        topics={props.consumers ? [] : stage.topics}
        recordsPerCell={props.consumers || !layout.interior.hasLog ? null : (scale?.recordsPerCell ?? null)}
      />
      {#if !props.consumers}
        <Button size="small" look="quiet" aria-pressed={isText} onclick={() => (isText = !isText)}>Show as text</Button>
      {/if}
      {#if props.hidesCaption}{@render props.children?.()}{/if}
    </div>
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
  .bottom {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    min-height: 30px;
    padding: 0 8px 0 16px;
  }
  .fills .bottom {
    height: 36px;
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
  .none {
    font-weight: 500;
    color: var(--text-3);
  }
  .title {
    top: 5px;
  }
  .demo {
    top: 19px;
  }
  .none {
    padding: 12px 0;
    border: 1px dashed var(--line-strong);
    border-radius: 8px;
    text-align: center;
  }
  .leader {
    top: -7px;
    margin-left: -7px;
    pointer-events: none;
    transition: translate 450ms var(--ease);
  }
  .offline {
    visibility: hidden;
  }
  .text {
    display: grid;
    gap: 6px;
    padding: 12px 16px;
  }
</style>
