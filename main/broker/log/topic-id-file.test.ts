import { expect, test } from 'vitest';
import { toTopicId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { TopicIdFile } from './topic-id-file.ts';

const ids = ['A', 'B', 'C'].map((letter) => toTopicId(letter.repeat(22)));
const [first, second, third] = ids as [(typeof ids)[0], (typeof ids)[0], (typeof ids)[0]];
const file = '/node/.highwater-topic-ids';

function createWorld(): SimulatedWorld {
  const world = new SimulatedWorld({ seed: 1 });
  world.runtimeFor(1).disk.makeDirectory('/node');
  world.runtimeFor(1).disk.syncDirectory('/');
  return world;
}

test('a power loss keeps only the topic ids that were added before the last sync', () => {
  const world = createWorld();
  const notes = new TopicIdFile(world.runtimeFor(1).disk, '/node');
  notes.enqueue('orders-0', first);
  notes.enqueue('orders-1', first);
  notes.syncIfQueued('orders-1');
  notes.enqueue('payments-0', second);
  expect(notes.find('payments-0')).toBe(second);
  world.crash(1);
  const after = new TopicIdFile(world.runtimeFor(1).disk, '/node');
  expect(['orders-0', 'orders-1', 'payments-0'].map((name) => after.find(name))).toEqual([first, first, null]);
});

test('the last id for a name wins, and a partially written line is ignored', () => {
  const { disk } = createWorld().runtimeFor(1);
  const notes = new TopicIdFile(disk, '/node');
  for (const id of [first, second]) {
    notes.enqueue('orders-0', id);
    notes.syncIfQueued('orders-0');
  }
  const cut = disk.open(file, 'write');
  cut.write(Buffer.from(`orders-0 ${third.slice(0, 20)}`), cut.size());
  cut.close();
  const after = new TopicIdFile(disk, '/node');
  expect(after.find('orders-0')).toBe(second);
  after.enqueue('orders-1', third);
  after.syncIfQueued('orders-1');
  expect(new TopicIdFile(disk, '/node').find('orders-1')).toBe(third);
});

test('trim removes deleted partitions from the topic id file once it has over 10,000 obsolete entries', () => {
  const { disk } = createWorld().runtimeFor(1);
  const notes = new TopicIdFile(disk, '/node');
  for (let index = 0; index < 10_002; index++) notes.enqueue(`orders-${index}`, first);
  notes.syncIfQueued('orders-0');
  notes.trim((name) => name === 'orders-7');
  expect(Buffer.from(disk.readFile(file)).toString()).toBe(`orders-7 ${first}\n`);
});

test('TopicIdFile.trim keeps only the latest topic id for each partition name', () => {
  const { disk } = createWorld().runtimeFor(1);
  disk.writeFileAtomic(file, Buffer.from(`orders-7 ${second}\n`.repeat(10_001) + `orders-7 ${first}\n`));
  new TopicIdFile(disk, '/node').trim(() => true);
  expect(Buffer.from(disk.readFile(file)).toString()).toBe(`orders-7 ${first}\n`);
});
