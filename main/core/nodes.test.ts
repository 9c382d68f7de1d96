import { expect, test } from 'vitest';
import { createNodeNamer } from './nodes.ts';

test.each([
  [101, 'controller 101'],
  [[103, 101, 102], 'controllers 101, 102 and 103'],
  [[101, 1], 'broker 1 and controller 101'],
  [[1011, 10, 10], 'brokers 10 and 1011'],
])('the nodes %j are named by their kind', (ids, expected) => {
  expect(createNodeNamer([101, 102, 103])(ids)).toBe(expected);
});
