// Moves the keyboard focus to the screen's content, so that the next Tab does not start in the sidebar.

export function focusContent(): void {
  const main = document.querySelector('main');
  if (main === null || main === document.activeElement) return;
  // The element is focusable only for now. Otherwise a click on its background would move the starting point of the Tab
  // key to the top of the screen.
  const listening = new AbortController();
  const release = (): void => {
    listening.abort();
    main.removeAttribute('tabindex');
  };
  for (const type of ['blur', 'pointerdown']) main.addEventListener(type, release, { signal: listening.signal });
  main.tabIndex = -1;
  main.focus({ preventScroll: true });
  main.parentElement?.scrollTo(0, 0);
}

/**
 * Focuses the content unless the new screen, a dialog or a menu has taken the focus. It waits for the next frame, because
 * focusing forces a layout. Returns a function that cancels it.
 */
export function focusContentAfterNavigation(): () => void {
  const frame = requestAnimationFrame(() => {
    const isInContent = document.activeElement?.closest('main');
    if (!isInContent && document.querySelector('[role="dialog"], [role="menu"]') === null) focusContent();
  });
  return () => cancelAnimationFrame(frame);
}
