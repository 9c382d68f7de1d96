// Imports the preferences and schemas that earlier versions stored in localStorage. The old keys are left in place for
// those versions. A flag in localStorage prevents a second import, which would restore schemas that the user has
// deleted.

import * as v from 'valibot';
import type { PreferencesToImport } from './preference-store.svelte.ts';
import { preferenceNameForSchema } from './schemas.svelte.ts';

const markerKey = 'highwater.preferencesImported';
const json = v.pipe(v.string(), v.parseJson());
const preferencesSchema = v.fallback(v.pipe(json, v.record(v.string(), v.unknown())), {});
const schemasSchema = v.fallback(v.pipe(json, v.array(v.unknown())), []);
const namedSchema = v.looseObject({ name: v.string() });

/**
 * Reads the preferences and schemas that earlier versions left in localStorage. Returns null if there are none or they
 * have already been imported.
 */
export function readBrowserPreferences(page: {
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem'>;
}): PreferencesToImport | null {
  try {
    const { localStorage } = page;
    if (localStorage.getItem(markerKey) !== null) return null;
    const entries = new Map(Object.entries(v.parse(preferencesSchema, localStorage.getItem('highwater.preferences'))));
    for (const schema of v.parse(schemasSchema, localStorage.getItem('highwater.schemas'))) {
      if (v.is(namedSchema, schema)) entries.set(preferenceNameForSchema(schema.name), schema);
    }
    return entries.size === 0 ? null : { entries, onSaved: () => localStorage.setItem(markerKey, 'true') };
  } catch {
    // The browser blocks localStorage, so there is nothing to import.
    return null;
  }
}
