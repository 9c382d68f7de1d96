// Moves keyboard focus into a screen's list.

import { tick } from 'svelte';

/**
 * Focuses the first visible list after the element `from`, or the first list on the screen if `from` is null. Returns
 * false if there is no such list. If the list has no active row, a simulated key press activates one.
 */
export function focusNextList(from: Element | null): boolean {
  const lists = [...document.querySelectorAll<HTMLElement>('main [role="grid"], main [role="listbox"]')];
  const follows = (list: Element): boolean =>
    from === null || (from.compareDocumentPosition(list) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  const list = lists.find((each) => follows(each) && each.offsetParent !== null);
  if (list === undefined) return false;
  list.focus();
  void tick().then(() => {
    if (!list.hasAttribute('aria-activedescendant'))
      list.dispatchEvent(new KeyboardEvent('keydown', { key: from === null ? 'ArrowDown' : 'Home', bubbles: true }));
  });
  return true;
}
