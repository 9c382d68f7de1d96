// Reads and changes the items of a menu, including those of its submenus.

import type { MenuItem } from './Menu.svelte';

export const flattenMenu = (items: readonly MenuItem[]): readonly MenuItem[] =>
  items.flatMap((item) => (item.kind === 'submenu' ? flattenMenu(item.items) : item));

/** Disables every action, and shows the reason beside it. */
export function blockMenu(items: readonly MenuItem[], reason: string): readonly MenuItem[] {
  return items.map((item) => {
    if (item.kind === 'submenu') return { ...item, items: blockMenu(item.items, reason) };
    return item.kind === 'action' ? { ...item, blocked: reason } : item;
  });
}
