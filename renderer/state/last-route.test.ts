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

test('does not reopen a route whose cluster was deleted, or that was saved when the app was started with a different cluster', () => {
  expect(reopened('#/@orders-dev/topics', [home])).toBeNull();
  expect(reopened('#/topics/a', [{ ...other, isHome: true }])).toBeNull();
});
