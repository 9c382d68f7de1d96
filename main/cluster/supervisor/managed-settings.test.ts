import { expect, test } from 'vitest';
import { listOverriddenSettingWarnings } from './managed-settings.ts';
import { buildTestTopology } from './topology.test-kit.ts';

test('broker.id always causes a warning, and a setting that takes effect never does', () => {
  expect(listOverriddenSettingWarnings({ 'broker.id': '7', 'num.partitions': '2' }, buildTestTopology())).toEqual([
    'broker.id is ignored: brokers are numbered from 1',
  ]);
});

test('broker.rack causes a warning only if a broker has its own rack', () => {
  const configs = { 'broker.rack': 'z' };
  expect(listOverriddenSettingWarnings(configs, buildTestTopology())).toEqual([]);
  expect(listOverriddenSettingWarnings(configs, buildTestTopology({}, 'a'))).toEqual([
    expect.stringMatching(/^broker\.rack is ignored .*--racks/),
  ]);
});

test('ssl.client.auth causes a warning if the TLS listener uses another value', () => {
  const configs = { 'ssl.client.auth': 'required' };
  expect(listOverriddenSettingWarnings(configs, buildTestTopology({ secured: { tls: {} } }))).toEqual([
    'ssl.client.auth is ignored: the TLS listener uses "none"; set it with --client-auth',
  ]);
  const matching = buildTestTopology({ secured: { tls: { clientAuth: 'required' } } });
  expect(listOverriddenSettingWarnings(configs, matching)).toEqual([]);
});
