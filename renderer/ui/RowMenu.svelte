<!--
  The context menu of a table's rows. It lists the row's own actions, followed by items that copy the cell or the row.
-->
<script lang="ts">
  import { errorMessage } from '../../main/core/error-message.ts';
  import { getFallbackErrorReporter } from './late-refusal.ts';
  import Menu, { type MenuItem } from './Menu.svelte';

  const report = getFallbackErrorReporter();
  let open = $state(false);
  let anchor = $state<HTMLElement | null>(null);
  let menuState = $state.raw<{
    readonly x: number;
    readonly y: number;
    readonly heading: string;
    readonly items: readonly MenuItem[];
    readonly grid: HTMLElement | null;
  } | null>(null);

  /**
   * Opens the row's context menu. The browser's own menu is left in place in these cases:
   * - The user right-clicks with text selected or with Shift held.
   * - The row is inside a dialog, which traps focus.
   */
  export function show(event: MouseEvent, row: Element, rowItems: readonly MenuItem[]): void {
    event.stopPropagation();
    const isPointer = event.target instanceof Node && row.contains(event.target);
    if (row.closest('[role="dialog"]') || (isPointer && (event.shiftKey || getSelection()?.isCollapsed === false)))
      return;
    event.preventDefault();
    const cells = [...row.children];
    const texts = cells.map(cellText);
    const clicked = texts[cells.findIndex((cell) => event.target instanceof Node && cell.contains(event.target))];
    const items: readonly MenuItem[] = [
      ...rowItems,
      ...(rowItems.length > 0 ? [{ kind: 'separator' } as const] : []),
      ...(clicked ? [copyItem('Copy cell as shown', clicked)] : []),
      copyItem('Copy row as shown', texts.join('\t')),
    ];
    const { left, bottom } = row.getBoundingClientRect();
    const [x, y] = isPointer ? [event.clientX, event.clientY] : [left + 16, bottom];
    menuState = {
      x,
      y,
      heading: texts.find((text) => text !== '')?.slice(0, 60) ?? '',
      items,
      grid: row.closest<HTMLElement>('[role="grid"]'),
    };
    open = true;
  }

  function copyItem(label: string, text: string): MenuItem {
    const refused = (error: unknown): void =>
      report('The text was not copied', { code: 'REQUEST_FAILED', message: errorMessage(error), advice: null });
    return { kind: 'action', label, run: () => void navigator.clipboard.writeText(text).catch(refused) };
  }

  /** Returns the focus to the table, unless the chosen action has opened a dialog. */
  function restoreFocus(): void {
    if (document.querySelector('[role="dialog"]') === null) menuState?.grid?.focus({ preventScroll: true });
  }

  /** Returns a cell's text. CutText renders a long name twice, so its second copy is left out. */
  function cellText(cell: Element): string {
    const copy = document.importNode(cell, true);
    for (const duplicate of copy.querySelectorAll('.cut[aria-hidden]')) duplicate.remove();
    return copy.textContent.trim();
  }
</script>

{#if menuState}
  {#key menuState}<span bind:this={anchor} style:left="{menuState.x}px" style:top="{menuState.y}px"></span>{/key}
  <Menu items={menuState.items} heading={menuState.heading} {anchor} align="start" bind:open onclosed={restoreFocus} />
{/if}

<style>
  span {
    position: fixed;
  }
</style>
