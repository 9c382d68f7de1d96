// Checks that searching also works when no worker thread can be started.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Clock } from '../../runtime/runtime.ts';
import { nodeClock } from '../../runtime/node/node-clock.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { createNoRegistrySchemaTable } from './record-decoder.ts';
import { RecordMatcher } from './record-matcher.ts';

const records = Buffer.from(buildBatch({}, [{ key: null, value: Buffer.from('a'), timestamp: 1 }]));
const matchRequest = {
  topic: 'orders',
  text: 'a',
  expression: 'offset == 0',
  decoders: undefined,
  schemas: createNoRegistrySchemaTable(),
  wantedMax: 1,
  pieces: [{ partition: 0, fromOffset: 0, records }],
};

const verdicts = new Map([[0, { endOffset: 1, outcomes: new Map([[0, { verdict: 'yes', failure: null }]]) }]]);

test.each([
  ['that runs from source', null],
  ['whose worker script does not start', '/nowhere/judge.cjs'],
])('falls back to filtering on the main thread in an app %s', async (_, script) => {
  const matcher = new RecordMatcher(nodeClock(), script);
  for (const _again of [1, 2]) expect(await matcher.match(matchRequest)).toMatchObject({ verdicts });
});

test('a small search for a text is answered without waiting for a worker thread', async () => {
  const timers: number[] = [];
  const clock = { monotonicMs: () => 0, at: (atMs: number) => (timers.push(atMs), { cancel() {} }) };
  const matcher = new RecordMatcher(clock as unknown as Clock, '/nowhere/judge.cjs');
  expect(await matcher.match({ ...matchRequest, expression: '' })).toMatchObject({ verdicts });
  expect(timers).toEqual([]);
});

test('the time limit of a filter starts only when the worker thread has begun the request', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-matcher-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = join(directory, 'stuck.cjs');
  const begin = 'port.postMessage({ id, result: null, error: null })';
  writeFileSync(
    script,
    `const port = require('node:worker_threads').parentPort; port.on('message', ({ id }) => ${begin});`,
  );
  const timers: { atMs: number; fire: () => void }[] = [];
  const at = (atMs: number, fire: () => void) => (timers.push({ atMs, fire }), { cancel() {} });
  const matching = new RecordMatcher({ monotonicMs: () => 0, at } as unknown as Clock, script).match(matchRequest);
  expect(timers.map(({ atMs }) => atMs)).toEqual([60_000]);
  await expect.poll(() => timers[1]?.atMs, { timeout: 20_000 }).toBe(5500);
  timers[1]?.fire();
  await expect(matching).rejects.toThrow('the filter took more than 5 s');
}, 30_000);
