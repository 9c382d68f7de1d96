// `npm run campaign -- interruptions` runs the tests in tests/in-process/interruptions at every disk write.
// The suite takes only a sample of the writes.

import { spawnSync } from 'node:child_process';

const args = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'slow', 'tests/in-process/interruptions'];
const env = { ...process.env, HIGHWATER_EVERY_WRITE: '1' };
process.exitCode = spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status ?? 1;
