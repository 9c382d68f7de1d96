// `npm run package [-- ELECTRON-BUILDER OPTIONS]`: builds the desktop app's installers for this system into release/,
// without publishing them. It signs them if signing keys are in the environment (CSC_LINK, WIN_CSC_LINK, APPLE_…). An
// app built by GitHub Actions gets its updates from that repository's releases; any other build does not check for
// updates.
//
// The app carries the single executable as its command line tool. This script builds it for this machine's processor,
// unless HIGHWATER_EXECUTABLES names a directory that already has the executables of `npm run binary`.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../root.mjs';
import { stageWindowsExecutables } from './windows-executable.mjs';

/**
 * Returns the electron-builder options that depend on the build environment.
 * @param {NodeJS.ProcessEnv} env
 * @param {NodeJS.Platform} platform
 * @param {{ homepage?: string }} about
 */
export function buildElectronBuilderOptions(env, platform, { homepage }) {
  const [owner, repo] = env.GITHUB_REPOSITORY?.split('/') ?? [];
  const isOnGithub = owner !== undefined && repo !== undefined;
  const address = isOnGithub ? `${env.GITHUB_SERVER_URL}/${owner}/${repo}` : 'file:///opt/Highwater';
  const hasAppleKey = (env.CSC_LINK ?? '') !== '';
  return [
    // A Debian package must have a homepage. Use the repository's URL, or else the installation directory.
    ...(homepage === undefined ? [`-c.extraMetadata.homepage=${address}`] : []),
    ...(isOnGithub ? ['-c.publish.provider=github', `-c.publish.owner=${owner}`, `-c.publish.repo=${repo}`] : []),
    // Apple silicon runs only signed code, so use an ad-hoc signature when there is no certificate.
    ...(platform === 'darwin' && !hasAppleKey ? ['-c.mac.identity=-', '-c.mac.hardenedRuntime=false'] : []),
  ];
}

/**
 * Removes empty signing variables. GitHub passes an unset secret as an empty string, which electron-builder would treat
 * as a signing key.
 */
export function dropEmptySigningVariables(/** @type {NodeJS.ProcessEnv} */ env) {
  return Object.fromEntries(
    Object.entries(env).filter(([name, value]) => value !== '' || !/^(WIN_)?CSC_|^APPLE_/.test(name)),
  );
}

/**
 * Adds the native packages for `system` and `cpu` that npm did not install. A Mac needs them to build an installer for
 * the other processor architecture.
 * @param {string} folder contains node_modules and package-lock.json
 * @param {string} system
 * @param {string} cpu
 */
export function addNativePackages(folder, system, cpu) {
  const { packages } = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
  const work = mkdtempSync(join(tmpdir(), 'highwater-native-'));
  try {
    for (const [path, each] of Object.entries(packages)) {
      const target = join(folder, path);
      if (each.dev || !each.os?.includes(system) || !each.cpu?.includes(cpu) || existsSync(target)) continue;
      const name = `${path.slice(path.lastIndexOf('node_modules/') + 13)}@${each.version}`;
      const archive = execFileSync('npm', ['pack', name, '--silent', '--pack-destination', work], { encoding: 'utf8' });
      mkdirSync(target, { recursive: true });
      execFileSync('tar', ['xzf', join(work, archive.trim()), '-C', target, '--strip-components=1']);
      console.log(`added ${name}`);
    }
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const env = dropEmptySigningVariables(process.env);
  const run = (/** @type {string[]} */ ...args) => {
    const { status } = spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' });
    if (status !== 0) process.exit(status ?? 1);
  };
  const given = process.argv.slice(2);
  // `--built` skips the build and uses the existing dist/.
  if (!given.includes('--built')) run('build/building/build.mjs');
  if (!env.HIGHWATER_EXECUTABLES) run('build/releasing/binary.mjs', '--built');
  // electron-builder prepends the project's directory before it expands the variable.
  env.HIGHWATER_EXECUTABLES = relative(root, resolve(root, env.HIGHWATER_EXECUTABLES || 'release'));
  stageWindowsExecutables(resolve(root, env.HIGHWATER_EXECUTABLES));
  for (const cpu of ['arm64', 'x64']) {
    if (process.platform === 'darwin' && given.includes(`--${cpu}`)) addNativePackages(root, 'darwin', cpu);
  }
  const builder = fileURLToPath(import.meta.resolve('electron-builder/cli.js'));
  const rest = given.filter((each) => each !== '--built');
  run(builder, '--publish', 'never', ...buildElectronBuilderOptions(env, process.platform, manifest), ...rest);
}
