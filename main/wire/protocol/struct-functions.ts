// Makes the functions that read and write one struct in one version, from source text. One function for all structs would look up
// each field by a name that differs from call to call, which V8 can't optimise. The text holds nothing but names of the schemas
// and of methods: nothing that came over the wire.

import { locate } from './protocol-error.ts';
import type { WireReader } from './wire-reader.ts';
import type { WireWriter } from './wire-writer.ts';

export type Values = Record<string, unknown>;
type Read<T = unknown> = (reader: WireReader) => T;
type Write<T = unknown> = (writer: WireWriter, value: T) => void;

/** Of one value: the names of the reader's and the writer's method, or functions of its own. */
export type ValueCodec = {
  /** Fewest bytes that it takes. */
  readonly bytesMin: number;
  readonly read: Read | keyof WireReader;
  readonly write: Write | keyof WireWriter;
};

export type FunctionCodec = { readonly bytesMin: number; readonly read: Read; readonly write: Write };

export type StructField = {
  readonly name: string;
  readonly default: unknown;
  /** Null: it has no place of its own, since this version lacks it or has it in a tag. */
  readonly codec: ValueCodec | null;
};

export type Struct = {
  /** In the order of the schema, which is that of the bytes. */
  readonly fields: readonly StructField[];
  /** Null in versions without tagged fields. Called when there is at least one. */
  readonly readTagged: ((reader: WireReader, values: Values, count: number) => void) | null;
  /** Refuses what the version can't carry, and writes the tagged fields. Called when a field without a place is given. */
  readonly writeRest: Write<Values>;
};

export function structReader({ fields, readTagged }: Struct): Read<Values> {
  const source = new Source();
  const properties = fields.map(({ name, default: absent, codec }) => {
    const key = JSON.stringify(name);
    return `${key}: ${codec === null ? source.constant(absent) : `(name = ${key}, ${source.read(codec)})`}`;
  });
  const tagged =
    readTagged === null
      ? ''
      : `const count = reader.unsignedVarint();
         if (count !== 0) ${source.constant(readTagged)}(reader, values, count);`;
  return source.compile(`function readStruct(reader) {
    let name, values;
    try {
      values = { ${properties.join(', ')} };
    } catch (error) {
      throw locate(error, name);
    }
    ${tagged}
    return values;
  }`);
}

export function structWriter({ fields, readTagged, writeRest }: Struct): Write<Values> {
  const source = new Source();
  const steps = fields.map(({ name, default: absent, codec }) => {
    if (codec === null) return '';
    const key = JSON.stringify(name);
    const write = source.write(codec, `value === undefined ? ${source.constant(absent)} : value`);
    return `name = ${key}; value = values[${key}]; ${write};`;
  });
  const hasRest = [...fields.filter(({ codec }) => codec === null).map(({ name }) => name), 'unknownTaggedFields']
    .map((name) => `values[${JSON.stringify(name)}] !== undefined`)
    .join(' || ');
  return source.compile(`function writeStruct(writer, values) {
    let name, value;
    try {
      ${steps.join('\n')}
    } catch (error) {
      throw locate(error, name);
    }
    if (${hasRest}) ${source.constant(writeRest)}(writer, values);
    ${readTagged === null ? '' : 'else writer.unsignedVarint(0);'}
  }`);
}

/** For a value that is not a struct's field: an element of an array, the content of a tag. */
export function asFunctions(codec: ValueCodec): FunctionCodec {
  const { bytesMin, read, write } = codec;
  if (typeof read !== 'string' && typeof write !== 'string') return { bytesMin, read, write };
  const source = new Source();
  const text = `{ bytesMin: ${bytesMin}, read: (reader) => ${source.read(codec)}, write: (writer, value) => ${source.write(codec, 'value')} }`;
  return source.compile(text);
}

/** What the text of one function refers to. */
class Source {
  readonly #constants: unknown[] = [];

  /** Its name in the text. */
  constant(value: unknown): string {
    return `constant${this.#constants.push(value) - 1}`;
  }

  read({ read }: ValueCodec): string {
    return typeof read === 'string' ? `reader.${read}()` : `${this.constant(read)}(reader)`;
  }

  write({ write }: ValueCodec, value: string): string {
    return typeof write === 'string' ? `writer.${write}(${value})` : `${this.constant(write)}(writer, ${value})`;
  }

  compile<F>(text: string): F {
    const names = this.#constants.map((_, index) => `constant${index}`);
    const make = new Function('locate', ...names, `return ${text};`) as (...constants: unknown[]) => F;
    return make(locate, ...this.#constants);
  }
}
