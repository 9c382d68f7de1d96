import { expect, test } from 'vitest';
import { groupDrills, leadWithExactMatch } from './drill-groups.ts';

test('lists the leading drills first, and every other drill once, also if its tag is unknown', () => {
  const groups = groupDrills([
    { name: 'acks-one-loses', tags: ['durability'] },
    { name: 'slow-follower', tags: ['isr', 'network'] },
    { name: 'untagged', tags: [] },
    { name: 'leader-crash', tags: ['leader'] },
  ]);
  expect(groups.map(({ title, drills }) => `${title}: ${drills.map(({ name }) => name).join(' ')}`)).toEqual([
    'Start here: leader-crash acks-one-loses',
    'Brokers and controllers: untagged',
    'Replication and durability: slow-follower',
  ]);
});

test('the drill whose title is the search text comes first', () => {
  const waits = { name: 'clean-election-waits', title: 'Waiting instead of an unclean election', tags: [] };
  const unclean = { name: 'unclean-election', title: 'An unclean election', tags: [] };
  const groups = leadWithExactMatch([{ title: 'Replication', drills: [waits, unclean] }], 'an unclean election ');
  expect(groups.map(({ drills }) => drills)).toEqual([[unclean], [waits]]);
});
