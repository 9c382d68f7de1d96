import { expect, test } from 'vitest';
import { routeToRemember, routeToReopen } from './last-route.ts';
import { parseRouteHash, formatRouteHash } from './route.ts';

const home = { id: 'default', isHome: true, dataDir: '/data/default' };
const other = { id: 'orders-dev', isHome: false, dataDir: '/data/orders-dev' };

function restoreRoute(hash: string, workspacesOnReopen = [home, other]): string | null {
  const route = routeToReopen(routeToRemember(parseRouteHash(hash), [home, other]), workspacesOnReopen);
  return route && formatRouteHash(route);
}

test('reopens the last cluster, screen and tab', () => {
  expect(restoreRoute('#/@orders-dev/topics/a?tab=configs')).toBe('#/@orders-dev/topics/a?tab=configs');
});

test('the remembered route omits open dialogs, message filters and oversized query strings', () => {
  expect(restoreRoute('#/groups/billing?reset=open&tab=lag')).toBe('#/groups/billing?tab=lag');
  expect(restoreRoute('#/messages/orders?where=x')).toBe('#/messages');
  expect(restoreRoute(`#/topics?filter=${'x'.repeat(3_000)}`)).toBe('#/topics');
});

test('does not reopen a route if its cluster was removed or the default cluster has changed', () => {
  expect(restoreRoute('#/@orders-dev/topics', [home])).toBeNull();
  expect(restoreRoute('#/topics/a', [{ ...other, isHome: true }])).toBeNull();
});

test('remembers the `source` URL parameter on the Events screen, but not on the Drills or Clusters screen', () => {
  expect(restoreRoute('#/events?source=broker-1')).toBe('#/events?source=broker-1');
  expect(restoreRoute('#/drills?source=steps')).toBe('#/drills');
});
