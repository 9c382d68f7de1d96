// Unsaved user input that belongs to no single cluster. It survives a cluster switch. It is also stored for the next
// start of the app, within size limits, unless it appears to contain a secret.

import * as v from 'valibot';
import { rememberForm } from './form-memory.svelte.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

export class UnsavedInput {
  /** The user's own keys for the key-skew lab. The list is too long to store in the URL. */
  keyList = $state('');

  /** Restores the saved input, and saves every later change. Call it while a component initializes. */
  remember(store: PreferenceStore): void {
    rememberForm(store, 'keyList', {
      schema: v.object({ keyList: v.string() }),
      read: () => ({ keyList: this.keyList }),
      write: ({ keyList }) => (this.keyList = keyList),
    });
  }
}
