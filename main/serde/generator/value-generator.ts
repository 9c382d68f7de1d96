// The door to made-up data: values that are valid by a schema and look like what its fields are called. The same random numbers make the
// same values. Pure.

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

/** What keywords of a JSON Schema say together may need luck. */
const attemptsMax = 20;

/**
 * `message`: of Protobuf, null for the first one. `name`: what a value without fields is called. Throws InvalidSchema; so does what it returns
 * when it finds no value.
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
  throw new InvalidSchema(`no value was found that fits (${problem?.message}). Give the schema "examples" there`);
}
