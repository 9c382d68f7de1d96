// Reads the ids by which results are matched with inputs: from a record with a `match` expression, and from the output of a
// `check` command.

import { compileValueExpression, type FilterVariables } from '../../records/io/filter-expression.ts';
import { RecordDecoder } from '../../records/io/record-decoder.ts';
import { SearchableRecord } from '../../records/io/record-scope.ts';
import { SchemaCache, type SchemaRegistryProvider } from '../../records/io/schema-cache.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { compareDecimalStrings } from '../../serde/json/exact-number.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { listFields, toFieldText, type Fields } from './record-fields.ts';

export type ReadIds = (partition: number, record: StoredRecord) => readonly string[];

export const listPrintedIds = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => line.split(/[\s,]+/).filter((word) => word !== ''));

/** A program may store the id 42 as a decimal or a float, and return `42.00` or `4.2E1`. */
export function toPlainId(text: string): string {
  const plain = String(Number(text));
  return compareDecimalStrings(text, plain) === 0 ? plain : text;
}

export class RecordIds {
  readonly #idOf: (scope: FilterVariables) => unknown;
  readonly #schemas: SchemaCache;

  /** Throws FilterError if `match` is not a valid expression. */
  constructor(match: string, registry: SchemaRegistryProvider, clock: Clock) {
    this.#idOf = compileValueExpression(match);
    this.#schemas = new SchemaCache(registry, clock);
  }

  /** Looks up the schemas of these records. Throws if a lookup fails, so that no record is skipped undecoded. */
  async prepare(topic: string, records: readonly StoredRecord[]): Promise<ReadIds> {
    const decoder = await this.#createDecoder(topic, records);
    return (partition, record) => this.#idsIn(new SearchableRecord(partition, record, decoder));
  }

  /** Returns the fields of each record, among which an id can be chosen. Throws if a lookup of a schema fails. */
  async listFields(topic: string, records: readonly StoredRecord[]): Promise<Fields[]> {
    const decoder = await this.#createDecoder(topic, records);
    return records.map((record) => listFields(new SearchableRecord(0, record, decoder)));
  }

  async #createDecoder(topic: string, records: readonly StoredRecord[]): Promise<RecordDecoder> {
    const table = this.#schemas.tableFor(topic);
    const decoder = new RecordDecoder(topic, undefined, table);
    for (let missing = decoder.missingSchemas(records); missing !== null; missing = decoder.missingSchemas(records)) {
      await this.#schemas.resolve(topic, table, missing);
    }
    for (const lookup of [...table.key.known.values(), ...table.value.known.values()]) {
      if (lookup.status === 'failed') throw new Error(lookup.reason);
    }
    return decoder;
  }

  /** A result that covers several records, such as a batch, has a list of ids. */
  #idsIn(scope: FilterVariables): readonly string[] {
    try {
      return [this.#idOf(scope)].flat().flatMap((id) => toFieldText(id) ?? []);
    } catch {
      // The user's expression for extracting the id (`match`) failed, so treat the record as having no id.
      return [];
    }
  }
}
