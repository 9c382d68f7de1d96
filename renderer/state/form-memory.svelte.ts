// Keeps a form's unfinished input in the preferences, so that it survives closing the form and restarting the app.

import { untrack } from 'svelte';
import * as v from 'valibot';
import { type FormValues, selectFormValuesToStore, restoreFormValues } from './form-input.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

type Options<Values extends FormValues> = {
  readonly schema: v.GenericSchema<unknown, Values>;
  /** Returns the fields to remember. Never include a field that is meant for a secret. */
  readonly read: () => NoInfer<Values>;
  readonly write: (values: NoInfer<Values>) => void;
};

export type FormDraftHandle = {
  /** Resets the form and forgets its input. Call it when the form is cancelled or its input has been used. */
  discard(): void;
};

/**
 * Remembers a form's input and restores it. Call it during component initialization. The form's values at that time
 * become its defaults.
 */
export function rememberForm<Values extends FormValues>(
  store: PreferenceStore,
  name: string,
  { schema, read, write }: Options<Values>,
): FormDraftHandle {
  const entry = `form:${name}`;
  const defaults = untrack(read);
  let isRestored = false;
  const restore = (): void => {
    if (isRestored || !store.isLoaded) return;
    isRestored = true;
    const stored = store.get<FormValues | null>(entry, v.record(v.string(), v.unknown()), null);
    // Do not overwrite input that the user typed before the preferences were loaded.
    const isUntouched = JSON.stringify(read()) === JSON.stringify(defaults);
    if (stored !== null && isUntouched) write(restoreFormValues(schema, defaults, stored));
  };
  untrack(restore);
  $effect(() => {
    if (!store.isLoaded) return;
    untrack(restore);
    store.set(entry, selectFormValuesToStore(defaults, read()));
  });
  return {
    discard() {
      write(defaults);
      // Remove the stored input directly, because the effect that saves it does not run again if the form is being
      // closed.
      store.set(entry, null);
    },
  };
}
