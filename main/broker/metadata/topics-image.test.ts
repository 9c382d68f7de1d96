import { expect, test } from 'vitest';
import { isDirectoryOnline, unassignedDirectoryId } from './topics-image.ts';

// These are the values of org.apache.kafka.common.DirectoryId in Apache Kafka 4.3.1.
const kafka = {
  migrating: 'AAAAAAAAAAAAAAAAAAAAAA',
  unassigned: 'AAAAAAAAAAAAAAAAAAAAAQ',
  lost: 'AAAAAAAAAAAAAAAAAAAAAg',
};

test('a replica without a directory is recorded with the id that Kafka uses for it', () => {
  expect(unassignedDirectoryId).toBe(kafka.unassigned);
});

test.each([[[]], [['pF2tQ0w4S0eTq3n0mJ7xYA']]])(
  'only a lost directory is offline among the reserved ids (%j)',
  (online) => {
    expect(isDirectoryOnline(kafka.migrating, online)).toBe(true);
    expect(isDirectoryOnline(kafka.unassigned, online)).toBe(true);
    expect(isDirectoryOnline(kafka.lost, online)).toBe(false);
  },
);
