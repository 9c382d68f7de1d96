// Unsaved user input. It survives a cluster switch and lasts until the page is closed.

import type { DrillDraft } from './drill-drafts.svelte.ts';

export class UnsavedInput {
  /** Edited drill files, keyed by drill name or by the name of the opened file. */
  drills = $state.raw<ReadonlyMap<string, DrillDraft>>(new Map());
  /** The user's own keys for the key-skew lab. The list is too long to store in the URL. */
  keyList = $state('');
}
