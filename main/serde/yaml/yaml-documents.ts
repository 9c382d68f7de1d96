// Parses YAML text into plain values, and finds the line of each value for error messages. The module does no I/O.

import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  visit,
  type Document,
  type Node,
  type Pair,
  type YAMLMap,
} from 'yaml';
import { errorMessage } from '../../core/error-message.ts';
import type { FileProblem } from '../../core/text/file-problems.ts';
import { YamlAliasExpander } from './yaml-aliases.ts';

/** The location of a value in a document, such as `['steps', 3, 'kill']`. */
export type YamlPath = readonly (string | number)[];

export type YamlDocument = {
  readonly value: unknown;
  /** Returns the line of a value, or of its nearest ancestor if the value does not exist. */
  lineOf(path: YamlPath): number;
  /** Returns the explicit tag of a value in a map, such as `!reset`. */
  tagOf(path: YamlPath): string | undefined;
};

export type ParsedYamlDocument = YamlDocument & {
  /** Returns a scalar as it is written, such as `1.10` for the number 1.1. */
  sourceOf(path: YamlPath): string | undefined;
};

/** Limits the expansion of aliases, which can make a small file arbitrarily large. */
const aliasCharactersMax = 4 * 1024 * 1024;
const aliasGrowthMax = 128;
const tabProblem = 'there is a tab in the indentation: YAML allows only spaces';

/** Returns the documents that are not empty. For invalid YAML, throws the error that `toError` creates. */
export function parseYamlDocuments(
  source: string,
  toError: (problems: readonly FileProblem[]) => Error,
): ParsedYamlDocument[] {
  // Converts exceptions of the YAML library with `toError`. The library throws on unresolved aliases and deep nesting.
  const attempt = <Result>(read: () => Result): Result => {
    try {
      return read();
    } catch (error) {
      throw toError([
        { path: [], message: error instanceof RangeError ? 'it is nested too deeply' : errorMessage(error) },
      ]);
    }
  };
  const text = normalizeYamlSource(source);
  const lines = new LineCounter();
  // Turn off the library's search for repeated keys, which takes quadratic time. `findRepeatedKeys` replaces it.
  const options = { prettyErrors: false, strict: true, logLevel: 'error', merge: true, uniqueKeys: false } as const;
  const documents = attempt(() => parseAllDocuments(text, { ...options, lineCounter: lines }));
  const textLines = text.split('\n');
  const problems = documents
    .flatMap(({ errors }) => errors)
    .map((error) => {
      const { line } = lines.linePos(error.pos[0]);
      return { line, path: [], message: syntaxText(error, textLines.slice(line - 1, line + 1)) };
    });
  // If a line is indented with a tab, report only the tab errors. A tab causes misleading errors on the following
  // lines.
  const tabs = problems.filter(({ message }) => message === tabProblem);
  if (problems.length > 0) throw toError(tabs.length > 0 ? tabs : problems);
  for (const document of documents) attempt(() => preserveNumberText(document));
  const repeats = attempt(() => documents.flatMap(findRepeatedKeys));
  if (repeats.length > 0)
    throw toError(
      repeats.map((at) => ({ line: lines.linePos(at).line, path: [], message: 'Map keys must be unique' })),
    );
  const aliases = new YamlAliasExpander(Math.min(aliasCharactersMax, aliasGrowthMax * text.length));
  return documents
    .map((document) => ({
      value: attempt((): unknown => {
        aliases.expand(document);
        return document.toJS();
      }),
      lineOf: (path: YamlPath) => lines.linePos(offsetOf(document.contents, path) ?? 0).line,
      tagOf: (path: YamlPath) => findNode(document.contents, path)?.tag,
      sourceOf: (path: YamlPath) => [findNode(document.contents, path)].find(isScalar)?.source,
    }))
    .filter(({ value }) => value !== null);
}

/** Translates the YAML library's syntax errors into advice for the author of the file. */
function syntaxText({ code, message }: Document['errors'][number], lines: readonly string[]): string {
  // The library reports excessive nesting as a stack overflow.
  if (message.includes('call stack')) return 'nested too deeply';
  if (code === 'BLOCK_AS_IMPLICIT_KEY')
    return 'a string that contains ": " must be in quotes, or YAML reads it as a key and a value';
  if (lines.some((line) => /^ *\t/.test(line))) return tabProblem;
  if (lines.some((line) => line.includes('\u00a0')))
    return 'there is a no-break space: replace it with a regular space';
  const [, braces] = /(\$\{\w[^{}]*\}|\{\w+\})/.exec((lines[0] ?? '').replaceAll(/'[^']*'|"[^"]*"/g, '')) ?? [];
  if (braces === undefined) return message;
  // A default value can be a password.
  return `text with braces, such as ${braces.startsWith('$') ? '${NAME}' : braces}, must be in quotes here`;
}

/** Strips a Markdown code fence and converts CR line endings, without changing line numbers. */
function normalizeYamlSource(source: string): string {
  const text = source.replaceAll(/\r(?!\n)/g, '\n');
  return /^\s*```/.test(text) ? text.replace(/```.*/, '').replace(/```\s*$/, '') : text;
}

/**
 * Replaces some YAML numbers with their source text, so that no digits are lost. This applies to all numeric keys, such
 * as 007, and to decimal integers beyond ±(2^53−1).
 */
function preserveNumberText(document: Document): void {
  visit(document, {
    Scalar(role, node) {
      const { value, source } = node;
      if (typeof value !== 'number' || source === undefined) return;
      if (role === 'key' || (!Number.isSafeInteger(value) && /^[-+]?\d+$/.test(source))) node.value = source;
    },
  });
}

/** Returns the position of each key that occurs earlier in the same map. */
function findRepeatedKeys(document: Document): number[] {
  const positions: number[] = [];
  visit(document, {
    Map(_, map) {
      for (const pair of map.items) {
        const { key } = pair;
        // The value of a merge key (`<<`) is a symbol. A map may have several merge keys.
        if (!isScalar(key) || typeof key.value === 'symbol') continue;
        if (pairsByKey(map).get(String(key.value)) !== pair) positions.push(key.range?.[0] ?? 0);
      }
    },
  });
  return positions;
}

const pairIndexes = new WeakMap<YAMLMap, ReadonlyMap<string | number, Pair>>();

/** Returns the first entry for each key of a map. The index is cached, so that a lookup takes constant time. */
function pairsByKey(map: YAMLMap): ReadonlyMap<string | number, Pair> {
  const index =
    pairIndexes.get(map) ??
    new Map(map.items.toReversed().flatMap((pair) => (isScalar(pair.key) ? [[String(pair.key.value), pair]] : [])));
  pairIndexes.set(map, index);
  return index;
}

/** The key under which `pairsByKey` lists a merge key (`<<`). */
const mergeKey = String(Symbol('<<'));

/** Returns the node at a path. It follows merge keys, whose value is a map or a list of maps. */
function findNode(node: unknown, path: YamlPath): Node | undefined {
  const [key, ...rest] = path;
  if (key === undefined) return isNode(node) ? node : undefined;
  if (isSeq(node) && typeof key === 'number') return findNode(node.items[key], rest);
  if (!isMap(node)) return undefined;
  const pair = pairsByKey(node).get(key);
  if (pair !== undefined) return findNode(pair.value, rest);
  const merged = pairsByKey(node).get(mergeKey)?.value;
  return (isSeq(merged) ? merged.items : [merged]).map((map) => findNode(map, path)).find(isNode);
}

/** Returns the position of a value in the text. For an entry of a map, this is the position of its key. */
function offsetOf(root: unknown, path: YamlPath): number | undefined {
  let [node, start] = [root, root];
  for (const part of path) {
    const pair = isMap(node) ? pairsByKey(node).get(part) : undefined;
    const item = isSeq(node) && typeof part === 'number' ? node.items[part] : undefined;
    if (pair === undefined && item === undefined) break;
    [node, start] = pair === undefined ? [item, item] : [pair.value, pair.key];
  }
  return isNode(start) ? start.range?.[0] : undefined;
}
