// Schemas that the user pasted or loaded for decoding and encoding messages. They belong to no cluster, so they are
// stored with the app's preferences, one entry each.

import * as v from 'valibot';
import type { SavedSchema } from '../../main/serde/decoders/schema-decoders.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

const entryPrefix = 'schema:';
const savedSchema = v.looseObject({
  name: v.string(),
  kind: v.picklist(['avro', 'protobuf', 'json']),
  text: v.string(),
  message: v.nullable(v.string()),
});

export const preferenceNameForSchema = (name: string): string => entryPrefix + name;

export class SavedSchemas {
  /** Sorted by name. */
  readonly list: readonly SavedSchema[];
  readonly #store: PreferenceStore;

  constructor(store: PreferenceStore) {
    this.#store = store;
    // Svelte compares strings by value but arrays by identity. With an array here, adding any unrelated preference
    // would rebuild the schema list and every decoder.
    const names = $derived(JSON.stringify(store.namesStartingWith(entryPrefix).sort()));
    this.list = $derived(
      (JSON.parse(names) as string[]).flatMap((name) => store.get<SavedSchema | null>(name, savedSchema, null) ?? []),
    );
  }

  /** Saves a schema, replacing any schema with the same name. */
  save(schema: SavedSchema): void {
    this.#store.set(preferenceNameForSchema(schema.name), schema);
  }

  remove(name: string): void {
    this.#store.set(preferenceNameForSchema(name), null);
  }
}
