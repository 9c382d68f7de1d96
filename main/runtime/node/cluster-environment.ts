// Builds the environment that a user's command inherits beside a local cluster.

import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** Returns this process's variables, without those that could lead a command to another cluster. */
export function listInheritedVariables(): NodeJS.ProcessEnv {
  // HIGHWATER_CLUSTER would take precedence over HIGHWATER_DATA, and may name a real cluster. The other variables that
  // are dropped come from an enclosing `highwater run`.
  const registry = process.env['HIGHWATER_REGISTRY'] || undefined;
  return Object.fromEntries(
    Object.entries(process.env).filter(
      ([name, value]) => !/^HIGHWATER_(CLUSTER|SECURED|EXTERNAL)$/.test(name) && value !== registry,
    ),
  );
}

/** Returns a variable of this process. Windows ignores the case of its name. */
export const readShellVariable = (name: string): string | undefined =>
  Object.hasOwn(process.env, name) ? process.env[name] : undefined;

/** Puts a `highwater` command that runs this version on the PATH, even if none is installed. */
export function addHighwaterCommand(env: NodeJS.ProcessEnv, dataDir: string, cliScript: string): NodeJS.ProcessEnv {
  const variables = { ...env };
  if (process.platform === 'win32')
    Object.assign(variables, { HIGHWATER_NODE: process.execPath, HIGHWATER_CLI: cliScript });
  const path = Object.keys(variables).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  variables[path] = [writeLauncher(dataDir, cliScript), variables[path] ?? []].flat().join(delimiter);
  return variables;
}

/** The desktop app unpacks the brokers' script from its archive, but not that of the command line. */
export const locateCliScript = (brokerScript: string): string =>
  join(dirname(brokerScript), '..', 'cli', 'main.js').replace('app.asar.unpacked', 'app.asar');

/** Returns the directory of the command. */
function writeLauncher(dataDir: string, cliScript: string): string {
  const directory = join(dataDir, 'highwater', 'bin');
  const words = [process.execPath, cliScript];
  const forShell = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
  // cmd.exe reads a batch file in the OEM code page, which would garble a path such as C:\Users\José. Variables are Unicode.
  const forCmd = '"%HIGHWATER_NODE%" "%HIGHWATER_CLI%"';
  const isElectron = process.versions['electron'] !== undefined;
  const [shellPrefix, cmdPrefix] = isElectron
    ? ['ELECTRON_RUN_AS_NODE=1 ', '@setlocal\r\n@set ELECTRON_RUN_AS_NODE=1\r\n']
    : ['', ''];
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'highwater'), `#!/bin/sh\n${shellPrefix}exec ${forShell} "$@"\n`, { mode: 0o755 });
  if (process.platform === 'win32') writeFileSync(join(directory, 'highwater.cmd'), `${cmdPrefix}@${forCmd} %*\r\n`);
  return directory;
}
