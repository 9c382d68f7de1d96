// Defers rendering that is not initially visible, such as overscan rows or the options of a closed list. Use it in an
// `$effect`.

/**
 * The delay before deferred content renders. It lets the first frames paint, and is short enough for a user who scrolls
 * immediately.
 */
const laterMs = 150;

export function deferRendering(run: () => void): () => void {
  const timer = setTimeout(run, laterMs);
  return () => clearTimeout(timer);
}
