// Refuses the command of a temporary drill if it would inherit the address of another cluster or of a remote database.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { describeExternalVariables } from '../../../main/contract/declared-services.ts';
import { formatList } from '../../../main/core/text/format.ts';
import { findCommandAddresses } from '../../../main/host/services/command-addresses.ts';
import type { ArgumentsOf } from '../command-table.ts';
import { integerOption, pairsOption } from '../options.ts';

const defaultBrokerCount = 3;

export function requireIsolatedCommand(values: ArgumentsOf<'run'>['values']): void {
  const parsed = { values, positionals: [] };
  // A command whose settings name a fixed port reaches the cluster if --port is that port.
  const port = integerOption(parsed, 'port') ?? 0;
  const length = port === 0 ? 0 : (integerOption(parsed, 'brokers') ?? defaultBrokerCount);
  const ownPorts = Array.from({ length }, (_, index) => port + index);
  const found = findCommandAddresses({ env: pairsOption('env', values.env), directory: process.cwd() }, ownPorts);
  const brokers = found.flatMap(({ kind, variable }) => (kind === 'brokers' ? variable : []));
  if (brokers.length > 0)
    throw new ClusterError(
      'SERVICE_NOT_STARTED',
      `the command would inherit the address of another cluster in ${formatList(brokers)}`,
      `add ${brokers.map((name) => `--env "${name}={bootstrap}"`).join(' ')}`,
    );
  if (found.length === 0 || values['allow-external']) return;
  const sentence = describeExternalVariables(found.map(({ variable }) => ({ service: 'the command', variable })));
  throw new ClusterError('SERVICE_NOT_STARTED', `${sentence} Set the value with --env, or add --allow-external.`);
}
