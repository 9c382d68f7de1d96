// Finds the addresses that a command of this machine inherits from the shell, or would load from a `.env` file.

import { addAddressVariables } from '../../drills/program-under-test/address-variables.ts';
import type { CommandService } from '../../project/project.ts';
import { listInheritedVariables } from '../../runtime/node/cluster-environment.ts';
import { readDotEnv } from '../../runtime/node/dot-env.ts';
import { listOwnHosts } from '../../runtime/node/own-hosts.ts';
import { findInheritedAddresses, type InheritedAddress, type Surroundings } from './inherited-addresses.ts';
import { parseAddresses } from './parse-addresses.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** A `.env` file is often meant for Compose, whose names of services do not resolve on this machine. */
const isForContainers = (value = ''): boolean =>
  parseAddresses(value)?.addresses.every(({ host }) => host !== 'localhost' && !/[.:]/.test(host)) === true;

const omit = (variables: Variables, isOmitted: (name: string, value: string | undefined) => boolean): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([name, value]) => !isOmitted(name, value)));

/** Matches `. ./.env`, `source .env` and `export $(cat .env)`, which replace the variables that the process already has. */
const sourcedFile =
  /(?:(?:^|[\s;&|(])(?:\.|source)\s+|\$\((?:cat|grep|xargs|<)[^)]*?)["']?((?<![\w./-])(?:[\w./-]*\/)?)\.env(?![\w.-])/g;

const describeSurroundings = (ownPorts: readonly number[]): Surroundings => ({
  isOwnBroker: ({ port }, isLocal) => isLocal && ownPorts.includes(port),
  localHosts: new Set(listOwnHosts()),
});

const readOwnDotEnv = (...folders: string[]): Variables =>
  omit(readDotEnv(...folders), (_, value) => isForContainers(value));

/** A variable that the command sets again afterwards is in `replaced`, and no longer in `kept`. */
function readSourced(command: CommandService['command'], directory: string): { kept: Variables; replaced: Variables } {
  const text = [command].flat().join(' ');
  const entries = text.matchAll(sourcedFile).flatMap(({ 1: folder = '', index }) => {
    const isSetLater = (name: string): boolean => new RegExp(`\\b${RegExp.escape(name)}=`).test(text.slice(index));
    return Object.entries(readOwnDotEnv(directory, folder)).map((entry) => ({ entry, isKept: !isSetLater(entry[0]) }));
  });
  const { kept = [], replaced = [] } = Object.groupBy(entries, ({ isKept }) => (isKept ? 'kept' : 'replaced'));
  return {
    kept: Object.fromEntries(kept.map(({ entry }) => entry)),
    replaced: Object.fromEntries(replaced.map(({ entry }) => entry)),
  };
}

/** Lists the variables of a folder's `.env` that name other brokers, even if the process's own variables override them. */
export const listDotEnvBrokers = (directory: string, ownPorts: readonly number[]): string[] =>
  findInheritedAddresses(readOwnDotEnv(directory), describeSurroundings(ownPorts)).flatMap(({ kind, variable }) =>
    kind === 'brokers' ? variable : [],
  );

/** `ownPorts` are those of the cluster's brokers. With `hasRegistry`, Highwater sets the variables of the schema registry. */
export function findCommandAddresses(
  service: Pick<CommandService, 'env' | 'inheritedEnv' | 'directory'> & {
    readonly command?: CommandService['command'] | undefined;
  },
  ownPorts: readonly number[],
  { hasRegistry = false } = {},
): InheritedAddress[] {
  const { env, inheritedEnv = {}, directory, command = [] } = service;
  const chosen = addAddressVariables(env, { bootstrap: '{bootstrap}', ...(hasRegistry && { registry: '{registry}' }) });
  const { kept: sourced, replaced } = readSourced(command, directory);
  // Libraries such as dotenv load this file, and let the process's own variables win.
  const inherited = omit(
    { ...readOwnDotEnv(directory), ...listInheritedVariables() },
    (name) => Object.hasOwn(chosen, name) || Object.hasOwn(replaced, name),
  );
  const expanded = omit(env, (name) => !Object.hasOwn(inheritedEnv, name));
  const found = findInheritedAddresses({ ...inherited, ...expanded, ...sourced }, describeSurroundings(ownPorts));
  return found.map((each) =>
    Object.hasOwn(sourced, each.variable) ? Object.assign(each, { form: each.form ?? 'sourced' }) : each,
  );
}
