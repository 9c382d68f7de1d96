// Converts Avro bytes to JSON that a user can edit and produce again. Union values are printed without their branch
// names, unless encoding that JSON would select a different branch. This can happen when two branches look the same in
// JSON, such as a string and an enum. The module does no I/O.

import { parseJson } from '../../json/json-tree.ts';
import { SchemaDecodeError } from '../byte-reader.ts';
import { printDecodedValue } from '../value-json.ts';
import { SchemaValueError } from '../value-problem.ts';
import { createAvroReader } from './avro-reader.ts';
import type { AvroType } from './avro-types.ts';
import { createAvroWriter } from './avro-writer.ts';

/**
 * Returns a function that decodes Avro bytes to JSON, or to null if the bytes do not match the schema. Encoding that
 * JSON gives the same Avro value again.
 */
export function createAvroToEditableJsonConverter(type: AvroType): (bytes: Uint8Array) => string | null {
  const [plain, readWithBranchNames, write] = [
    createAvroReader(type),
    createAvroReader(type, { namesBranches: true }),
    createAvroWriter(type),
  ];
  const isWrittenAs = (json: string, value: string): boolean => {
    try {
      return printDecodedValue(readWithBranchNames(write(parseJson(json)), 0)) === value;
    } catch (error) {
      if (error instanceof SchemaValueError) return false;
      throw error;
    }
  };
  return (bytes) => {
    try {
      const [withoutNames, withNames] = [
        printDecodedValue(plain(bytes, 0)),
        printDecodedValue(readWithBranchNames(bytes, 0)),
      ];
      return withoutNames === withNames || isWrittenAs(withoutNames, withNames) ? withoutNames : withNames;
    } catch (error) {
      if (error instanceof SchemaDecodeError) return null;
      throw error;
    }
  };
}
