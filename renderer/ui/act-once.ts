// Keeps buttons and forms from acting twice on a double click, or on a second press while the first is in progress.

type Handler<Input> = ((event: Input) => unknown) | null | undefined;

/**
 * Returns a listener for `click` or `submit`. It ignores the later clicks of a double click, and all events until the
 * promise that the handler returned has settled. The handler is looked up for each event, because it can be a prop.
 */
export function actOnce<Input extends Event>(findHandler: () => Handler<Input>): (event: Input) => void {
  let isPending = false;
  return (event) => {
    // Preventing the default also keeps a submit button from submitting its form.
    if (isPending || (event instanceof MouseEvent && event.detail > 1)) return event.preventDefault();
    const result = findHandler()?.(event);
    if (!(result instanceof Promise)) return;
    isPending = true;
    void result.finally(() => (isPending = false));
  };
}
