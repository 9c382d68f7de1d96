<!-- The card of the clients that have no room. It shows the worst of them, and its menu frames any of them. -->
<script lang="ts">
  import { formatCount } from '../../../text/format.ts';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import { describeFoldedCards } from './stage-cards.ts';
  import type { Box } from '../drawing/stage-layout.ts';
  import type { StageCard, StageTarget } from '../model/stage-state.ts';

  type Props = { cards: readonly StageCard[]; box: Box; onchoose: (target: StageTarget, card: StageCard) => void };
  const { cards, box, onchoose }: Props = $props();

  const listedMax = 20;
  const { tone, text, tip } = $derived(describeFoldedCards(cards));
  const areIdle = $derived(cards.every(({ state }) => state.word === 'idle'));
  const items = $derived(
    cards.slice(0, listedMax).map((card): MenuItem => ({
      kind: 'action',
      label: card.title,
      hint: card.state.text,
      blocked: card.target === null ? card.state.text : null,
      run: () => card.target && onchoose(card.target, card),
    })),
  );
</script>

<Menu {items} align="start" heading={cards.length > listedMax ? `The first ${listedMax}` : undefined}>
  {#snippet trigger({ props })}
    <button
      type="button"
      {...props}
      class={['folded', tone]}
      data-tip={tip}
      style:left="{box.x}px"
      style:top="{box.y}px"
      style:width="{box.width}px"
      style:height="{box.height}px"
    >
      <b>{formatCount(cards.length)} {areIdle ? 'idle' : 'more'} {cards[0]?.role}s ▸</b>
      <span>{areIdle ? 'without members' : text}</span>
    </button>
  {/snippet}
</Menu>

<style>
  .folded {
    position: absolute;
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    padding: 5px 8px 5px 10px;
    border: 1px solid var(--line-strong);
    border-radius: 8px;
    font-size: var(--size-caption);
    line-height: 15px;
    color: var(--text-2);
    text-align: left;
    cursor: pointer;
  }
  .folded:hover {
    border-color: var(--accent);
  }
  b {
    font-size: var(--size-table);
    font-weight: 600;
    color: var(--text-1);
    white-space: nowrap;
  }
  span {
    max-height: 30px;
    overflow: hidden;
  }
  .degraded {
    border-color: var(--degraded);
    color: var(--degraded-text);
  }
  .lost {
    border-color: var(--lost);
    color: var(--lost-text);
  }
</style>
