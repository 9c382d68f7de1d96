import { expect, test } from 'vitest';
import { parseRouteHash } from '../../state/route.ts';
import { pageTitle } from './page-title.ts';

test.each([
  ['#/cluster', null, 'Highwater'],
  ['#/topics', null, 'Topics · Highwater'],
  ['#/topics/orders?tab=configs', null, 'orders · Topics · Highwater'],
  ['#/topics/orders/3', null, 'orders-3 · Topics · Highwater'],
  ['#/@dev/brokers/2', 'Orders dev', 'Broker 2 · Brokers · Orders dev · Highwater'],
  ['#/@dev/cluster', 'Orders dev', 'Orders dev · Highwater'],
  ['#/drills/run', null, 'Drills · Highwater'],
])('builds the title for %s', (address, cluster, title) => {
  expect(pageTitle(parseRouteHash(address), cluster)).toBe(title);
});
