// Chooses the proxy for an HTTP request from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`. As in curl, the lower-case
// variables take precedence. As in Go and Chromium, loopback addresses are reached directly by default.

import { BlockList, isIP } from 'node:net';
import { NetworkError } from '../runtime.ts';

/** The proxy is misconfigured, cannot be reached or refuses the request. The server was not contacted. */
export class ProxyError extends NetworkError {}

/** If `NO_PROXY` contains this entry, loopback requests use the proxy too, as in Chromium. */
const proxyLoopback = '<-loopback>';

/**
 * Returns the proxy's URL, or null for a direct connection. Throws NetworkError if the proxy variable is not an HTTP or
 * HTTPS address.
 */
export function selectProxy(url: URL, environment: NodeJS.ProcessEnv = process.env): URL | null {
  const variable = (name: string): string => (environment[name.toLowerCase()] || environment[name] || '').trim();
  const name = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const given = variable(name);
  if (given === '') return null;
  const exceptions = variable('NO_PROXY')
    .toLowerCase()
    .split(/[\s,;]+/);
  const host = normalizeHostName(url);
  const port = url.port || (url.protocol === 'https:' ? '443' : '80');
  if (isLoopback(host) && !exceptions.includes(proxyLoopback)) return null;
  if (exceptions.some((entry) => matchesException(entry, host, port))) return null;
  const text = given.includes('://') ? given : `http://${given}`;
  if (URL.canParse(text) && /^https?:\/\//i.test(text)) return new URL(text);
  // Leave the proxy URL out of the error message, because it may contain a password.
  throw new ProxyError('unreachable', `${name} is not the address of an HTTP proxy: set it to http://host:port`);
}

/** Returns the host name without the brackets of an IPv6 address or the trailing dot of an absolute name. */
export function normalizeHostName({ hostname }: URL): string {
  return hostname.replaceAll(/^\[|\]$|\.$/g, '');
}

function isLoopback(host: string): boolean {
  return /^(?:(?:.+\.)?localhost|127\.\d+\.\d+\.\d+|::1|0\.0\.0\.0)$/.test(host);
}

/**
 * Whether a `NO_PROXY` entry matches the host and port. An entry is `*`, a CIDR range, or an address or domain with an
 * optional port. A domain also matches its subdomains.
 */
function matchesException(entry: string, host: string, port: string): boolean {
  if (entry === '*') return true;
  if (entry.includes('/')) return isInRange(host, entry);
  const [, name = entry, onlyPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  const domain = name.replaceAll(/^\*?\.|^\[|\]$|\.$/g, '');
  return domain !== '' && onlyPort === port && (host === domain || (isIP(host) === 0 && host.endsWith(`.${domain}`)));
}

function isInRange(host: string, range: string): boolean {
  const [, network = '', bits = ''] = /^(.+)\/(\d+)$/.exec(range) ?? [];
  const version = isIP(network);
  if (version === 0 || version !== isIP(host) || Number(bits) > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const ranges = new BlockList();
  ranges.addSubnet(network, Number(bits), family);
  return ranges.check(host, family);
}
