// The interface of a conformance suite, and helpers for the JSON in test vector files. A suite reads one part of a test
// vector directory and reports whether each case passed.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

export type CaseReporter = (ok: boolean, name: string, detail?: string) => void;

export type ConformanceSuite = { readonly name: string; run(directory: string, report: CaseReporter): void };

/** A JSON value in which integers beyond ±(2^53−1) are bigint. */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;
export type JsonObject = { readonly [name: string]: Json };

/** Runs a suite on the test vectors in this repository. */
export function runSuite(suite: ConformanceSuite): { passed: number; failures: string[] } {
  let passed = 0;
  const failures: string[] = [];
  suite.run(fileURLToPath(new URL('./vectors', import.meta.url)), (ok, name, detail) => {
    if (ok) passed++;
    else failures.push(`${name}: ${detail ?? ''}`);
  });
  return { passed, failures };
}

/**
 * Creates a suite with one case per line of `records/<file>` in the test vector directory. `check` returns the problem,
 * or null if there is none.
 */
export function createRecordsSuite(
  name: string,
  file: string,
  check: (line: JsonObject) => string | null,
): ConformanceSuite {
  return {
    name,
    run(directory: string, report: CaseReporter) {
      for (const line of readGzippedJsonLines(join(directory, 'records', file))) {
        let problem: string | null;
        try {
          problem = check(line);
        } catch (error) {
          problem = error instanceof Error ? (error.stack ?? error.message) : String(error);
        }
        report(problem === null, `records/${file} ${line['case'] as string}`, problem ?? undefined);
      }
    },
  };
}

const bigMark = '\u0000big:';

/** Like `JSON.parse`, but returns large integers as bigint instead of rounding them. */
export function parseJson(text: string): Json {
  const marked = text.replace(/"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g, (token) => {
    const isBig = !token.startsWith('"') && /^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token));
    return isBig ? JSON.stringify(bigMark + token) : token;
  });
  return JSON.parse(marked, (_name, value: unknown) =>
    typeof value === 'string' && value.startsWith(bigMark) ? BigInt(value.slice(bigMark.length)) : value,
  ) as Json;
}

/** Parses a gzipped JSON Lines file. Returns an empty list if the file is missing. */
export function readGzippedJsonLines(path: string): readonly JsonObject[] {
  if (!existsSync(path)) return [];
  const text = gunzipSync(readFileSync(path)).toString('utf8');
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => parseJson(line) as JsonObject);
}

/** Deep equality of JSON values; a number equals the bigint of the same value. */
export function isSameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (typeof a === 'bigint' && typeof b === 'number') return Number.isInteger(b) && a === BigInt(b);
  if (typeof a === 'number' && typeof b === 'bigint') return isSameJson(b, a);
  if (a === b || a === undefined || b === undefined || a === null || b === null) return a === b;
  if (typeof a !== 'object' || typeof b !== 'object') return Object.is(a, b);
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    return a.every((value, index) => isSameJson(value as Json, b[index] as Json));
  }
  const [left, right] = [a as JsonObject, b as JsonObject];
  const names = Object.keys(left);
  return (
    names.length === Object.keys(right).length &&
    names.every((name) => name in right && isSameJson(left[name], right[name]))
  );
}

export function formatJsonForFailure(value: Json | undefined, charactersMax = 400): string {
  const text =
    JSON.stringify(value, (_name, part: unknown) => (typeof part === 'bigint' ? `${part}n` : part)) ?? 'nothing';
  return text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text;
}
