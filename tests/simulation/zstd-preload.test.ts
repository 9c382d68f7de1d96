// The zstd codec stays loaded once any test in a worker has used it, so each test runs in a new process.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import * as zlib from 'node:zlib';
import { expect, test } from 'vitest';
import type { scenarios } from './zstd-preload-scenarios.ts';

const urlOf = (path: string): string => new URL(`../../${path}`, import.meta.url).href;

/** Newer versions of Node.js include zstd, so there is nothing to load. */
const isBuiltIn = 'zstdCompressSync' in zlib;

/**
 * Runs the scenario in a new process and returns its result. If Node.js has no built-in zstd, this also checks that the
 * codec is not yet loaded when the scenario starts.
 */
async function runInNewProcess(name: keyof typeof scenarios, signal: AbortSignal): Promise<unknown> {
  const script = `
    import { scenarios } from ${JSON.stringify(urlOf('tests/simulation/zstd-preload-scenarios.ts'))};
    import { isZstdReady } from ${JSON.stringify(urlOf('main/wire/records/compression/zstd.ts'))};

    if (isZstdReady() !== ${isBuiltIn}) throw new Error('zstd was loaded before the scenario started');
    console.log(JSON.stringify(await scenarios.${name}()));
  `;
  const args = ['--import', urlOf('build/typescript/register.mjs'), '--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, args, { signal });
  return JSON.parse(stdout);
}

test('a broker loads zstd at startup if share group state uses it', async ({ signal }) => {
  expect(await runInNewProcess('shareState', signal)).toEqual({ isLoaded: true });
});

test('the first uncompressed batch for a zstd topic loads the codec and is written', async ({ signal }) => {
  expect(await runInNewProcess('produce', signal)).toMatchObject({ errorCode: 0, baseOffset: 1 });
});

test('ListOffsets finds a timestamp in a zstd batch that was written before the codec was loaded', async ({
  signal,
}) => {
  expect(await runInNewProcess('listOffsets', signal)).toMatchObject({
    errorCode: 0,
    timestamp: 1_750_000_002_832,
    offset: 1,
  });
});

test('a client loads zstd for a batch that is not the first in a fetch response', async ({ signal }) => {
  expect(await runInNewProcess('mixedFetch', signal)).toMatchObject({ nextOffset: 4 });
});

test('the first simulated drill of a process equals the second, although it loads zstd', async ({ signal }) => {
  expect(await runInNewProcess('repeatedDrill', signal)).toEqual({ state: 'passed', isEqual: true });
});
