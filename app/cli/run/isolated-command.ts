// Refuses the command of a temporary drill or a probe if it would inherit the address of another cluster or database.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { describeExternalVariables } from '../../../main/contract/declared-services.ts';
import { formatList } from '../../../main/core/text/format.ts';
import { findCommandAddresses } from '../../../main/host/services/command-addresses.ts';

type CommandSurroundings = {
  readonly env: Readonly<Record<string, string>>;
  /** A command whose settings name a fixed port reaches the cluster if --port is that port. 0 picks free ports. */
  readonly firstPort: number;
  readonly brokerCount?: number | undefined;
  readonly allowsExternal: boolean;
};

export function requireIsolatedCommand({ env, firstPort, brokerCount = 3, allowsExternal }: CommandSurroundings): void {
  const ownPorts = Array.from({ length: firstPort === 0 ? 0 : brokerCount }, (_, index) => firstPort + index);
  const found = findCommandAddresses({ env, directory: process.cwd() }, ownPorts);
  const brokers = found.flatMap(({ kind, variable }) => (kind === 'brokers' ? variable : []));
  if (brokers.length > 0)
    throw new ClusterError(
      'SERVICE_NOT_STARTED',
      `the command would inherit the address of another cluster in ${formatList(brokers)}`,
      `add ${brokers.map((name) => `--env "${name}={bootstrap}"`).join(' ')}`,
    );
  if (found.length === 0 || allowsExternal) return;
  const sentence = describeExternalVariables(found.map(({ variable }) => ({ service: 'the command', variable })));
  throw new ClusterError('SERVICE_NOT_STARTED', `${sentence} Set the value with --env, or add --allow-external.`);
}
