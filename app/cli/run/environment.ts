// Builds the command line and the environment with which the command of `highwater run` finds its cluster.

import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { buildCommand, listPlaceholders } from '../../../main/drills/program-under-test/placeholders.ts';
import { cliScript, readEnvironmentVariable } from '../options.ts';
import { UsageError } from '../usage.ts';
import type { ReadyCluster } from './cluster-process.ts';

const listenerOptions = new Map([
  ['secured', '--user, --sasl or --tls'],
  ['external', '--advertise'],
]);

export type UserCommand = { readonly command: readonly string[]; readonly env: Readonly<Record<string, string>> };

/** Returns the command with its placeholders filled in, and its complete environment. The user's `env` takes precedence. */
export function bindCommandToCluster(
  { command, env }: UserCommand,
  cluster: ReadyCluster,
  freePort: number,
): { readonly command: readonly string[]; readonly env: NodeJS.ProcessEnv } {
  const { bootstrap, schemaRegistryUrl: registry, securedBootstrap: secured, externalBootstrap: external } = cluster;
  // Each placeholder is also a variable, so `data` becomes the HIGHWATER_DATA that other commands read.
  const values = { bootstrap, data: cluster.dataDir, port: String(freePort), instance: '1' };
  const optional = { ...(registry && { registry }), ...(secured && { secured }), ...(external && { external }) };
  for (const name of listPlaceholders([...command, ...Object.values(env)])) {
    const option = listenerOptions.get(name);
    if (option !== undefined && !(name in optional)) throw new UsageError(`{${name}} has no value without ${option}`);
  }
  const built = buildCommand(command, { env, directory: null }, { ...values, ...optional });
  // HIGHWATER_CLUSTER would take precedence over HIGHWATER_DATA, and may name a real cluster. The other variables that
  // are dropped come from an enclosing `highwater run`.
  const inherited = Object.entries(process.env).filter(
    ([name, value]) =>
      !/^HIGHWATER_(CLUSTER|SECURED|EXTERNAL)$/.test(name) && value !== readEnvironmentVariable('HIGHWATER_REGISTRY'),
  );
  const variables: NodeJS.ProcessEnv = { ...Object.fromEntries(inherited), ...built.env };
  if (process.platform === 'win32')
    Object.assign(variables, { HIGHWATER_NODE: process.execPath, HIGHWATER_CLI: cliScript });
  const path = Object.keys(variables).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  variables[path] = [writeLauncher(cluster.dataDir), variables[path] ?? []].flat().join(delimiter);
  return { command: built.command, env: variables };
}

/** Writes a `highwater` command that runs this version, even if none is installed, and returns its directory. */
function writeLauncher(dataDir: string): string {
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
