// Checks which reads and writes share a row of a timeline.

import { expect, test } from 'vitest';
import type { ServiceView } from '../../contract/service-views.ts';
import { buildServiceRows } from './service-rows.ts';

const tracks = (['group', 'producer'] as const).map((role) => ({
  history: { role, name: 'billing', periods: [] },
  figures: new Map(),
}));
const listLanes = (services: ServiceView[]) => buildServiceRows(tracks, [], services).clientLanes.map(({ id }) => id);
const billing = (groupIds: string[]): ServiceView => ({
  name: 'billing',
  program: 'billing.js',
  processIds: [7],
  exitedMs: null,
  clients: [],
  groupIds,
  writtenTopics: ['invoices'],
  readTopics: [],
});

test('a service has its reads and its writes in one row', () => {
  expect(listLanes([billing(['billing'])])).toEqual(['reads-billing', 'writes-billing']);
});

test('a writer does not get the reads of a group that only has the same name', () => {
  expect(listLanes([billing([])])).toEqual(['reads-billing (group)', 'writes-billing']);
  expect(listLanes([])).toEqual(['reads-billing (group)', 'writes-billing']);
});
