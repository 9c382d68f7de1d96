import { expect, test } from 'vitest';
import type { FailureResultView } from '../contract/episode-views.ts';
import type { ClusterView } from '../contract/views.ts';
import { atLeast, exactly, none, upTo } from '../core/interval.ts';
import { ServiceExposure } from './service-exposure.ts';
import { selectFigures } from './service-figures.ts';
import { ServiceWatcher } from './service-watcher.ts';

const write = { clientId: 'rdkafka', topic: 'purchases', recordsPerSecond: 5, partitions: [0] };
const checkout = {
  name: 'checkout',
  processIds: [7],
  exitedMs: null,
  clients: [{ clientId: 'rdkafka' }],
  groupIds: ['carts'],
  readTopics: [],
  writtenTopics: ['purchases'],
};

function watch(...serviceWrites: object[]) {
  const groups = [{ groupId: 'carts', members: [], partitions: [] }];
  const view = { partitions: [], groups, services: [checkout], serviceWrites } as unknown as ClusterView;
  const watcher = new ServiceWatcher({ isConnected: () => true });
  watcher.observe(view, 0);
  const exposure = new ServiceExposure(watcher.services[0] ?? expect.fail('no service'), [1], view, 0);
  return {
    names: watcher.services.map(({ name }) => name),
    select(row: object, lost = none) {
      const result = { clients: [{ pauseMs: none, ...row }], totals: { lost, duplicated: none } };
      return selectFigures(exposure, [result as unknown as FailureResultView], true);
    },
  };
}

test('a connection whose process was not found is no second service, and its loss may be that of the known one', () => {
  const { names, select } = watch({ ...write, service: 'checkout' }, write);
  expect(names).toEqual(['checkout']);
  expect(select({ name: 'rdkafka', role: 'producer', lost: exactly(3) }, exactly(3)).lost).toEqual(upTo(3));
  expect(select({ name: 'billing', role: 'producer', lost: exactly(3) }, exactly(3)).lost).toEqual(none);
});

test('a client without a process is a service if no known one writes its topic', () => {
  expect(watch({ ...write, topic: 'clicks' }).names).toEqual(['checkout', 'rdkafka']);
});

test('a service that fetched inputs again may have written any number of duplicates', () => {
  const { select } = watch();
  expect(select({ name: 'carts', role: 'group', fetchedAgain: exactly(4) }).duplicated).toEqual(atLeast(0));
  expect(select({ name: 'carts', role: 'group', fetchedAgain: none }).duplicated).toEqual(none);
});
