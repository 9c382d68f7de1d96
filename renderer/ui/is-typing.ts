// Whether a key press goes to a form control or an editor, and therefore must not trigger a shortcut.

export function isTyping(event: Event): boolean {
  // Editors are in a shadow root, where `event.target` would be the host element.
  const [target] = event.composedPath();
  return target instanceof HTMLElement && (target.matches('input, textarea, select') || target.isContentEditable);
}
