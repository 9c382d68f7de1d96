// Builds the command line and the environment with which the command of `highwater run` finds its cluster.

import { buildCommand, listPlaceholders } from '../../../main/drills/program-under-test/placeholders.ts';
import { addHighwaterCommand, listInheritedVariables } from '../../../main/runtime/node/cluster-environment.ts';
import { cliScript } from '../options.ts';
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
  const variables = { ...listInheritedVariables(), ...cluster.composeVariables, ...built.env };
  return { command: built.command, env: addHighwaterCommand(variables, cluster.dataDir, cliScript) };
}
