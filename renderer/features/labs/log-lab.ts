// Defines the two topics of the retention and compaction lab, and the records written to them.

import type { InputOf } from '../../../main/contract/contract.ts';

export type CleanupScenario = {
  readonly name: 'compaction' | 'retention';
  readonly title: string;
  readonly description: string;
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
};

/** The smallest segment size that Kafka allows, so that a thousand sample records fill a segment. */
const segmentBytes = 1_048_576;
/** How often the retention demo triggers a retention check of its own topic. Kafka's default is five minutes. */
export const retentionCheckIntervalMs = 5000;

export const cleanupScenarios: readonly CleanupScenario[] = [
  {
    name: 'compaction',
    title: 'Compaction',
    description:
      'Every record is an update of one of twenty keys. The cleaner runs every 15 s and keeps the last record of each key. It does not touch the active segment.',
    topic: 'lab-compaction',
    configs: {
      'cleanup.policy': 'compact',
      'segment.bytes': `${segmentBytes}`,
      'min.cleanable.dirty.ratio': '0.01',
      'delete.retention.ms': '60000',
    },
  },
  {
    name: 'retention',
    title: 'Retention',
    description: `At least 2 MB are kept, regardless of keys. Whole segments are deleted, the oldest first. Kafka checks every five minutes; this lab checks its own topic every ${retentionCheckIntervalMs / 1000} s.`,
    topic: 'lab-retention',
    configs: {
      'cleanup.policy': 'delete',
      'segment.bytes': `${segmentBytes}`,
      'retention.bytes': `${2 * segmentBytes}`,
    },
  },
];

export const sampleRecordsPerWrite = 1000;
export const keyCount = 20;
const valueBytes = 1100;

type LabRecord = InputOf<'messages.produceMany'>['records'][number];

const keyAt = (index: number): string => btoa(`customer-${index % keyCount}`);
const record = (key: string, value: string | null): LabRecord => ({
  partition: 0,
  key,
  value,
  headers: [],
  timestamp: null,
});

/**
 * Returns a thousand sample records that cycle through a fixed set of keys. Each value contains a sequence number. The
 * numbers start at `written`, the number of records written so far.
 */
export function generateKeyedSampleRecords(written: number): LabRecord[] {
  return Array.from({ length: sampleRecordsPerWrite }, (_, index) => {
    const text = JSON.stringify({ update: written + index, note: '' });
    return record(keyAt(index), btoa(text.replace('""', `"${'.'.repeat(valueBytes - text.length)}"`)));
  });
}

/** Returns a record with a null value, which makes compaction delete its key. */
export const tombstoneRecord = (index: number): LabRecord => record(keyAt(index), null);
