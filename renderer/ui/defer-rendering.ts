// Defers rendering of content that is not initially visible, such as a list's overscan rows. Use it in an `$effect`.

/**
 * The delay before deferred content renders. It is long enough for the first frames to paint, and too short to notice
 * when scrolling.
 */
const delayMs = 150;

export function deferRendering(run: () => void): () => void {
  const timer = setTimeout(run, delayMs);
  return () => clearTimeout(timer);
}
