// Converts Avro bytes to editable JSON. The Avro decoder normally omits union branch names, but two branches can look
// the same, such as a string and an enum, or two records with the same fields. Such values are wrapped in their branch
// name. Pure.

import { parseJson } from '../../json/json-tree.ts';
import { SchemaProblem } from '../byte-reader.ts';
import { printDecodedValue } from '../value-json.ts';
import { ValueProblem } from '../value-problem.ts';
import { createAvroReader } from './avro-reader.ts';
import type { AvroType } from './avro-types.ts';
import { createAvroWriter } from './avro-writer.ts';

/**
 * Returns a function that decodes Avro bytes to JSON which encodes back to the same value. That function returns null
 * if the bytes do not match the schema.
 */
export function createEditableJsonDecoder(type: AvroType): (bytes: Uint8Array) => string | null {
  const [plain, named, write] = [
    createAvroReader(type),
    createAvroReader(type, { namesBranches: true }),
    createAvroWriter(type),
  ];
  const isWrittenAs = (json: string, value: string): boolean => {
    try {
      return printDecodedValue(named(write(parseJson(json)), 0)) === value;
    } catch (error) {
      if (error instanceof ValueProblem) return false;
      throw error;
    }
  };
  return (bytes) => {
    try {
      const [alone, withNames] = [printDecodedValue(plain(bytes, 0)), printDecodedValue(named(bytes, 0))];
      return alone === withNames || isWrittenAs(alone, withNames) ? alone : withNames;
    } catch (error) {
      if (error instanceof SchemaProblem) return null;
      throw error;
    }
  };
}
