// `npm run campaign -- interruptions` runs the tests of this folder at every disk write, where CI takes a sample.

import { spawnSync } from 'node:child_process';

const args = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'slow', 'tests/interruptions'];
const env = { ...process.env, HIGHWATER_EVERY_WRITE: '1' };
process.exitCode = spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status ?? 1;
