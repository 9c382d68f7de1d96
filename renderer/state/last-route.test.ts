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

test('the source filter of the Events screen is reopened, but the text of an opened file is not', () => {
  expect(reopened('#/events?source=broker-1')).toBe('#/events?source=broker-1');
  expect(reopened('#/drills?source=steps')).toBe('#/drills');
  expect(reopened('#/workspaces?projectFile=highwater.yaml&source=topics')).toBe('#/workspaces');
});
