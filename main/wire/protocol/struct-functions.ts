// Generates source code for a reader and a writer per struct and version. A single generic function would access fields
// by varying names, which V8 cannot optimize. The generated code contains only field and method names from the schemas,
// and never data from the network.

import { addFieldPathToError } from './protocol-error.ts';
import type { WireReader } from './wire-reader.ts';
import type { WireWriter } from './wire-writer.ts';

export type StructValues = Record<string, unknown>;
type Read<T = unknown> = (reader: WireReader) => T;
type Write<T = unknown> = (writer: WireWriter, value: T) => void;

/** The codec for one value: either method names of WireReader and WireWriter, or custom functions. */
export type ValueCodec = {
  /** The minimum encoded size. */
  readonly bytesMin: number;
  readonly read: Read | keyof WireReader;
  readonly write: Write | keyof WireWriter;
};

export type FunctionCodec = { readonly bytesMin: number; readonly read: Read; readonly write: Write };

export type StructField = {
  readonly name: string;
  readonly default: unknown;
  /** Null if the field is not encoded inline, because this version lacks it or stores it as a tagged field. */
  readonly codec: ValueCodec | null;
};

export type Struct = {
  /** The fields in schema order, which is also their order on the wire. */
  readonly fields: readonly StructField[];
  /** Reads the tagged fields, and is called only if there are any. Null in versions without tagged fields. */
  readonly readTagged: ((reader: WireReader, values: StructValues, count: number) => void) | null;
  /** Rejects fields that the version lacks and writes the tagged fields. Called only if a non-inline field is set. */
  readonly writeRest: Write<StructValues>;
};

export function compileStructReader({ fields, readTagged }: Struct): Read<StructValues> {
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
      throw withFieldPath(error, name);
    }
    ${tagged}
    return values;
  }`);
}

export function compileStructWriter({ fields, readTagged, writeRest }: Struct): Write<StructValues> {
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
      throw withFieldPath(error, name);
    }
    if (${hasRest}) ${source.constant(writeRest)}(writer, values);
    ${readTagged === null ? '' : 'else writer.unsignedVarint(0);'}
  }`);
}

/**
 * Converts method names to functions, for values that are not inline struct fields, such as array elements and tags.
 */
export function toFunctionCodec(codec: ValueCodec): FunctionCodec {
  const { bytesMin, read, write } = codec;
  if (typeof read !== 'string' && typeof write !== 'string') return { bytesMin, read, write };
  const source = new Source();
  const text = `{ bytesMin: ${bytesMin}, read: (reader) => ${source.read(codec)}, write: (writer, value) => ${source.write(codec, 'value')} }`;
  return source.compile(text);
}

/** Builds one generated function and collects the constants that its source refers to. */
class Source {
  readonly #constants: unknown[] = [];

  /** Registers a constant and returns its name in the generated source. */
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
    const make = new Function('withFieldPath', ...names, `return ${text};`) as (...constants: unknown[]) => F;
    return make(addFieldPathToError, ...this.#constants);
  }
}
