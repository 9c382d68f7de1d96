// Reads and writes asked-versions.json, which lists the API versions that each third-party client requested. The last
// column of docs/reference/protocol.md is generated from that list.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';

/** The requested versions, keyed by API name. */
export type RequestedVersions = Readonly<Record<string, readonly number[]>>;

const file = (): string => join(findProjectRoot(), 'tests/campaigns/compatibility/asked-versions.json');

/**
 * Returns the API versions that each client requested. A key names the client and its release, such as "kafkajs 2.2.4".
 */
export function readRequestedVersions(): Readonly<Record<string, RequestedVersions>> {
  return JSON.parse(readFileSync(file(), 'utf8')) as Record<string, RequestedVersions>;
}

/** Saves the API versions that a client requested, replacing the entry for any other release of that client. */
export function saveRequestedVersions(client: string, requested: RequestedVersions): void {
  const [name = ''] = client.split(' ');
  const others = Object.entries(readRequestedVersions()).filter(([each]) => each.split(' ')[0] !== name);
  const rows = [...others, [client, requested] as const].sort(([a], [b]) => a.localeCompare(b));
  const lines = rows.map(([each, versions]) => {
    const apis = Object.entries(versions).map(([api, list]) => `    ${JSON.stringify(api)}: [${list.join(', ')}]`);
    return `  ${JSON.stringify(each)}: {\n${apis.join(',\n')}\n  }`;
  });
  writeFileSync(file(), `{\n${lines.join(',\n')}\n}\n`);
}
