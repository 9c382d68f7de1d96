import { expect, test } from 'vitest';
import { checkBrokerConfigs, listIgnoredConfigWarnings } from './check-broker-configs.ts';

const problemsOf = (name: string, value: string) =>
  checkBrokerConfigs({ [name]: value }).map(({ message, severity }) => `${severity}: ${message}`);

test('an unknown config gives a warning with the closest known name', () => {
  expect(problemsOf('log.retention', '5')).toEqual([
    'warning: Kafka does not recognize broker config log.retention and ignores it; did you mean log.retention.ms?',
  ]);
  expect(problemsOf('log.retention.ms', '5')).toEqual([]);
});

test('authorizer and plugin configs are accepted', () => {
  for (const name of ['super.users', 'allow.everyone.if.no.acl.found', 'config.providers.file.class']) {
    expect(problemsOf(name, 'true')).toEqual([]);
  }
});

test('listener-prefixed configs are validated like their base configs', () => {
  expect(problemsOf('listener.name.ssl.ssl.keystore.location', '/certificates/broker.pem')).toEqual([]);
  expect(problemsOf('listener.name.sasl_plaintext.plain.sasl.jaas.config', 'required;')).toEqual([]);
  const ofMechanism = 'listener.name.sasl_plaintext.oauthbearer.sasl.oauthbearer.jwks.endpoint.url';
  expect(problemsOf(ofMechanism, 'https://issuer.example/keys')).toEqual([]);
  expect(problemsOf('listener.name.ssl.max.connections', 'many')).toEqual([expect.stringContaining('error: ')]);
  expect(problemsOf('listener.name.ssl.nonsense', '1')).toEqual([expect.stringContaining('warning: ')]);
});

test('one warning names the configs that only Apache Kafka would apply', () => {
  const applied = { 'log.cleaner.dedupe.buffer.size': '4000000', 'log.retention.ms': '5' };
  const configs = { ...applied, 'log.initial.task.delay.ms': '1', 'num.io.threads': '2', 'unknown.threads': '1' };
  expect(listIgnoredConfigWarnings(configs)).toEqual([
    'Highwater’s brokers accept but ignore log.initial.task.delay.ms, num.io.threads',
  ]);
  expect(listIgnoredConfigWarnings(applied)).toEqual([]);
  expect(listIgnoredConfigWarnings(configs, 'apache-kafka')).toEqual([]);
});
