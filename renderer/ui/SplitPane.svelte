<!--
  Two panes with a divider that can be moved with the pointer or the arrow keys. `size` applies to the second pane.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { observeSize } from './observe-size.ts';

  type Props = {
    /** Whether the second pane is to the right of the first (`side`) or under it (`below`). */
    direction?: 'side' | 'below';
    size: number;
    least?: number;
    /** Minimum size of the first pane, in pixels. */
    leastFirst?: number;
    label: string;
    first: Snippet;
    /** If omitted, the first pane fills the whole area. */
    second?: Snippet | undefined;
  };
  let { direction = 'side', size = $bindable(), least = 200, leastFirst = 240, label, first, second }: Props = $props();

  let width = $state(innerWidth);
  let height = $state(innerHeight);
  const availableSize = $derived(direction === 'side' ? width : height);
  const clampedSize = $derived(Math.max(least, Math.min(size, Math.max(least, availableSize - leastFirst))));

  function startDrag(event: PointerEvent): void {
    event.preventDefault();
    const handle = event.currentTarget as HTMLElement;
    handle.setPointerCapture(event.pointerId);
    const from = clampedSize;
    const start = direction === 'side' ? event.clientX : event.clientY;
    const move = (to: PointerEvent): void => {
      size = from - ((direction === 'side' ? to.clientX : to.clientY) - start);
    };
    handle.addEventListener('pointermove', move);
    handle.addEventListener('lostpointercapture', () => handle.removeEventListener('pointermove', move), {
      once: true,
    });
  }

  function onkeydown(event: KeyboardEvent): void {
    const larger = direction === 'side' ? 'ArrowLeft' : 'ArrowUp';
    const smaller = direction === 'side' ? 'ArrowRight' : 'ArrowDown';
    if (event.key !== larger && event.key !== smaller) return;
    event.preventDefault();
    size = clampedSize + (event.key === larger ? 24 : -24);
  }
</script>

<div class="split {direction}" {@attach observeSize((view) => ([width, height] = [view.width, view.height]))}>
  <div class="first">{@render first()}</div>
  {#if second}
    <!-- ARIA makes a movable separator focusable, but Svelte's checker treats every separator as non-interactive. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
    <div
      class="handle"
      role="separator"
      aria-label={label}
      aria-orientation={direction === 'side' ? 'vertical' : 'horizontal'}
      aria-valuenow={Math.round(clampedSize)}
      aria-valuemin={least}
      aria-valuemax={Math.max(least, Math.round(availableSize - leastFirst))}
      tabindex="0"
      onpointerdown={startDrag}
      {onkeydown}
    ></div>
    <div
      class="second"
      style:width={direction === 'side' ? `${clampedSize}px` : undefined}
      style:height={direction === 'below' ? `${clampedSize}px` : undefined}
    >
      {@render second()}
    </div>
  {/if}
</div>

<style>
  .split {
    display: flex;
    flex: 1;
    min-height: 0;
    min-width: 0;
  }
  .below {
    flex-direction: column;
  }
  .first {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .second {
    display: flex;
    flex-direction: column;
    flex: none;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  .handle {
    position: relative;
    flex: none;
    background: var(--line-strong);
    touch-action: none;
  }
  .side > .handle {
    width: 1px;
    cursor: col-resize;
  }
  .below > .handle {
    height: 1px;
    cursor: row-resize;
  }
  .handle::after {
    content: '';
    position: absolute;
    inset: 0 -3px;
    z-index: 4;
  }
  .below > .handle::after {
    inset: -3px 0;
  }
  .handle:hover,
  .handle:focus-visible {
    background: var(--accent);
    outline: 1px solid var(--accent);
    outline-offset: 0;
  }
</style>
