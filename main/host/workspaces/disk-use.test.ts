import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { nodeRuntime } from '../../runtime/node/node-runtime.ts';
import { measureDiskUse } from './disk-use.ts';

test.skipIf(process.platform === 'win32')('disk use agrees with du, and leaves out the user’s files', async () => {
  const root = mkdtempSync(join(tmpdir(), 'highwater-disk-use-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const sizes = {
    'node-1/meta.properties': 1,
    'node-1/orders-0/0.log': 20,
    'node-1/orders-0/0.timeindex': 50_000,
    'highwater/checkpoints/1.hwcheckpoint/node-1/orders-0/0.log': 300,
    'highwater/drills/one.hwrun.jsonl': 4000,
    'notes.txt': 50_000,
  };
  for (const [name, bytes] of Object.entries(sizes)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), Buffer.alloc(bytes));
  }
  const runDu = (name: string) =>
    1024 * parseInt(execFileSync('du', ['-sk', join(root, name)], { encoding: 'utf8' }), 10);
  expect(await measureDiskUse(nodeRuntime(), root)).toEqual({
    totalBytes: runDu('node-1') + runDu('highwater'),
    checkpointBytes: runDu('highwater/checkpoints/1.hwcheckpoint'),
  });
});
