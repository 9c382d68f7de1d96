import { expect, test } from 'vitest';
import { isDrillFile } from '../../main/contract/drill-source.ts';
import { parseRouteHash } from '../../renderer/state/route.ts';
import { findDeepLink, findFileArgument, buildRouteForDrillFile, parseDeepLink } from './deep-links.ts';

test.each([
  ['highwater://cluster', null, '#/cluster'],
  ['highwater://cluster/', null, '#/cluster'],
  ['highwater://cluster/topics/orders', null, '#/topics/orders'],
  ['highwater://cluster/default', 'default', '#/cluster'],
  ['highwater://cluster/default/groups/billing%20eu', 'default', '#/groups/billing%20eu'],
  ['highwater://cluster/cluster/quorum', 'cluster', '#/quorum'],
  ['highwater://cluster/topics/orders?tab=configs', null, '#/topics/orders?tab=configs'],
])('parses %s into a cluster and a route', (link, cluster, hash) => {
  expect(parseDeepLink(link)).toEqual({ cluster, hash });
});

test.each([
  'https://cluster/topics',
  'highwater://broker/kill/1',
  'highwater://cluster/default/nowhere',
  'highwater://cluster/topics/%2e%2e%2fetc',
  'highwater://cluster/topics/<script>',
  'highwater://cluster/%00',
  'highwater://cluster/%',
  `highwater://cluster/topics/${'a'.repeat(3000)}`,
  'highwater://cluster/drills?file=mine.yaml&source=x',
  'highwater://cluster/default/drills/runs?source=x',
  'not a link',
])('parseDeepLink rejects the invalid link %s', (link) => {
  expect(parseDeepLink(link)).toBeNull();
});

test('finds a link among other command-line arguments', () => {
  expect(findDeepLink(['/usr/bin/highwater', '--flag', 'highwater://cluster/events'])).toEqual({
    cluster: null,
    hash: '#/events',
  });
  expect(findDeepLink(['/usr/bin/highwater'])).toBeNull();
});

test("buildRouteForDrillFile encodes the file's name and text, and isDrillFile accepts only YAML files", () => {
  const text = 'name: mine\ntitle: "Half & half"\n';
  const hash = buildRouteForDrillFile('my drill.yaml', text, '/projects/shop');
  expect(parseRouteHash(hash)).toMatchObject({
    screen: 'drills',
    query: { file: 'my drill.yaml', source: text, folder: '/projects/shop' },
  });
  expect(['/tmp/a.yaml', 'B.YML', '/tmp/page.html'].map(isDrillFile)).toEqual([true, true, false]);
});

test.each([
  [['--flag', 'drill.yaml'], 'drill.yaml'],
  [['C:\\drills\\drill.yml'], 'C:\\drills\\drill.yml'],
  [['--file', 'project.yaml'], null],
  [['highwater://cluster/topics/config.yaml'], null],
  [['HIGHWATER://invalid?x=/../../drill.yaml'], null],
])('the file to open in the arguments %j is %s', (args, file) => {
  expect(findFileArgument(args)).toBe(file);
});
