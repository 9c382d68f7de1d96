// Tests listener configuration (bound and advertised endpoints, and the inter-broker listener) and JAAS parsing.

import { describe, expect, it } from 'vitest';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { buildBrokerProperties, type Topology } from '../../cluster/supervisor/topology.ts';
import { parseJaasConfig } from './jaas-config.ts';
import { resolveListeners } from './listener-config.ts';

const base = {
  'node.id': '1',
  'controller.listener.names': 'CONTROLLER',
  'inter.broker.listener.name': 'PLAINTEXT',
  listeners: 'PLAINTEXT://127.0.0.1:1,CONTROLLER://127.0.0.1:2,OUTSIDE://127.0.0.1:3',
  'advertised.listeners': 'PLAINTEXT://127.0.0.1:1,OUTSIDE://example:33',
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:SASL_PLAINTEXT',
};

const listeners = (changes: Record<string, string> = {}) =>
  resolveListeners(new BrokerSettings({ ...base, ...changes }));

describe('resolveListeners', () => {
  it('advertises each listener with its own name, address and protocol', () => {
    expect(listeners().endpoints).toEqual([
      { name: 'PLAINTEXT', host: '127.0.0.1', port: 1, securityProtocol: 0 },
      { name: 'OUTSIDE', host: 'example', port: 33, securityProtocol: 2 },
    ]);
    expect(listeners().clients).toEqual([
      { name: 'PLAINTEXT', host: '127.0.0.1', port: 1, protocol: 'PLAINTEXT' },
      { name: 'OUTSIDE', host: '127.0.0.1', port: 3, protocol: 'SASL_PLAINTEXT' },
    ]);
  });

  it.each([
    ['SSL', 1],
    ['SASL_PLAINTEXT', 2],
    ['SASL_SSL', 3],
  ])('supports the %s protocol', (protocol, number) => {
    const map = `PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:${protocol}`;
    const { clients, endpoints } = listeners({ 'listener.security.protocol.map': map });
    expect(clients[1]).toMatchObject({ name: 'OUTSIDE', protocol });
    expect(endpoints[1]).toMatchObject({ name: 'OUTSIDE', securityProtocol: number });
  });

  it('selects the inter-broker listener by name or by security protocol', () => {
    expect(listeners({ 'inter.broker.listener.name': 'OUTSIDE' }).interBroker).toMatchObject({ port: 3 });
    const { 'inter.broker.listener.name': _, ...unnamed } = base;
    expect(resolveListeners(new BrokerSettings(unnamed)).interBroker).toMatchObject({ name: 'PLAINTEXT' });
    const sealed = {
      ...unnamed,
      listeners: 'SSL://127.0.0.1:1,CONTROLLER://127.0.0.1:2',
      'advertised.listeners': 'SSL://127.0.0.1:1',
      'listener.security.protocol.map': 'SSL:SSL,CONTROLLER:SSL',
      'security.inter.broker.protocol': 'SSL',
    };
    const { interBroker, controllerEndpoint } = resolveListeners(new BrokerSettings(sealed));
    expect(interBroker).toMatchObject({ name: 'SSL', protocol: 'SSL' });
    expect(controllerEndpoint).toEqual({ name: 'CONTROLLER', host: '127.0.0.1', port: 2, securityProtocol: 1 });
  });

  it.each([
    [{ 'inter.broker.listener.name': 'NOWHERE' }, /inter-broker listener NOWHERE/],
    [{ 'security.inter.broker.protocol': 'PLAINTEXT' }, /Only one of inter.broker.listener.name and security/],
    [{ listeners: 'CONTROLLER://127.0.0.1:2' }, /must name one listener for clients/],
    [{ 'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT' }, /No security protocol/],
    [{ 'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:TLS' }, /No enum constant/],
    [
      { 'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:constructor' },
      /No enum constant/,
    ],
  ])('rejects %o', (changes, message) => {
    expect(() => listeners(changes)).toThrow(message);
  });
});

describe('parseJaasConfig', () => {
  it('skips comments outside quoted values', () => {
    const text = 'a.Plain required /* user_old="x"; */ user_a="//a/*b*/" // user_b="b"\n; // end';
    expect(parseJaasConfig(text)).toEqual([{ className: 'a.Plain', options: new Map([['user_a', '//a/*b*/']]) }]);
  });

  it('parses modules, quoted values and escapes like Kafka', () => {
    const text = 'a.Plain required\n user_alice="a\\"b;c" user_bob=plain\n; b.Other OPTIONAL \'x y\'="1";';
    expect(parseJaasConfig(text)).toEqual([
      {
        className: 'a.Plain',
        options: new Map([
          ['user_alice', 'a"b;c'],
          ['user_bob', 'plain'],
        ]),
      },
      { className: 'b.Other', options: new Map([['x y', '1']]) },
    ]);
  });

  it.each([
    ['a.Plain', /control flag not specified/],
    ['a.Plain always;', /Invalid login module control flag 'always'/],
    ['a.Plain required user_alice;', /Value not specified for key 'user_alice'/],
    ['a.Plain required user_alice=;', /Value not specified for key 'user_alice'/],
    ['a.Plain required user_alice="x"', /not terminated by semi-colon/],
    ['a.Plain required user_alice="x', /Unexpected exception/],
    ['', /Login module not specified/],
  ])('rejects %j', (text, message) => {
    expect(() => parseJaasConfig(text)).toThrow(message);
  });

  it('parses the JAAS config that `highwater up --user` generates, including passwords with special characters', () => {
    const broker = { id: 1, port: 1, controllerPort: 2, securedPort: 3, rack: null };
    const topology: Topology = {
      formatVersion: 1,
      clusterId: 'c',
      profile: 'laptop',
      host: '127.0.0.1',
      brokers: [broker],
      configs: {},
      secured: { users: { alice: 'a"b\\c;=', 'bob b': ' ' } },
    };
    const properties = buildBrokerProperties(topology, broker, ['/logs'], {
      brokerFile: '/broker.pem',
      authorityFile: '/ca.pem',
    });
    const text = properties['listener.name.sasl_plaintext.plain.sasl.jaas.config'] ?? '';
    expect(parseJaasConfig(text)[0]?.options).toEqual(
      new Map([
        ['user_alice', 'a"b\\c;='],
        ['user_bob b', ' '],
        ['useScramCredentials', 'true'],
      ]),
    );
    expect(resolveListeners(new BrokerSettings(properties)).clients[1]).toEqual({
      name: 'SASL_PLAINTEXT',
      host: '127.0.0.1',
      port: 3,
      protocol: 'SASL_PLAINTEXT',
    });
  });
});
