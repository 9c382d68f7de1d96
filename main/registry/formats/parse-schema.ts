// Parses an Avro, Protobuf or JSON schema. Pure.

import { JsonProblem } from '../../serde/json/json-tree.ts';
import { parseAvro } from './avro/avro-schema.ts';
import { parseJsonSchema } from './json-schema/json-schema.ts';
import { parseProtobuf } from './protobuf/protobuf-schema.ts';
import { InvalidSchema, type ParsedSchema, type ParseOptions, type SchemaType } from './parsed-schema.ts';

/** Throws InvalidSchema. */
export function parseSchema(type: SchemaType, text: string, options: ParseOptions): ParsedSchema {
  try {
    return parsers[type](text, options);
  } catch (error) {
    if (error instanceof JsonProblem)
      throw new InvalidSchema(`it is not valid JSON: ${error.message}`, { cause: error });
    throw error;
  }
}

const parsers: Readonly<Record<SchemaType, typeof parseAvro>> = {
  AVRO: parseAvro,
  PROTOBUF: parseProtobuf,
  JSON: parseJsonSchema,
};
