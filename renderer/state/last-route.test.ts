import { expect, test } from 'vitest';
import { routeToRemember, routeToReopen } from './last-route.ts';
import { readRoute, writeRoute } from './route.ts';

const home = { id: 'default', isHome: true, dataDir: '/data/default' };
const other = { id: 'orders-dev', isHome: false, dataDir: '/data/orders-dev' };

function reopened(hash: string, workspacesThen = [home, other]): string | null {
  const route = routeToReopen(routeToRemember(readRoute(hash), [home, other]), workspacesThen);
  return route && writeRoute(route);
}

test('the cluster, screen and tab are reopened', () => {
  expect(reopened('#/@orders-dev/topics/a?tab=configs')).toBe('#/@orders-dev/topics/a?tab=configs');
});

test('dialogs, message filters and oversized addresses are not reopened', () => {
  expect(reopened('#/groups/billing?reset=open&tab=lag')).toBe('#/groups/billing?tab=lag');
  expect(reopened('#/messages/orders?where=x')).toBe('#/messages');
  expect(reopened(`#/topics?filter=${'x'.repeat(3_000)}`)).toBe('#/topics');
});

test('a route is not reopened if its cluster no longer exists or is no longer the default', () => {
  expect(reopened('#/@orders-dev/topics', [home])).toBeNull();
  expect(reopened('#/topics/a', [{ ...other, isHome: true }])).toBeNull();
});
