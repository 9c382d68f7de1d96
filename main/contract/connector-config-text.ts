// Reads a connector's config from JSON, for the editor and for `highwater connector create`. The module does no I/O.

import { jsonMembers } from '../serde/json/exact-json.ts';
import type { ConnectorConfig } from './connect-views.ts';

export type ParsedConnectorConfig = { readonly config: ConnectorConfig } | { readonly problem: string };

/**
 * Parses a connector config in either form of Connect's REST API: a flat object, or `{"name": …, "config": {…}}`.
 * Numbers and booleans become strings, as they do in Connect. Error messages never quote a value, which could be a
 * password.
 */
export function parseConnectorConfig(text: string): ParsedConnectorConfig {
  const outer = jsonMembers(text);
  if (outer === null) return { problem: 'the config is not a valid JSON object' };
  const wrapped = jsonMembers(outer.find(({ name }) => name === 'config')?.text ?? '');
  const members = wrapped === null ? outer : [...outer.filter(({ name }) => name === 'name'), ...wrapped];
  const config = new Map<string, string>();
  for (const { name, text: json } of members) {
    if (json === 'null') continue;
    if (/^[[{]/.test(json)) return { problem: `${name} must be a string, a number or a boolean` };
    const value = json.startsWith('"') ? String(JSON.parse(json)) : json;
    if ((config.get(name) ?? value) !== value) return { problem: `${name} has two different values` };
    config.set(name, value);
  }
  return { config: Object.fromEntries(config) };
}

const leadingKeys = ['name', 'connector.class'];

/**
 * Sorts a config by key, with the connector's name and class first, because Connect returns the keys in hash table
 * order.
 */
export function sortConnectorConfig(config: ConnectorConfig): ConnectorConfig {
  const rank = (key: string): number => (leadingKeys.includes(key) ? leadingKeys.indexOf(key) : leadingKeys.length);
  return Object.fromEntries(
    Object.entries(config).toSorted(([a], [b]) => rank(a) - rank(b) || a.localeCompare(b, 'en')),
  );
}
