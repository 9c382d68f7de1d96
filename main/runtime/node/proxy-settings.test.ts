import { expect, test } from 'vitest';
import { selectProxy } from './proxy-settings.ts';

const proxyOf = (url: string, environment: NodeJS.ProcessEnv) => selectProxy(new URL(url), environment)?.host ?? null;

test('uses HTTPS_PROXY or HTTP_PROXY according to the URL, and prefers the lower-case variable', () => {
  const environment = { HTTPS_PROXY: 'a.example:1', https_proxy: 'http://b.example:2', HTTP_PROXY: 'c.example:3' };
  expect(proxyOf('https://x.example', environment)).toBe('b.example:2');
  expect(proxyOf('http://x.example', environment)).toBe('c.example:3');
  expect(proxyOf('http://x.example', { HTTPS_PROXY: 'a.example:1' })).toBeNull();
});

test.each([
  ['https://localhost:8081', '', true],
  ['https://[::1]:8081', '', true],
  ['https://a.corp.example', '*', true],
  ['https://a.corp.example', 'other.example, .CORP.example', true],
  ['https://corp.example', '*.corp.example', true],
  ['https://notcorp.example', 'corp.example', false],
  ['https://corp.example', 'corp.example:443', true],
  ['https://corp.example:8081', 'corp.example:443', false],
  ['https://192.0.2.7', '192.0.2.0/24', true],
  ['https://198.51.100.7', '192.0.2.0/24,7,192.0.2.0/99', false],
  ['https://[2001:db8::1]', '2001:db8::1', true],
])('for %s with NO_PROXY=%s, connects directly: %s', (url, NO_PROXY, isDirect) => {
  expect(proxyOf(url, { HTTPS_PROXY: 'proxy.example:3128', NO_PROXY }) === null).toBe(isDirect);
});

test('rejects a SOCKS proxy and keeps its password out of the error message', () => {
  expect(() => proxyOf('https://x.example', { HTTPS_PROXY: 'socks5://ann:secret@proxy.example' })).toThrow(
    /^HTTPS_PROXY is not the address of an HTTP proxy: set it to http:\/\/host:port$/,
  );
});
