// Extracts schemas from pasted text. The text can hold several schemas that refer to each other. Each is either a bare
// schema or a schema registry response. The module does no I/O.

import { findJsonValueEnd } from '../json/json-extent.ts';
import { InvalidSchema } from './invalid-schema.ts';

export type SchemaText = {
  readonly text: string;
  /** The names of the referenced schemas, if the text was a registry response. */
  readonly references: readonly string[];
};

const registryTypes: Readonly<Record<string, string>> = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' };

/**
 * Extracts the schemas from pasted text. JSON text is split into its top-level values. Other text, such as .proto
 * source, is not split. Each part is a bare schema or a schema registry response. Throws InvalidSchema if a registry
 * response's schema type differs from `language`.
 */
export function extractSchemas(text: string, language: 'Avro' | 'Protobuf' | 'JSON Schema'): readonly SchemaText[] {
  const documents = /^\s*["{[]/.test(text) ? documentsOf(text, language === 'Protobuf') : [text];
  return documents.map((document) => {
    const { schema, references, language: declaredLanguage } = unwrapSchema(document);
    if (declaredLanguage !== null && declaredLanguage !== language)
      throw new InvalidSchema(`this schema is written in ${declaredLanguage}: choose that language`);
    return { text: schema, references };
  });
}

/**
 * Splits `text` into documents. If `allowsProtoText` is set, text that is not JSON is treated as .proto source. A
 * .proto document extends to the next line that starts a JSON object.
 */
function documentsOf(text: string, allowsProtoText: boolean): readonly string[] {
  const documents: string[] = [];
  for (let at = 0; ;) {
    while (/[\s,;]/.test(text[at] ?? '')) at += 1;
    if (at >= text.length) return documents;
    const isProtoText = allowsProtoText && !/["{[]/.test(text.charAt(at));
    const extent = isProtoText ? { end: endOfProtoText(text, at) } : findJsonValueEnd(text, at, true);
    // If a bracket or quote is not closed correctly, return all of the remaining text as one schema. The schema parser
    // then reports the error.
    const end = typeof extent === 'object' ? extent.end : text.length;
    documents.push(text.slice(at, end));
    at = end;
  }
}

function endOfProtoText(text: string, from: number): number {
  const jsonObjectStart = /^[ \t]*\{\s*"/gm;
  jsonObjectStart.lastIndex = from;
  return jsonObjectStart.exec(text)?.index ?? text.length;
}

type UnwrappedSchema = {
  readonly schema: string;
  readonly references: readonly string[];
  readonly language: string | null;
};

function unwrapSchema(document: string): UnwrappedSchema {
  const plain: UnwrappedSchema = { schema: document, references: [], language: null };
  let value: unknown;
  try {
    value = JSON.parse(document);
  } catch {
    return plain;
  }
  // A JSON string is either a whole schema in quotes, as `jq .schema` prints it, or an Avro type name such as "long".
  // Remove the quotes only from a whole schema.
  if (typeof value === 'string') return /[{[\s]/.test(value) ? { ...plain, schema: value } : plain;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return plain;
  const { schema, schemaType, references } = value as Readonly<Record<string, unknown>>;
  if (typeof schema !== 'string' || 'type' in value || 'properties' in value) return plain;
  const names = Array.isArray(references) ? references.map((each) => String((each as { name?: unknown }).name)) : [];
  return { schema, references: names, language: registryTypes[String(schemaType ?? 'AVRO')] ?? null };
}

/**
 * Runs `compile`. If it throws InvalidSchema and a referenced schema seems to be missing, the reference names are added
 * to the error. The user must paste referenced schemas too, because a schema registry response only names them.
 *
 * `schemaCount` is the number of pasted schemas or .proto files. A referenced schema is assumed to be missing if that
 * number is too small to cover the main schema and all references. Matching by name would not work, because a
 * reference's name can be a file path.
 */
export function withReferenceNamesInErrors<Result>(
  texts: readonly SchemaText[],
  schemaCount: number,
  compile: () => Result,
): Result {
  try {
    return compile();
  } catch (error) {
    const names = [...new Set(texts.flatMap(({ references }) => references))];
    if (!(error instanceof InvalidSchema) || names.length === 0 || schemaCount > names.length) throw error;
    const advice = schemaCount > 1 ? 'paste any that are missing' : 'paste that as well';
    throw new InvalidSchema(`${error.message}; the schema refers to ${names.join(', ')}: ${advice}`);
  }
}
