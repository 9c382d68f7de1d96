// Opens the menu of the nearest enclosing element on a right click.

/** Returns true if a menu was opened. Selected text, links, inputs and text areas keep the browser's context menu. */
export function openNearestMenu(target: EventTarget | null): boolean {
  if (!(target instanceof Element) || target.closest('input, textarea, a[href], [contenteditable="true"]'))
    return false;
  if (getSelection()?.isCollapsed === false) return false;
  for (
    let ancestor: Element | null = target;
    ancestor !== null && !ancestor.matches('main, body');
    ancestor = ancestor.parentElement
  ) {
    const triggers = ancestor.matches('[aria-haspopup="menu"]')
      ? [ancestor]
      : ancestor.querySelectorAll('[aria-haspopup="menu"]');
    // Stop at an ancestor with several menu buttons, because it is unclear which one applies to the clicked element.
    if (triggers.length > 1) return false;
    const [trigger] = triggers;
    if (trigger instanceof HTMLElement) {
      trigger.focus();
      trigger.click();
      return true;
    }
  }
  return false;
}
