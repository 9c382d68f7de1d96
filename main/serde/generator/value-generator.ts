// Generates values that conform to a schema and suit its field names. The same random sequence produces the same
// values. Pure.

import { parseJson, type Json } from '../json/json-tree.ts';
import { avroDocument } from '../schemas/avro/avro-document.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import { jsonChecker } from '../schemas/json/json-checker.ts';
import { protoTypes, type WritingSchema } from '../schemas/message-writer.ts';
import { ValueProblem } from '../schemas/value-problem.ts';
import { avroValue } from './avro-values.ts';
import { FieldValues, type Random } from './field-values.ts';
import { JsonValues } from './json-values.ts';
import { protoValue } from './proto-values.ts';

export type GenerateValue = (random: Random) => Json;

/** Candidates for a JSON Schema can violate combinations of keywords, so generation is retried. */
const attemptsMax = 20;

/**
 * `message` is the Protobuf message type, or null for the first one. `name` serves as the field name of a top-level
 * primitive. Throws InvalidSchema, as does the returned function if it finds no valid value.
 */
export function valueGenerator(schema: WritingSchema, message: string | null, name = ''): GenerateValue {
  const { kind, text } = schema;
  switch (kind) {
    case 'AVRO': {
      const type = avroDocument(text);
      return (random) => avroValue(type, new FieldValues(random), name);
    }
    case 'PROTOBUF': {
      const type = protoTypes(schema).find(message);
      return (random) => protoValue(type, new FieldValues(random));
    }
    case 'JSON': {
      const values = new JsonValues(parseJson(text));
      const check = jsonChecker(text);
      return (random) => checked(() => values.value(new FieldValues(random), name), check);
    }
  }
}

function checked(make: () => Json, check: (value: Json) => void): Json {
  let problem: ValueProblem | null = null;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const value = make();
    try {
      check(value);
      return value;
    } catch (error) {
      if (!(error instanceof ValueProblem)) throw error;
      problem = error;
    }
  }
  throw new InvalidSchema(
    `no valid value could be generated (${problem?.message}). Add "examples" to that part of the schema`,
  );
}
