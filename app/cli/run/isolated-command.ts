// Refuses the command of a temporary drill or a probe if it would inherit the address of another cluster or database.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { describeExternalVariables } from '../../../main/contract/declared-services.ts';
import { formatList } from '../../../main/core/text/format.ts';
import { findCommandAddresses } from '../../../main/host/services/command-addresses.ts';
import { listSpecialAdvice } from '../../../main/host/services/inherited-addresses.ts';

type CommandSurroundings = {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** A command whose settings name a fixed port reaches the cluster if --port is that port. 0 picks free ports. */
  readonly firstPort: number;
  readonly brokerCount?: number | undefined;
  readonly allowsExternal: boolean;
  /** Whether the cluster gets a schema registry, whose address then overrides an inherited one. */
  readonly hasRegistry: boolean;
  readonly test: 'drill' | 'probe';
};

export function requireIsolatedCommand(surroundings: CommandSurroundings): void {
  const { command, env, firstPort, brokerCount = 3, allowsExternal, hasRegistry, test } = surroundings;
  const ownPorts = Array.from({ length: firstPort === 0 ? 0 : brokerCount }, (_, index) => firstPort + index);
  const found = findCommandAddresses({ command, env, directory: process.cwd() }, ownPorts, { hasRegistry });
  const brokers = found.filter(({ kind }) => kind === 'brokers');
  const options = brokers.flatMap(({ variable, form }) =>
    form === undefined ? `--env "${variable}={bootstrap}"` : [],
  );
  if (brokers.length > 0)
    throw new ClusterError(
      'SERVICE_NOT_STARTED',
      `the command would inherit the address of another cluster in ${formatList(brokers.map(({ variable }) => variable))}`,
      [...(options.length > 0 ? [`add ${options.join(' ')}`] : []), ...listSpecialAdvice(brokers)].join('\n  '),
    );
  if (found.length === 0 || allowsExternal) return;
  const sentence = describeExternalVariables(
    found.map(({ variable }) => ({ service: 'the command', variable })),
    test,
  );
  throw new ClusterError('SERVICE_NOT_STARTED', `${sentence} Set the value with --env, or add --allow-external.`);
}
