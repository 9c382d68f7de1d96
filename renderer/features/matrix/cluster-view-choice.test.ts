import { expect, test } from 'vitest';
import { testTopic } from '../../state/fixtures.test-data.ts';
import { requestedView, defaultViewForClusterSize } from './cluster-view-choice.ts';

test('an address with a table parameter shows the table, unless it names the stage', () => {
  expect(requestedView({})).toBeNull();
  for (const query of [{ filter: 'orders' }, { show: 'offline' }, { network: 'shown' }]) {
    expect(requestedView(query)).toBe('table');
    expect(requestedView({ ...query, view: 'stage' })).toBe('stage');
  }
});

test('a small cluster opens on the stage, however many internal partitions it has', () => {
  expect(
    defaultViewForClusterSize({ brokers: [], topics: [testTopic('orders', 6), testTopic('__offsets', 500, true)] }),
  ).toBe('stage');
  expect(defaultViewForClusterSize({ brokers: [], topics: [testTopic('orders', 500)] })).toBe('table');
});
