import { expect, test } from 'vitest';
import type { ClusterView } from '../contract/views.ts';
import { describeService, selectServices, withAbsent } from './describe-services.ts';
import { WatchedService } from './watched-service.ts';

test('a drill lists every declared service except the traffic, and says which of the absent ones are stopped', () => {
  const watched = ['orders', 'load'].map((name, id) => new WatchedService(id, name, 0));
  for (const service of watched) service.writtenTopics.add('orders');
  const processes = { orders: [1], load: [2], starting: [3], crashed: [] };
  const declaredServices = Object.entries(processes).map(([name, processIds]) => ({ name, processIds }));
  const criteria = { names: [], maxWaitMs: null, isStrict: false, unchecked: [], traffic: ['load'] };
  const present = selectServices(watched, criteria).map((each) => describeService(each, {}));
  const rows = withAbsent(present, criteria, { declaredServices } as unknown as ClusterView);
  expect(rows.map(({ name, presence, isStopped }) => [name, presence, isStopped])).toEqual([
    ['orders', 'present', undefined],
    ['starting', 'absent', undefined],
    ['crashed', 'absent', true],
  ]);
});
