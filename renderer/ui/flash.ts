// Briefly highlights an element when an important value changes. With reduced motion, the highlight is not animated.

import type { Attachment } from 'svelte/attachments';

const flashMs = 600;
const reducedMotionMarkMs = 2_000;

/** Returns an attachment that flashes whenever `read()` changes, but not on the first render. */
export function flashOnChange(read: () => string, colour: string): Attachment<HTMLElement> {
  let known: string | null = null;
  return (element) => {
    const value = read();
    if (known === value) return;
    const first = known === null;
    known = value;
    if (first) return;
    const isReducedMotion =
      matchMedia('(prefers-reduced-motion: reduce)').matches ||
      document.documentElement.dataset['motion'] === 'reduced';
    const mark = `inset 0 0 0 1px ${colour}, inset 0 0 0 40px color-mix(in srgb, ${colour} 28%, transparent)`;
    element.animate(
      isReducedMotion
        ? [{ boxShadow: mark }, { boxShadow: mark }]
        : [{ boxShadow: mark }, { boxShadow: 'inset 0 0 0 1px transparent, inset 0 0 0 40px transparent' }],
      { duration: isReducedMotion ? reducedMotionMarkMs : flashMs, easing: 'ease-out' },
    );
  };
}
