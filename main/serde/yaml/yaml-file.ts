// Validates a YAML file against a valibot schema, and describes each problem with its line number in plain English.
// The module does no I/O.

import * as v from 'valibot';
import { findClosestName, suggestName } from '../../core/text/closest-name.ts';
import { formatFileProblem, type FileProblem } from '../../core/text/file-problems.ts';
import { parseYamlDocuments, type ParsedYamlDocument, type YamlPath } from './yaml-documents.ts';

const problemsShownMax = 20;

/**
 * The base class of errors about invalid files. Its `name` is "ClusterError", so that it is shown to the user without a
 * stack trace.
 */
export abstract class InvalidFileError extends Error {
  override readonly name = 'ClusterError';
  readonly located: readonly FileProblem[];
  /** One line of text for each of `located`. */
  readonly problems: readonly string[];
  constructor(headline: string, found: readonly FileProblem[]) {
    // Remove duplicates, because one typo can produce the same syntax error several times.
    const distinct = [...new Map(found.map((problem) => [formatFileProblem(problem), problem])).values()];
    const omittedCount = distinct.length - problemsShownMax;
    const rest = omittedCount > 0 ? [{ path: [], message: `… and ${omittedCount} more` }] : [];
    const located = [...distinct.slice(0, problemsShownMax), ...rest];
    const problems = located.map(formatFileProblem);
    super(`${headline}:\n${problems.map((problem) => `  ${problem}`).join('\n')}`);
    this.located = located;
    this.problems = problems;
  }
}

export type YamlFormat<Output> = {
  readonly schema: v.GenericSchema<unknown, Output>;
  /** A phrase for what the file contains, such as "a drill" (a scripted failure test). It is used in error messages. */
  readonly subject: string;
  /** The maximum length of the file, which bounds parsing time. */
  readonly charactersMax: number;
  readonly toError: (problems: readonly FileProblem[]) => Error;
  /** Returns the value to validate. By default, that is the document's own. */
  readonly readValue?: (document: ParsedYamlDocument) => unknown;
  /**
   * An optional check that runs before schema validation. Use it for structural mistakes that would get a misleading
   * error message from the schema.
   */
  readonly checkShape?: (value: unknown) => readonly { readonly path: YamlPath; readonly message: string }[];
};

export type ParsedYamlFile<Output> = {
  readonly file: Output;
  readonly lineOf: (path: YamlPath) => number;
};

/**
 * Parses and validates a file with one YAML document. If the file is invalid, throws the error that `format.toError`
 * creates.
 */
export function parseYamlFile<Output>(source: string, format: YamlFormat<Output>): ParsedYamlFile<Output> {
  const { schema, charactersMax, toError } = format;
  if (source.length > charactersMax) {
    throw toError([{ path: [], message: `it has ${source.length} characters, ${charactersMax} are allowed` }]);
  }
  const [document, second] = parseYamlDocuments(source, toError);
  if (second !== undefined)
    throw toError([{ line: second.lineOf([]), path: [], message: 'the file must have only one YAML document' }]);
  const lineOf = (path: YamlPath) => document?.lineOf(path) ?? 1;
  const value = document === undefined ? null : (format.readValue?.(document) ?? document.value);
  const shapeProblems = format.checkShape?.(value) ?? [];
  if (shapeProblems.length > 0) {
    throw toError(shapeProblems.map(({ path, message }) => ({ line: lineOf(path), path, message })));
  }
  const parsed = v.safeParse(schema, value);
  const problems = (parsed.issues ?? [])
    .flatMap((issue) => locateIssues(issue, []))
    .map((located) => ({ line: lineOf(located.path), ...toProblem(located, format) }));
  if (!parsed.success) throw toError(problems);
  const reserved = findReservedKeys(value, []).map((path) => ({
    line: lineOf(path),
    path,
    message: 'this name is reserved',
    isAboutKey: true,
  }));
  if (reserved.length > 0) throw toError(reserved);
  return { file: parsed.output, lineOf };
}

type LocatedIssue = { readonly issue: v.BaseIssue<unknown>; readonly path: YamlPath };

/**
 * Returns an issue with its full path. If a map or a list matches no variant of a union, returns the issues inside it
 * instead, because the union's own issue would only report that it has the wrong type.
 */
function locateIssues(issue: v.BaseIssue<unknown>, parent: YamlPath): LocatedIssue[] {
  const path = [...parent, ...(issue.path ?? []).map((item) => item.key as string | number)];
  const inner = issue.type === 'union' ? (issue.issues ?? []).filter((each) => each.path !== undefined) : [];
  return inner.length === 0 ? [{ issue, path }] : inner.flatMap((each) => locateIssues(each, path));
}

/**
 * Finds the keys `__proto__`, `prototype` and `constructor` in nested maps. Lists are not searched. These keys are
 * reported because valibot would drop them silently.
 */
function findReservedKeys(value: unknown, path: YamlPath): YamlPath[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    ['__proto__', 'prototype', 'constructor'].includes(key)
      ? [[...path, key]]
      : findReservedKeys(member, [...path, key]),
  );
}

function toProblem({ issue, path }: LocatedIssue, { schema, subject }: YamlFormat<unknown>): FileProblem {
  const isCheck = issue.type === 'check';
  if (path.length === 0) {
    const settings = `the file must have the settings of ${subject}: ${settingsAt(schema, []).join(', ')}`;
    return { path, message: isCheck ? `the file: ${issue.message}` : settings };
  }
  if (!isCheck && issue.received === 'undefined') return { path, message: 'is missing', absence: 'missing' };
  return {
    path,
    message: explain(issue, path, schema),
    absence: !isCheck && issue.input === '' ? 'empty' : undefined,
    isAboutKey: issue.path?.at(-1)?.origin === 'key',
  };
}

/** Returns the part of an error message that follows the setting's name. */
function explain(issue: v.BaseIssue<unknown>, path: YamlPath, schema: unknown): string {
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const known = settingsAt(schema, path.slice(0, -1));
    const hint = `; ${suggestName(String(path.at(-1)), known)}`;
    return `there is no such setting here${known.length === 0 ? '' : hint}`;
  }
  if (issue.type === 'check') return issue.message;
  const wanted = issue.message.startsWith('Invalid') ? `must be ${describeType(issue.expected)}` : issue.message;
  // Do not quote the rejected value if it may be a password.
  if (path.length > 1 && /^users\.|password|secret/i.test(path.join('.'))) return wanted;
  const isQuotedNumber = /\bnumber\b/.test(issue.expected ?? '') && /^"-?\d+(?:\.\d+)?"$/.test(issue.received);
  const choices = issue.type === 'picklist' ? (issue.expected?.match(/[^"|() ]+/g) ?? []) : [];
  const near = typeof issue.input === 'string' ? findClosestName(issue.input, choices) : null;
  const hint = isQuotedNumber ? '; remove the quotes' : near === null ? '' : `; did you mean "${near}"?`;
  return `${wanted}, not ${issue.received === 'null' ? 'empty' : describeType(issue.received)}${hint}`;
}

/** Translates valibot's type descriptions into plain English. */
function describeType(type: string | null): string {
  return (type ?? 'something else')
    .replace('>=', 'at least ')
    .replace('<=', 'at most ')
    .replace(/\bObject\b/g, 'a map of settings')
    .replace(/\bArray\b/g, 'a list')
    .replace(/\b(number|string|boolean)\b/g, 'a $1')
    .replace(/^\((.*)\)$/, '$1')
    .replaceAll(' | ', ' or ');
}

type AnySchema = {
  readonly entries?: Readonly<Record<string, AnySchema>>;
  readonly wrapped?: AnySchema;
  readonly item?: AnySchema;
  readonly value?: AnySchema;
  readonly options?: readonly AnySchema[];
};

/** Returns the settings allowed at a path in the file. */
function settingsAt(schema: unknown, path: YamlPath): readonly string[] {
  const { entries, wrapped, item, value, options } = schema as AnySchema;
  if (wrapped !== undefined) return settingsAt(wrapped, path);
  // For a union, use the first variant that defines at least one setting at this path.
  if (Array.isArray(options))
    return options.map((each) => settingsAt(each, path)).find((each) => each.length > 0) ?? [];
  const [key, ...rest] = path;
  if (key === undefined) return Object.keys(entries ?? {});
  const next = entries?.[key] ?? item ?? value;
  return next === undefined ? [] : settingsAt(next, rest);
}
