import { expect, test } from 'vitest';
import type { PaletteCommand } from './command.ts';
import { rankCommands } from './rank-commands.ts';

const commands: readonly Pick<PaletteCommand, 'group' | 'label' | 'hint'>[] = [
  { group: 'Search', label: 'Search orders' },
  { group: 'Brokers', label: 'Kill broker 1', hint: 'SIGKILL' },
  { group: 'Brokers', label: 'Kill broker 2', hint: 'SIGKILL · active controller' },
  { group: 'Brokers', label: 'Open broker 2' },
  { group: 'Topics', label: 'Kill leader of customer-911', hint: 'broker 1' },
  { group: 'This screen', label: 'Delete…' },
];

const labelsFor = (typed: string): string[] =>
  rankCommands(commands, typed).flatMap(([, found]) => found.map(({ label }) => label));

test.each(['customer-911', 'kil', 'sigkill', 'kill-switch', 'kill the lights', 'del'])(
  'typing "%s" offers only the message search',
  (typed) => {
    expect(labelsFor(typed)).toEqual(['Search orders']);
  },
);

test('ranks a command that contains every typed word above the "Search <topic>" command', () => {
  expect(labelsFor('broker 2')).toEqual(['Open broker 2', 'Search orders']);
});

test.each([
  ['Kill 2', 'Kill broker 2'],
  ['controller kill', 'Kill broker 2'],
  ['kill customer-911', 'Kill leader of customer-911'],
  ['delete', 'Delete…'],
  ['Delete…', 'Delete…'],
])('typing "%s" ranks the command "%s" first', (typed, label) => {
  expect(labelsFor(typed)[0]).toBe(label);
});

test('a command that its menu marks as dangerous needs its verb, whichever verb that is', () => {
  const wipe = { group: 'Brokers', label: 'Wipe broker 2', isDangerous: true } as const;
  expect(rankCommands([wipe], 'broker 2')).toEqual([]);
  expect(rankCommands([wipe], 'wipe 2')).toEqual([['Brokers', [wipe]]]);
});

test('lists every command in group order when no text is typed', () => {
  const groups = rankCommands(commands, ' ').map(([group, found]) => `${group} ${found.length}`);
  expect(groups).toEqual(['This screen 1', 'Brokers 3', 'Topics 1', 'Search 1']);
});

test('typing a glossary term ranks that term first, unless a screen has the same name', () => {
  const items = [
    { group: 'Drills', label: 'Minority partition', hint: 'No split brain between brokers' },
    { group: 'Learn', label: 'Glossary: Split brain' },
    { group: 'Learn', label: 'Glossary: Broker' },
    { group: 'Screens', label: 'Brokers' },
  ] as const;
  const first = (typed: string) => rankCommands(items, typed)[0]?.[1][0];
  expect(first('split brain')).toBe(items[1]);
  expect(first('broker')).toBe(items[3]);
});

const journey = [
  { group: 'Screens', label: 'Clusters', hint: 'Create, start, duplicate and connect clusters' },
  { group: 'Screens', label: 'Check', words: 'restart' },
  { group: 'Groups', label: 'Reset offsets of billing…', words: 'rewind replay' },
  { group: 'Clusters', label: 'Create a new cluster…' },
  { group: 'Clusters', label: 'Start cluster staging' },
  { group: 'Brokers', label: 'Start broker 2' },
  { group: 'Failures', label: 'Replay the last failure' },
  { group: 'Topics', label: 'Open topic shop.inventory' },
] as const;

test.each([
  ['replay', ['Replay the last failure', 'Reset offsets of billing…']],
  ['start', ['Start broker 2', 'Start cluster staging', 'Clusters']],
  ['new cluster', ['Create a new cluster…']],
  ['create clus', ['Create a new cluster…', 'Clusters']],
  ['inv', ['Open topic shop.inventory']],
  ['open ventory', ['Open topic shop.inventory']],
  ['send', []],
])('typing "%s" lists words of labels before keywords, and no scattered letters', (typed, labels) => {
  expect(rankCommands(journey, typed).flatMap(([, found]) => found.map(({ label }) => label))).toEqual(labels);
});

test('a drill’s exact title ranks above a longer title with the same words', () => {
  const labels = ['Drill: Waiting instead of an unclean election', 'Drill: An unclean election'];
  const drills = labels.map((label) => ({ group: 'Drills' as const, label }));
  expect(rankCommands(drills, 'An unclean election')[0]?.[1][0]?.label).toBe('Drill: An unclean election');
});
