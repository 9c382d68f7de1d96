import { expect, test } from 'vitest';
import { modelOf } from '../../state/cluster-model.ts';
import { aPartition, aTopic, aView } from '../../state/fixtures.test-data.ts';
import { narrowModel } from './narrow-model.ts';

const names = ['orders', 'payments', 'zebra', 'zebra-2'];
const model = modelOf(
  aView({ topics: names.map((name) => aTopic(name, 1)), partitions: names.map((name) => aPartition(name, 0)) }),
);
const found = (typed: string): readonly string[] => narrowModel(model, typed, 2).topics.map(({ topic }) => topic);

test('keeps only the topics that match the typed name when there are too many', () => {
  expect(found('open topic ZEB')).toEqual(['zebra', 'zebra-2']);
  expect(found('kill leader of payments-0')).toEqual(['payments']);
  expect([...narrowModel(model, 'zebra', 2).partitions.keys()]).toEqual(['zebra', 'zebra-2']);
});

test('keeps all topics when no name is typed or the limit is not exceeded', () => {
  expect(found('open topic')).toEqual(names);
  expect(narrowModel(model, 'zebra', 10)).toBe(model);
});

test('finds a name that ends in a number or is also a command word', () => {
  const many = [...Array.from({ length: 9 }, (_, index) => `topic-${index}`), 'messages'];
  const found = (typed: string): string | undefined =>
    narrowModel(modelOf(aView({ topics: many.map((name) => aTopic(name, 1)) })), typed, 2).topics[0]?.topic;
  expect(['open topic-7', 'kill leader of topic-7-0', 'open topic messages', 'open topic'].map(found)).toEqual([
    ...['topic-7', 'topic-7', 'messages', 'topic-0'],
  ]);
});
