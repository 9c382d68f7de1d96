// Parses, suggests and evaluates the paths of message fields that can be shown as table columns. Paths are written as
// in filter expressions, for example `value.items[0].sku` or `headers["trace-id"]`. The module does no I/O.

import type { DecodedKeyOrValue, RecordView } from '../../../../main/contract/endpoints/records.ts';
import { isJson } from '../../../../main/serde/json/exact-json.ts';
import {
  isArray,
  isObject,
  type Json,
  JsonParseError,
  parseJson,
  printJson,
} from '../../../../main/serde/json/json-tree.ts';
import { decodeHeaderValue } from '../record-parts.ts';

export type FieldPath = { readonly part: 'key' | 'value' | 'headers'; readonly steps: readonly string[] };

/**
 * The value of a field in one message. `unknown` means that the list cannot determine it, for example because the
 * message is truncated or could not be decoded.
 */
export type FieldValue = { readonly kind: 'text'; readonly text: string } | { readonly kind: 'absent' | 'unknown' };

const namePattern = /^[\p{L}_$][\p{L}\p{N}_$]*$/u;
const stepPattern = /\.([\p{L}_$][\p{L}\p{N}_$]*)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]/guy;
const sampledRecordsMax = 100;
const suggestionsMax = 200;
const suggestedDepthMax = 4;

/** Returns null if the text is not a path. */
export function parseFieldPath(text: string): FieldPath | null {
  const part = (['key', 'value', 'headers'] as const).find((name) => text.startsWith(name));
  if (part === undefined) return null;
  const matches = [...text.slice(part.length).matchAll(stepPattern)];
  if (matches.length === 0 || part + matches.map(([matchedText]) => matchedText).join('') !== text) return null;
  if (matches.some(({ 3: quoted }) => quoted !== undefined && !isJson(quoted))) return null;
  const steps = matches.map(([, name, index, quoted = '""']) => name ?? index ?? String(JSON.parse(quoted)));
  return part === 'headers' && steps.length > 1 ? null : { part, steps };
}

export function fieldValue(message: RecordView, { part, steps }: FieldPath): FieldValue {
  if (part === 'headers') {
    // A header can be repeated, and a filter matches any of its values.
    const headers = message.headers.filter(({ key }) => key === steps[0]);
    if (headers.length === 0) return { kind: 'absent' };
    return { kind: 'text', text: headers.map(({ value }) => decodeHeaderValue(value) ?? 'null').join(', ') };
  }
  const decoded = message.decoded[part];
  let node = treeOf(decoded);
  const isTruncated = node === undefined && decoded?.problem === null && !message.isWhole;
  if (isTruncated) node = leadingFieldsOf(decoded);
  if (node === undefined)
    return { kind: decoded && (decoded.problem !== null || !message.isWhole) ? 'unknown' : 'absent' };
  for (const step of steps) {
    node = isObject(node) ? node.get(step) : isArray(node) && /^\d+$/.test(step) ? node[Number(step)] : undefined;
  }
  if (node === undefined) return { kind: isTruncated || decoded?.textWithDefaults === null ? 'unknown' : 'absent' };
  return { kind: 'text', text: typeof node === 'string' ? node : printJson(node) };
}

/**
 * Returns a JSON value without the fields that have a column, and an empty text if no other field remains. Returns null
 * if the value has none of those fields, is incomplete, or needs its labels.
 */
export function omitFields(decoded: DecodedKeyOrValue, columns: readonly string[]): string | null {
  const paths = columns.flatMap((column) => parseFieldPath(column) ?? []).filter(({ part }) => part === 'value');
  const tree = paths.length === 0 || decoded.labeledText ? undefined : parseTree(decoded.text);
  if (tree === undefined) return null;
  const rest = paths.reduce<Json | undefined>((node, { steps }) => omitPath(node, steps), tree);
  if (rest === tree) return null;
  return rest === undefined ? '' : printJson(rest);
}

/** Returns undefined if nothing remains. An array keeps all its items, because the others would change their indexes. */
function omitPath(node: Json | undefined, [name, ...steps]: readonly string[]): Json | undefined {
  if (name === undefined) return undefined;
  if (!isObject(node) || !node.has(name)) return node;
  const child = omitPath(node.get(name), steps);
  if (child === node.get(name)) return node;
  const rest = new Map(node);
  if (child === undefined) rest.delete(name);
  else rest.set(name, child);
  return rest.size === 0 ? undefined : rest;
}

/** Returns the field paths found in the first messages of the list. Arrays are not expanded into their items. */
export function suggestFields(messages: readonly RecordView[]): readonly string[] {
  const paths = new Set<string>();
  const visit = (path: string, node: Json | undefined, depth: number): void => {
    if (paths.size >= suggestionsMax) return;
    if (isObject(node) && depth < suggestedDepthMax) {
      for (const [name, child] of node) visit(path + stepText(name), child, depth + 1);
    } else if (depth > 0) paths.add(path);
  };
  for (const { decoded, headers } of messages.slice(0, sampledRecordsMax)) {
    visit('key', treeOf(decoded.key), 0);
    visit('value', treeOf(decoded.value), 0);
    for (const { key } of headers) visit(`headers${stepText(key)}`, null, 1);
  }
  return [...paths];
}

const stepText = (name: string): string => (namePattern.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`);

/** The parsed JSON of each key and value, cached because several columns may read the same one. */
const trees = new WeakMap<DecodedKeyOrValue, Json | undefined>();

function treeOf(decoded: DecodedKeyOrValue | null): Json | undefined {
  if (decoded === null) return undefined;
  if (!trees.has(decoded)) trees.set(decoded, parseTree(decoded.textWithDefaults ?? decoded.text));
  return trees.get(decoded);
}

const leadingFields = new WeakMap<DecodedKeyOrValue, Json | undefined>();

/** Returns the top-level fields of a truncated JSON object that are complete, because a comma follows them. */
function leadingFieldsOf(decoded: DecodedKeyOrValue): Json | undefined {
  if (leadingFields.has(decoded)) return leadingFields.get(decoded);
  let depth = 0;
  let end = 0;
  for (const { 0: token, index } of decoded.text.matchAll(/"(?:[^"\\]|\\.)*"?|[{}[\],]/g)) {
    if (token === '{' || token === '[') depth++;
    else if (token === '}' || token === ']') depth--;
    else if (token === ',' && depth === 1) end = index;
  }
  const fields = parseTree(`${decoded.text.slice(0, end)}}`);
  leadingFields.set(decoded, fields);
  return fields;
}

function parseTree(text: string): Json | undefined {
  try {
    // `trimStart` also removes a leading byte-order mark.
    return parseJson(text.trimStart());
  } catch (error) {
    if (error instanceof JsonParseError) return undefined;
    throw error;
  }
}
