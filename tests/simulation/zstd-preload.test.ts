// The zstd codec stays loaded once any test in a worker has used it, so this test starts its broker in a new process.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import * as zlib from 'node:zlib';
import { expect, test } from 'vitest';

const urlOf = (path: string): string => new URL(`../../${path}`, import.meta.url).href;

/** Starts a simulated broker, and prints whether zstd was loaded before and after the start. */
const script = `
  import { setTimeout } from 'node:timers/promises';
  import { SimulatedCluster } from ${JSON.stringify(urlOf('main/broker/simulated/simulated-cluster.test-kit.ts'))};
  import { isZstdReady } from ${JSON.stringify(urlOf('main/wire/records/compression/zstd.ts'))};

  const before = isZstdReady();
  const cluster = new SimulatedCluster(1, 1, { 'share.coordinator.state.topic.compression.codec': '4' });
  let after = null;
  void cluster.launch(1).then(() => (after = isZstdReady()));
  while (after === null) {
    await cluster.world.runFor(50);
    await setTimeout(1);
  }
  console.log(JSON.stringify({ before, after }));
`;

// Newer versions of Node.js include zstd, so there is nothing to load.
test.skipIf('zstdCompressSync' in zlib)('a broker loads zstd at startup if share group state uses it', async () => {
  const args = ['--import', urlOf('build/typescript/register.mjs'), '--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: 55_000 });
  expect(JSON.parse(stdout)).toEqual({ before: false, after: true });
});
