import { expect, test } from 'vitest';
import type { SecuredAccess } from '../security/secured-access.ts';
import { TlsDirectory } from '../security/tls-material.ts';
import { buildSecuredListenerView } from './secured-view.ts';
import { buildTestTopology } from './topology.test-kit.ts';

function clientAuthOf(secured: SecuredAccess, configs: Readonly<Record<string, string>> = {}) {
  return buildSecuredListenerView(buildTestTopology({ secured, configs }), new TlsDirectory('/tls'), null)?.tls
    ?.clientAuth;
}

test('client certificates are reported as requested if the brokers identify themselves with certificates', () => {
  expect(clientAuthOf({ tls: {}, betweenNodes: {} })).toBe('requested');
  expect(clientAuthOf({ tls: { clientAuth: 'required' }, betweenNodes: {} })).toBe('required');
  expect(clientAuthOf({ tls: {}, betweenNodes: {}, users: { alice: 'secret' } })).toBe('none');
  expect(clientAuthOf({ tls: {} })).toBe('none');
});

test('the reported client authentication follows a listener-prefixed config', () => {
  expect(clientAuthOf({ tls: {} }, { 'listener.name.ssl.ssl.client.auth': 'REQUIRED' })).toBe('required');
  expect(clientAuthOf({ tls: {} }, { 'listener.name.sasl_ssl.ssl.client.auth': 'required' })).toBe('none');
});
