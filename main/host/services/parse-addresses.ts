// Reads the hosts out of the value of an environment variable. This module does no I/O.

/** `host` is in lower case, and an IPv6 address has no brackets. */
export type HostAddress = { readonly host: string; readonly port: number | null };

/** `scheme` is in lower case, and null for a bare list such as `a:9092,b:9092`. */
export type ParsedAddresses = { readonly scheme: string | null; readonly addresses: readonly HostAddress[] };

/** A longer value is a certificate or a document, and no address. */
const valueLengthMax = 4096;
const settingsLengthMax = 65_536;
const hostAndPort = /^(?:\[([\da-f:.]+)\]|(\w[\w.-]*))(?::(\d{1,5}))?$/i;
const schemePrefix = /^([a-z][\w+.-]*(?::[a-z][\w+.-]*)*):\/\//i;

function parseHost(text: string): HostAddress | null {
  const [, ipv6, name, port] = hostAndPort.exec(text) ?? [];
  const host = ipv6 ?? name;
  return host === undefined ? null : { host: host.toLowerCase(), port: port === undefined ? null : Number(port) };
}

/** Returns null unless every entry is a host. Each may repeat the scheme, and the list may be written as in JSON. */
function parseHosts(list: string): HostAddress[] | null {
  const entries = list.replace(/^\[\s*(?=["'])|(?<=["'])\s*\]$|["']/g, '').split(/[\s,;]+/);
  const hosts = entries.filter(Boolean).map((entry) => parseHost(entry.replace(schemePrefix, '')));
  return hosts.length > 0 && hosts.every((each) => each !== null) ? hosts : null;
}

function parseUrl(value: string): ParsedAddresses | null {
  const [prefix, scheme] = schemePrefix.exec(value) ?? [];
  if (prefix === undefined || scheme === undefined) return null;
  const rest = value.slice(prefix.length).replaceAll(prefix, '');
  // Many drivers accept a password with an unescaped "/" or "?", so such a user and password end at the last "@".
  const hasLogin = /^[^/?#;]*@|^[^/?#;:@]*:(?!\d+(?:[/?#;,]|$)).*@/.test(rest);
  const [beforeQuery = ''] = rest.split(/\?\w+=/);
  const authority = hasLogin ? rest.slice(beforeQuery.lastIndexOf('@') + 1) : rest;
  const [hosts = ''] = authority.split(/[/?#;\\]/);
  // For libpq, a host in the query replaces that of the URL.
  const [, queried = ''] = /[?&]host(?:addr)?=([^&#]+)/.exec(rest) ?? [];
  return { scheme: scheme.toLowerCase(), addresses: [hosts, queried].flatMap((each) => parseHosts(each) ?? []) };
}

/** Reads the forms of Go's MySQL driver, of Oracle's JDBC driver, and of libpq, PDO and ADO.NET. */
function parseConnectionString(value: string): ParsedAddresses | null {
  const namesDatabase = /(?:^|[;\s:])(?:dbname|database|initial catalog)\s*=/i.test(value);
  const [, host] =
    /@tcp\(([^)]+)\)\//.exec(value) ??
    /^jdbc:oracle:\w+:[^@]*@(?:\/\/)?([\w.-]+)/i.exec(value) ??
    (namesDatabase ? /(?:^|^\w+:|[;\s])(?:host|server|data source)\s*=\s*(?:tcp:)?([\w.:[\]-]+)/i.exec(value) : null) ??
    [];
  return host === undefined ? null : { scheme: 'jdbc', addresses: parseHosts(host) ?? [] };
}

/** Returns null if the value is no address. A connection string counts as a URL with the scheme `jdbc`. */
export function parseAddresses(text: string): ParsedAddresses | null {
  if (text.length > valueLengthMax) return null;
  const value = text.trim();
  const parsed = parseConnectionString(value) ?? parseUrl(value.replace(/^Endpoint=/i, ''));
  if (parsed !== null) return parsed;
  // StackExchange.Redis lists its options after the hosts.
  const addresses = parseHosts(value.replace(/,\s*\w+=.*/s, ''));
  return addresses === null ? null : { scheme: null, addresses };
}

function flatten(value: unknown, path: string): [string, string][] {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => flatten(each, `${path}.${key}`));
}

/** Returns the settings inside a value, which are a JSON object or options such as `-Dname=value`. */
export function parseSettings(text: string): Record<string, string> {
  if (text.length > settingsLengthMax) return {};
  const options = text.matchAll(/(?:^|\s)["']?(?:-D|--)([\w.-]+)=["']?([^\s"']+)/g);
  if (!/^\s*\{/.test(text)) return Object.fromEntries(options.map(([, name = '', value = '']) => [name, value]));
  try {
    return Object.fromEntries(flatten(JSON.parse(text), ''));
  } catch {
    return {};
  }
}
