// Tests that a broker refuses to start if a numeric setting of one of its listeners is not a number.

import { expect, it } from 'vitest';
import { SimulatedCluster } from '../simulated/simulated-cluster.test-kit.ts';

const prefix = 'listener.name.secured.';
const oauthbearerPackage = 'org.apache.kafka.common.security.oauthbearer';
const properties = {
  listeners: 'PLAINTEXT://node-1:9092,SECURED://node-1:9094,CONTROLLER://node-1:9093',
  'advertised.listeners': 'PLAINTEXT://node-1:9092,SECURED://node-1:9094',
  'controller.quorum.voters': '1@node-1:9093',
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,SECURED:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'sasl.enabled.mechanisms': 'OAUTHBEARER',
  'sasl.oauthbearer.jwks.endpoint.url': 'file:///keys.json',
  [`${prefix}oauthbearer.sasl.jaas.config`]: `${oauthbearerPackage}.OAuthBearerLoginModule required;`,
  [`${prefix}oauthbearer.sasl.server.callback.handler.class`]: `${oauthbearerPackage}.OAuthBearerValidatorCallbackHandler`,
};

it.each([
  'sasl.oauthbearer.clock.skew.seconds',
  'oauthbearer.sasl.oauthbearer.clock.skew.seconds',
  'sasl.oauthbearer.jwks.endpoint.refresh.ms',
  'connections.max.reauth.ms',
  'oauthbearer.connections.max.reauth.ms',
  'sasl.server.max.receive.size',
  'max.connections',
])('rejects a listener’s %s that is not a number', async (name) => {
  const cluster = new SimulatedCluster(1, 1, { ...properties, [prefix + name]: '30s' });
  cluster.world.runtimeFor(1).disk.writeFileAtomic('/keys.json', Buffer.from('{"keys":[]}'));
  await expect(cluster.startAll()).rejects.toThrow(/^Invalid value 30s for configuration \S+: Not a number$/);
});
