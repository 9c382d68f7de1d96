import { expect, test } from 'vitest';
import { testTopic } from '../../state/fixtures.test-data.ts';
import { requestedView, defaultViewForClusterSize } from './cluster-view-choice.ts';

test('requestedView returns the table view for a URL with a table parameter, unless the URL has view=stage', () => {
  expect(requestedView({})).toBeNull();
  for (const query of [{ filter: 'orders' }, { show: 'offline' }, { network: 'shown' }]) {
    expect(requestedView(query)).toBe('table');
    expect(requestedView({ ...query, view: 'stage' })).toBe('stage');
  }
});

test('a small cluster opens in the stage view, regardless of its number of internal partitions', () => {
  expect(
    defaultViewForClusterSize({ brokers: [], topics: [testTopic('orders', 6), testTopic('__offsets', 500, true)] }),
  ).toBe('stage');
  expect(defaultViewForClusterSize({ brokers: [], topics: [testTopic('orders', 500)] })).toBe('table');
});
