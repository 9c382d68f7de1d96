import { expect, test } from 'vitest';
import { isDirectoryOnline, unassignedDirectoryId } from './topics-image.ts';

// These are the values of org.apache.kafka.common.DirectoryId in Apache Kafka 4.3.1.
const kafkaDirectoryIds = {
  migrating: 'AAAAAAAAAAAAAAAAAAAAAA',
  unassigned: 'AAAAAAAAAAAAAAAAAAAAAQ',
  lost: 'AAAAAAAAAAAAAAAAAAAAAg',
};

test("unassignedDirectoryId equals Kafka's DirectoryId.UNASSIGNED", () => {
  expect(unassignedDirectoryId).toBe(kafkaDirectoryIds.unassigned);
});

test.each([[[]], [['pF2tQ0w4S0eTq3n0mJ7xYA']]])(
  'directory id LOST counts as offline, MIGRATING and UNASSIGNED as online (registered directories: %j)',
  (online) => {
    expect(isDirectoryOnline(kafkaDirectoryIds.migrating, online)).toBe(true);
    expect(isDirectoryOnline(kafkaDirectoryIds.unassigned, online)).toBe(true);
    expect(isDirectoryOnline(kafkaDirectoryIds.lost, online)).toBe(false);
  },
);
