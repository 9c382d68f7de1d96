// Reports an element's content size through a ResizeObserver, starting with the first layout. Unlike
// `bind:clientWidth`, it never forces a layout of a page that is still being built.

import type { Attachment } from 'svelte/attachments';

export function observeSize(onResize: (size: DOMRectReadOnly) => void): Attachment {
  return (element) => {
    const observer = new ResizeObserver(([entry]) => entry && onResize(entry.contentRect));
    observer.observe(element);
    return () => observer.disconnect();
  };
}
