// Saves a drill of the campaign, its history and the truths of its services as test data.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { ServiceDrill } from '../../../main/contract/service-drill.ts';
import { services } from './truths.ts';

const target = join(import.meta.dirname, '../../../main/service-drill/promises/recorded-histories');

export function recordHistory(name: string, dataDirectory: string): void {
  const folder = join(dataDirectory, 'highwater/failures');
  const read = (suffix: string): Buffer =>
    readFileSync(join(folder, readdirSync(folder).find((each) => each.endsWith(suffix)) ?? suffix));
  const drill = JSON.parse(read('.hwservices.json').toString()) as ServiceDrill;
  const history: unknown = JSON.parse(gunzipSync(read('.hwhistory.json.gz')).toString());
  const drilled = services.filter((service) => drill.services.some((each) => each.name === service.name));
  const truths = Object.fromEntries(drilled.map((service) => [service.name, service.truth]));
  writeFileSync(join(target, `${name}.json.gz`), gzipSync(JSON.stringify({ truths, drill, history }), { level: 9 }));
}
