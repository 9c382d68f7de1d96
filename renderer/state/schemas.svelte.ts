// Schemas that the user pasted or loaded for decoding and encoding messages. They belong to no cluster, so they are
// stored in the browser.

import type { SavedSchema } from '../../main/serde/decoders/schema-decoders.ts';

const storageKey = 'highwater.schemas';
const schemasMax = 100;

export class Schemas {
  list = $state.raw<readonly SavedSchema[]>(read());

  /** Saves a schema, replacing any schema with the same name. */
  save(schema: SavedSchema): void {
    this.#keep([...this.list.filter((one) => one.name !== schema.name), schema].slice(-schemasMax));
  }

  remove(name: string): void {
    this.#keep(this.list.filter((one) => one.name !== name));
  }

  #keep(list: readonly SavedSchema[]): void {
    this.list = list.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    try {
      localStorage.setItem(storageKey, JSON.stringify(this.list));
    } catch {
      // Storage is blocked or full. The schemas remain available until the page is closed.
    }
  }
}

function read(): readonly SavedSchema[] {
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(storageKey) ?? '[]');
    return Array.isArray(saved) ? saved.filter(isSchema) : [];
  } catch {
    // Storage may be blocked or contain invalid data.
    return [];
  }
}

function isSchema(value: unknown): value is SavedSchema {
  if (typeof value !== 'object' || value === null) return false;
  const { name, kind, text, message } = value as Record<string, unknown>;
  return (
    typeof name === 'string' &&
    (kind === 'avro' || kind === 'protobuf' || kind === 'json') &&
    typeof text === 'string' &&
    (message === null || typeof message === 'string')
  );
}
