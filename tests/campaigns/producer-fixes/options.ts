// The command line that run.ts describes, and the setup that the parts of the campaign derive from it.

import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { assert } from '../../../main/core/assert.ts';
import type * as embed from '../../../main/host/embed.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import type { Tools } from './programs.ts';

export const { values: options } = parseArgs({
  options: {
    part: { type: 'string' },
    age: { type: 'string', default: '0' },
    directory: { type: 'string' },
    rounds: { type: 'string', default: '1' },
    only: { type: 'string' },
    port: { type: 'string' },
    engine: { type: 'string', multiple: true, default: ['highwater', 'apache-kafka@4.3.1'] },
    clusters: { type: 'string', default: '3' },
  },
});
assert([undefined, 'failovers', 'outage', 'pause'].includes(options.part), 'a --part of failovers, outage or pause');

const temporary = createTemporaryDirectory();

export const removeTemporaryDirectory = (): void => temporary.remove();

/** Each set of releases is installed in its own `folder`. */
export const locateTools = (folder: string): Tools => ({
  directory: join(resolve(options.directory ?? temporary.path), folder),
});

export async function startCampaignCluster(
  overrides: embed.StartClusterOptions = {},
  portOffset = 0,
): Promise<embed.RunningCluster> {
  const { startCluster } = (await import(new URL('../../../dist/embed.js', import.meta.url).href)) as typeof embed;
  return startCluster({
    // With Kafka's session timeout, a failover outlasts the request timeouts and the retries of some libraries.
    configs: { 'broker.session.timeout.ms': '9000', 'min.insync.replicas': '2' },
    ...(options.port !== undefined && { port: Number(options.port) + portOffset }),
    ...overrides,
  });
}
