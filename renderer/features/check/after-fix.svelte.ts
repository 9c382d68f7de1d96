// Lets a screen that offers a fix judge its topics again once a job has changed them.

import { untrack } from 'svelte';

/** Calls `onEnd` whenever `isApplying` stops being true. Call it while a component is initialized. */
export function afterFix(isApplying: () => boolean, onEnd: () => void): void {
  let wasApplying = false;
  $effect(() => {
    if (wasApplying && !isApplying()) untrack(onEnd);
    wasApplying = isApplying();
  });
}
