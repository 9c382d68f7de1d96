// Fuzzes `testConnection`, the connection check behind `highwater doctor`, with and without SASL. The check must
// produce a report even though the broker's responses are corrupted. The network and name lookups are simulated.

import { SimulatedCluster } from '../../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import { testConnection } from '../../../../main/cluster/external/connection-test.ts';
import type { ConnectionReport } from '../../../../main/contract/connection-views.ts';
import type { Random } from '../../../../main/runtime/runtime.ts';
import type { SaslCredentials } from '../../../../main/wire/net/sasl/sasl-client.ts';
import { clientPortOf } from '../../../simulation/ports.ts';
import { FuzzFinding, pickRandom, type FuzzTarget } from '../fuzz-target.ts';
import { singleBrokerSettings } from './single-broker.ts';
import { ResponseCorrupter, createResponseCorruptingNetwork } from './response-corrupter.ts';
import { CrashAndStallMonitor } from './health-monitor.ts';

const doctorNode = 50;
const tests = 150;

const plain = 'org.apache.kafka.common.security.plain.PlainLoginModule';
const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule';
const withLogin = {
  ...singleBrokerSettings,
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
  'sasl.mechanism.inter.broker.protocol': 'PLAIN',
  'listener.name.plaintext.plain.sasl.jaas.config': `${plain} required username="node" password="inside" user_node="inside";`,
  'listener.name.plaintext.scram-sha-512.sasl.jaas.config': `${scram} required;`,
};
const logins: readonly SaslCredentials[] = [
  { mechanism: 'PLAIN', user: 'node', password: 'inside' },
  { mechanism: 'SCRAM-SHA-512', user: 'node', password: 'inside' },
];

async function run(random: Random): Promise<number> {
  const watch = new CrashAndStallMonitor();
  const corrupter = new ResponseCorrupter(random);
  const wantsLogin = random.below(2) === 0;
  const cluster = new SimulatedCluster(
    random.below(1e9),
    1,
    wantsLogin ? withLogin : singleBrokerSettings,
    logins[0] ?? null,
  );
  cluster.afterEvent = () => watch.afterEvent(cluster.world.nowMs);
  await cluster.startAll();
  const { clock, random: dice, network } = cluster.world.runtimeFor(doctorNode);
  const settings = { bootstrap: [{ host: 'node-1', port: clientPortOf(1) }], tls: null };
  await watch.monitor(async () => {
    for (let count = 0; count < tests; count++) {
      const credentials = wantsLogin && random.below(10) > 0 ? pickRandom(random, logins) : null;
      corrupter.oneIn = 1 + random.below(4);
      const report: Promise<ConnectionReport> = testConnection({
        runtime: { clock, random: dice, network: createResponseCorruptingNetwork(network, corrupter) },
        settings: { ...settings, credentials, protocol: credentials === null ? 'PLAINTEXT' : 'SASL_PLAINTEXT' },
        timeoutMs: 1000,
        lookups: { resolve: () => Promise.resolve(['127.0.0.1']), acceptsTls: () => Promise.resolve(false) },
      });
      const { steps } = await cluster.world.settle(report, 600_000).catch((error: unknown) => {
        throw new FuzzFinding(`no report: ${String(error)}\nafter ${corrupter.last.join('\n')}`, { cause: error });
      });
      if (steps.length === 0) throw new FuzzFinding('a report without a step');
      watch.check(corrupter);
    }
  });
  watch.check(corrupter);
  return corrupter.count;
}

export const connectionTestFuzzTarget: FuzzTarget = { name: 'answers:doctor', run };
