// Unsaved user input that belongs to no single cluster. It survives a cluster switch. It is also stored for the next
// start of the app, within size limits, unless it appears to contain a secret.

import * as v from 'valibot';
import type { DrillDraft } from './drill-drafts.svelte.ts';
import { mayContainSecret } from './form-input.ts';
import { rememberForm } from './form-memory.svelte.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

const storedDrillsMax = 20;

export class UnsavedInput {
  /** Drills that the user edited or opened from a file, keyed by drill name or file name. */
  drills = $state.raw<ReadonlyMap<string, DrillDraft>>(new Map());
  /** The user's own keys for the key-skew lab. The list is too long to store in the URL. */
  keyList = $state('');

  /** Restores the saved input, and saves every later change. Call it while a component initializes. */
  remember(store: PreferenceStore): void {
    rememberForm(store, 'drafts', {
      schema: v.object({ keyList: v.string(), drills: v.array(v.object({ name: v.string(), source: v.string() })) }),
      read: () => ({
        keyList: this.keyList,
        drills: [...this.drills]
          .map(([name, { source }]) => ({ name, source }))
          .filter(({ source }) => !mayContainSecret(source))
          .slice(-storedDrillsMax),
      }),
      write: ({ keyList, drills }) => {
        this.keyList = keyList;
        this.drills = new Map(drills.map(({ name, source }) => [name, { source, summary: null, problems: [] }]));
      },
    });
  }
}
