// Keeps Select All from highlighting the whole app, including its sidebar and buttons.

/** Outside a text field, Ctrl A selects the block of code that has the focus or the caret, and otherwise nothing. */
export function restrictSelectAll(event: KeyboardEvent): void {
  const { target } = event;
  const isSelectAll =
    (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && event.key.toLowerCase() === 'a';
  if (!isSelectAll || event.defaultPrevented || !(target instanceof HTMLElement)) return;
  const textField = 'textarea, input:not([type="checkbox"], [type="radio"], [type="range"])';
  if (target.isContentEditable || target.matches(textField)) return;
  event.preventDefault();
  const selection = getSelection();
  const block = target.closest('pre') ?? selection?.anchorNode?.parentElement?.closest('pre');
  if (block) selection?.selectAllChildren(block);
}
