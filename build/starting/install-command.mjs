// `npm run install-command`: builds Highwater and links it as the global command `highwater`, which then follows every
// build of this checkout. It does not rely on npm's lifecycle scripts, because npm 12 blocks them.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isBuildCurrent } from '../building/build-record.mjs';
import { root } from '../root.mjs';
import { installDependenciesIfNeeded } from './install.mjs';
import { runNpm } from './run-npm.mjs';

installDependenciesIfNeeded(root);
const options = { cwd: root, stdio: 'inherit' };
if (!isBuildCurrent()) {
  console.error('Building Highwater (this can take a minute)…');
  const build = spawnSync(process.execPath, [join(root, 'build/building/build.mjs')], options);
  if (build.status !== 0) process.exit(build.status ?? 1);
}

const link = runNpm(['link', '--ignore-scripts', '--no-engine-strict'], options);
if (link.status === 0) {
  if (process.platform === 'win32') removePowerShellShim();
  console.log('Installed the command "highwater". To remove it, run "npm uninstall --global highwater".');
} else {
  console.error(`\nnpm could not link the command. You can run it as: node ${join(root, 'dist/cli/main.js')}`);
  process.exitCode = link.status ?? 1;
}

/** PowerShell prefers this shim to `highwater.cmd`, and its default policy then refuses to run it (npm/cli issue 470). */
function removePowerShellShim() {
  const prefix = runNpm(['prefix', '--global'], { cwd: root, stdio: 'pipe' });
  if (prefix.status === 0) rmSync(join(prefix.stdout.toString().trim(), 'highwater.ps1'), { force: true });
}
