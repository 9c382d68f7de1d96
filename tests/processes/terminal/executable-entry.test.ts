// Runs the entry point of the single executable in plain Node, on the built files. Building the executable itself would
// take over ten CPU seconds.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { cliPath } from '../../support/cluster.ts';

const entryPoint = fileURLToPath(new URL('../../../build/releasing/binary-main.cjs', import.meta.url));

test('the entry point of the single executable runs the unpacked command line', () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'highwater-entry-'));
  const unpacked = join(home.path, 'program', 'build');
  mkdirSync(unpacked, { recursive: true });
  symlinkSync(dirname(dirname(cliPath)), join(unpacked, 'dist'), 'junction');
  const args = [entryPoint, join(unpacked, 'dist/cli/main.js'), '--version'];
  expect(execFileSync(process.execPath, args, { encoding: 'utf8' }).trim()).toBe(manifest.version);
});
