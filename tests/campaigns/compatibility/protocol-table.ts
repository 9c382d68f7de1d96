// Generates docs/reference/protocol.md. It compares the API versions that Highwater and Kafka 4.3.1 advertise on their
// client and controller listeners.

import { listKafkaAdvertisedVersions, apis } from '../../../main/wire/protocol/api-keys.ts';
import { apiVersionsApi } from '../../../main/wire/protocol/messages/api-versions.ts';
import { readRequestedVersions } from './asked-versions.ts';
import { RawClient } from '../../support/raw-client.ts';

type Ranges = ReadonlyMap<number, string>;

export async function renderProtocolTable(clientAddress: string, controllerAddress: string): Promise<string> {
  const onClient = await fetchAdvertisedRanges(clientAddress);
  const onController = await fetchAdvertisedRanges(controllerAddress);
  const kafka = { client: kafkaRanges('broker'), controller: kafkaRanges('controller') };
  const listed = [...apis]
    .sort((a, b) => a.key - b.key)
    .filter(({ key }) => kafka.client.has(key) || kafka.controller.has(key));
  const entries: Record<'both' | 'client' | 'controller', string[]> = { both: [], client: [], controller: [] };
  for (const { key, name } of listed) {
    const client = formatRange(onClient.get(key), kafka.client.get(key));
    const controller = formatRange(onController.get(key), kafka.controller.get(key));
    const formatEntry = (range: string): string => `${name} ${range}${formatVersionsInUse(name)}`;
    if (client === controller) entries.both.push(formatEntry(client));
    else {
      if (client !== '–') entries.client.push(formatEntry(client));
      if (controller !== '–') entries.controller.push(formatEntry(controller));
    }
  }
  return [
    '# Protocol',
    '',
    '`npm run campaign -- protocol-table` lists every API of Apache Kafka 4.3.1 with the versions that a running Highwater broker advertises, and a test keeps this page current.',
    'A range that differs from Kafka’s is followed by Kafka’s in parentheses. Brackets hold the versions that [third-party clients](../../tests/campaigns/figures/compatibility.md) used',
    '(`npm run campaign -- clients --versions`).',
    '',
    '| listener | APIs |',
    '|---|---|',
    ...Object.entries(entries).map(([listener, texts]) => `| ${listener} | ${texts.join('; ')} |`),
    '',
  ].join('\n');
}

function formatRange(highwater = '–', kafka = '–'): string {
  return highwater === kafka ? highwater : `${highwater} (${kafka})`;
}

function formatVersionsInUse(apiName: string): string {
  const versions = new Set(Object.values(readRequestedVersions()).flatMap((byApi) => byApi[apiName] ?? []));
  return versions.size === 0 ? '' : ` [${[...versions].sort((a, b) => a - b).join(', ')}]`;
}

async function fetchAdvertisedRanges(address: string): Promise<Ranges> {
  const client = await RawClient.connect(address);
  const { apiKeys } = await client.request(apiVersionsApi, 3, {
    clientSoftwareName: 'table',
    clientSoftwareVersion: '1',
  });
  client.close();
  return new Map(apiKeys.map(({ apiKey, minVersion, maxVersion }) => [apiKey, rangeText(minVersion, maxVersion)]));
}

function kafkaRanges(listener: 'broker' | 'controller'): Ranges {
  return new Map(
    listKafkaAdvertisedVersions(listener).map(({ api, versions }) => [api.key, rangeText(versions.min, versions.max)]),
  );
}

function rangeText(min: number, max: number): string {
  return min === max ? String(min) : `${min}–${max}`;
}
