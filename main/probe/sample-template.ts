// Turns the records that a service has read and written into the probe's template for an input, and finds the field of a
// result that holds its input's id. The module does no I/O.

import type { RecordIdKind } from '../contract/program-settings.ts';
import {
  isNamedAsId,
  listFields,
  listUniquePaths,
  pathOf,
  type Fields,
} from '../drills/program-under-test/record-fields.ts';
import {
  isArray,
  isObject,
  JsonNumber,
  JsonParseError,
  parseJson,
  printJson,
  type Json,
} from '../serde/json/json-tree.ts';

export type SampleRecord = {
  /** Its partition and offset, which identify it within its topic. */
  readonly place: string;
  /** A key or value is a tree if it holds JSON or was decoded, and otherwise its text. Null if it is missing or unreadable. */
  readonly key: Json;
  readonly value: Json;
  readonly headers: Readonly<Record<string, string>>;
  /** Whether the key or the value is binary, so that only a schema can write another record like it. */
  readonly isBinary: boolean;
};

export type SampleTemplate = {
  readonly record: string;
  readonly key: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly ids: RecordIdKind;
  /** The expression that finds an input's id in a result. Absent if that is the key, or if no result has an input's id. */
  readonly match?: string;
  /** The number of sampled inputs whose id was found in a result. */
  readonly linkedCount: number;
  readonly isBinary: boolean;
};

const placeholder = '{id}';
const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** A shorter id, such as 7, also occurs by chance inside other texts. */
const embeddedIdLengthMin = 6;

function readPart(part: Json | undefined): { readonly content: Json; readonly isBinary: boolean } {
  if (isObject(part) && part.has('base64')) return { content: part.get('decoded') ?? null, isBinary: true };
  if (typeof part !== 'string' || !/^\s*[[{]/.test(part)) return { content: part ?? null, isBinary: false };
  try {
    return { content: parseJson(part), isBinary: false };
  } catch (error) {
    if (error instanceof JsonParseError) return { content: part, isBinary: false };
    throw error;
  }
}

/** Reads one line of an export in JSON (see serde/records/record-text.ts). */
export function parseSampleRecord(line: string): SampleRecord {
  const tree = parseJson(line);
  const member = (name: string): Json | undefined => (isObject(tree) ? tree.get(name) : undefined);
  const [key, value, headers] = [readPart(member('key')), readPart(member('value')), member('headers')];
  const texts = isObject(headers)
    ? [...headers].flatMap(([name, each]) => (typeof each === 'string' ? [[name, each] as const] : []))
    : [];
  const place = printJson([member('partition') ?? null, member('offset') ?? null]);
  return {
    place,
    key: key.content,
    value: value.content,
    headers: Object.fromEntries(texts),
    isBinary: key.isBinary || value.isBinary,
  };
}

const textOf = (value: Json): string | null =>
  value instanceof JsonNumber ? value.text : typeof value === 'string' ? value : null;

const kindOf = (id: string): RecordIdKind => (uuidPattern.test(id) ? 'uuid' : /^\d+$/.test(id) ? 'integer' : 'text');

type Link = { readonly inputPath: string; readonly resultPath: string; readonly ids: ReadonlySet<string> };

/** Finds the field of the results that repeats the ids of most inputs. */
function findLink(inputs: readonly Fields[], paths: readonly string[], results: readonly Fields[]): Link | null {
  const byPath = Map.groupBy(
    results.flatMap((fields) => [...fields]),
    ([path]) => path,
  );
  const valuesByPath = [...byPath].map(([path, pairs]) => [path, new Set(pairs.map(([, text]) => text))] as const);
  let best: Link | null = null;
  for (const inputPath of paths) {
    const inputIds = new Set(inputs.flatMap((fields) => fields.get(inputPath) ?? []));
    for (const [resultPath, values] of valuesByPath) {
      const ids = inputIds.intersection(values);
      if (ids.size > (best?.ids.size ?? 0)) best = { inputPath, resultPath, ids };
    }
    // An amount or a time can be copied too, but it makes a poor id.
    if (best !== null && isNamedAsId(best.inputPath)) return best;
  }
  return best;
}

/**
 * `inputs` end with the newest record. `idPath` is the field that the project file names as an input's id. The template
 * copies an input that got a result, if there is one, so that it passes the service's filters. Returns null without an
 * input that has a value.
 */
export function deriveTemplate(
  inputs: readonly SampleRecord[],
  results: readonly SampleRecord[],
  idPath?: string,
): SampleTemplate | null {
  const candidates = inputs.filter(({ value, isBinary }) => value !== null || isBinary);
  const inputFields = candidates.map(listFields);
  const uniquePaths = listUniquePaths(inputFields);
  const link = findLink(inputFields, idPath === undefined ? uniquePaths : [idPath], results.map(listFields));
  const path = link?.inputPath ?? idPath ?? uniquePaths.find(isNamedAsId) ?? 'key';
  const linkedIndex = inputFields.findLastIndex((fields) => link?.ids.has(fields.get(path) ?? '') === true);
  const [sample, fields] = [candidates.at(linkedIndex), inputFields.at(linkedIndex)];
  if (sample === undefined || fields === undefined) return null;
  const id = fields.get(path) ?? '';
  const ids = kindOf(id);
  const fill = (text: string): string => (id.length >= embeddedIdLengthMin ? text.replaceAll(id, placeholder) : text);
  // A service that drops repeated events would drop every copy of the sample, if its other ids stayed the same.
  const isId = (at: string, text: string): boolean =>
    at === path || (uniquePaths.includes(at) && (text === id || (isNamedAsId(at) && kindOf(text) === ids)));
  const replace = (value: Json, at: string): Json => {
    if (isObject(value)) return new Map([...value].map(([name, each]) => [name, replace(each, pathOf(at, name))]));
    if (isArray(value)) return value.map((each) => replace(each, `${at}[]`));
    const text = textOf(value);
    if (text !== null && isId(at, text)) return typeof value === 'string' ? placeholder : new JsonNumber(placeholder);
    return typeof value === 'string' ? fill(value) : value;
  };
  const print = (value: Json): string => (typeof value === 'string' ? value : printJson(value));
  return {
    record: print(replace(sample.value, 'value')),
    key: sample.key === null || sample.key === '' ? placeholder : print(replace(sample.key, 'key')),
    headers: Object.fromEntries(
      Object.entries(sample.headers).map(([name, text]) => [name, text === id ? placeholder : fill(text)]),
    ),
    ids,
    ...(link !== null && link.resultPath !== 'key' && { match: link.resultPath }),
    linkedCount: link?.ids.size ?? 0,
    isBinary: sample.isBinary,
  };
}
