// Unsaved user input. It survives a cluster switch and lasts until the page is closed.

import type { Draft } from './drill-drafts.svelte.ts';

export class KeptInput {
  /** Edited drill files, keyed by drill name or by the name of the opened file. */
  drills = $state.raw<ReadonlyMap<string, Draft>>(new Map());
  /** The user's own keys for the key-skew lab. The list is too long to store in the URL. */
  keyList = $state('');
}
