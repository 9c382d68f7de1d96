// Finds the addresses that a command of this machine inherits from the shell, or would load from a `.env` file.

import { addAddressVariables } from '../../drills/program-under-test/address-variables.ts';
import type { CommandService } from '../../project/project.ts';
import { listInheritedVariables } from '../../runtime/node/cluster-environment.ts';
import { readDotEnv } from '../../runtime/node/dot-env.ts';
import { listOwnHosts } from '../../runtime/node/own-hosts.ts';
import { findInheritedAddresses, type InheritedAddress } from './inherited-addresses.ts';
import { parseAddresses } from './parse-addresses.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** A `.env` file is often meant for Compose, whose names of services do not resolve on this machine. */
const isForContainers = (value = ''): boolean =>
  parseAddresses(value)?.addresses.every(({ host }) => host !== 'localhost' && !/[.:]/.test(host)) === true;

const omit = (variables: Variables, isOmitted: (name: string, value: string | undefined) => boolean): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([name, value]) => !isOmitted(name, value)));

/** `ownPorts` are those of the cluster's brokers. */
export function findCommandAddresses(
  { env, inheritedEnv = {}, directory }: Pick<CommandService, 'env' | 'inheritedEnv' | 'directory'>,
  ownPorts: readonly number[],
): InheritedAddress[] {
  const chosen = addAddressVariables(env, { bootstrap: '{bootstrap}' });
  // Libraries such as dotenv load this file, and let the process's own variables win.
  const ofFile = omit(readDotEnv(directory), (_, value) => isForContainers(value));
  const inherited = omit({ ...ofFile, ...listInheritedVariables() }, (name) => Object.hasOwn(chosen, name));
  const expanded = omit(env, (name) => !Object.hasOwn(inheritedEnv, name));
  return findInheritedAddresses(
    { ...inherited, ...expanded },
    {
      isOwnBroker: ({ port }, isLocal) => isLocal && ownPorts.includes(port),
      localHosts: new Set(listOwnHosts()),
    },
  );
}
