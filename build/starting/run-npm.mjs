// @ts-check
// Runs npm from within an npm script. This file must not import any package.
import { spawnSync } from 'node:child_process';

/**
 * npm exports the user's `allow-scripts` setting to its scripts, but refuses to install a project if that setting is in
 * the environment (npm/cli issue 9912). An inner npm still reads it from the user's .npmrc.
 *
 * @param {NodeJS.ProcessEnv} environment
 * @returns {NodeJS.ProcessEnv}
 */
export function withoutAllowScripts(environment) {
  return Object.fromEntries(
    Object.entries(environment).filter(([name]) => !/^npm_config_allow[-_]scripts$/i.test(name)),
  );
}

/**
 * On Windows, npm is a batch file and needs a shell. Node deprecates separate arguments for a shell (DEP0190), so they
 * are joined here, and must not contain anything that needs quoting.
 *
 * @param {readonly string[]} args
 * @param {Pick<import('node:child_process').SpawnSyncOptions, 'cwd' | 'stdio'>} options
 */
export function runNpm(args, options) {
  const env = withoutAllowScripts(process.env);
  if (process.platform !== 'win32') return spawnSync('npm', args, { ...options, env });
  return spawnSync(['npm.cmd', ...args].join(' '), { ...options, env, shell: true });
}
