// Detects key presses in a form field or an editor, where they must not trigger the shortcuts that have no modifier
// key.

export function isTyping(event: Event): boolean {
  // Editors are in a shadow root, where `event.target` would be the host element.
  const [target] = event.composedPath();
  return target instanceof HTMLElement && (target.matches('input, textarea, select') || target.isContentEditable);
}
