// The lessons on how a broker stores and removes records.

import { firstReadLog } from '../models/log-reader.ts';
import { type Lesson, right, wrong } from './lesson.ts';
import { atResult } from './run-moments.ts';

export const logLesson: Lesson = {
  id: 'log',
  title: 'The log and its offsets',
  steps: [
    {
      id: 'write-log',
      formerIds: ['read-offsets'],
      title: 'Append, then read',
      introduction:
        'A *topic* is split into partitions. Each *partition* is a log: records are added only at its end, and each gets the next *offset*. A *consumer* reads them in that order.',
      picture: {
        kind: 'reader',
        tasks: [
          {
            text: 'Click “Write a record”, and see which offset it gets.',
            isMetBy: ({ values }) => values.length > firstReadLog.values.length,
          },
          { text: 'Click “Read the next record” three times.', isMetBy: ({ position }) => position >= 3 },
        ],
      },
      question: 'A consumer reads offset 2. What happens to that record?',
      answers: [
        wrong('It is removed from the log', 'A queue would remove it. Go back to offset 0, and read it again.'),
        right(
          'It stays where it is',
          'Reading changes nothing in the log, so many consumers can read it, each from its own offset.',
        ),
        wrong(
          'It gets a new offset',
          'A record keeps its offset for as long as it exists. Only the consumer’s position moves.',
        ),
      ],
    },
  ],
  furtherDrills: [],
};

export const segmentsLesson: Lesson = {
  id: 'segments',
  title: 'Segments and their indexes',
  steps: [
    {
      id: 'inspect-segments',
      title: 'The offset index',
      introduction:
        'On disk, a log is a row of files. Each *segment* is named after its first offset, and only the *active segment* grows. Its *offset index*, the `.index` file, maps offsets to byte positions.',
      picture: {
        kind: 'log',
        scenario: 'segments',
        tasks: [
          { text: 'Click “Write 100 records” until a new segment starts.', isMetBy: ({ kind }) => kind === 'rolled' },
          {
            text: 'Find offset 375, and follow the arrow into the `.log` file.',
            isMetBy: ({ kind }) => kind === 'found-offset',
          },
        ],
      },
      question: 'Why does the broker still scan part of the file?',
      answers: [
        wrong(
          'The index is out of date',
          'The broker updates the index as it appends. Compare two neighboring entries: how far apart are they?',
        ),
        wrong(
          'The records are not stored in order',
          'A segment is always in offset order, which is why the scan can start in its middle.',
        ),
        right(
          'The index skips most offsets',
          'It gets an entry after about every 4 KiB (`index.interval.bytes`). A sparse index stays small, and the scan is short.',
        ),
      ],
    },
    {
      id: 'find-time',
      title: 'The time index',
      introduction:
        'To read everything since 09:00, a consumer needs the offset for that time. Each segment has a *time index* for this, the `.timeindex` file.',
      picture: {
        kind: 'log',
        scenario: 'segments',
        tasks: [
          {
            text: 'Click “Find a time”, and follow the arrows through the three files.',
            isMetBy: ({ kind }) => kind === 'found-time',
          },
        ],
      },
      question: 'What does the time index give the broker?',
      answers: [
        right(
          'An offset near that time',
          'The offset index turns that offset into a byte position, and a scan finds the first record at or after the time.',
        ),
        wrong(
          'A byte position',
          'Only the offset index holds byte positions. That is why the arrow passes through it.',
        ),
        wrong(
          'The record itself',
          'Records are stored only in the `.log` file. An entry of the time index is just two numbers.',
        ),
      ],
    },
    {
      id: 'power-loss',
      title: 'Written, but not on disk',
      introduction:
        'A broker writes into the operating system’s *page cache*, and a *flush* forces that data to the disk. The topic “clicks” is stored on one broker, with Kafka’s default flush settings.',
      picture: {
        kind: 'drill',
        drill: 'power-loss',
        tasks: [
          {
            text: 'Press Play. The broker loses power, and returns without its records.',
            findMs: atResult,
            caption:
              'The power loss erased the page cache of broker 1. No record of clicks-0 had been flushed, so its log is empty.',
          },
        ],
      },
      question: 'Why were the records lost?',
      answers: [
        wrong('They never reached the broker', 'They were acknowledged as soon as the broker had them in memory.'),
        right(
          'Their only copy was still in the broker’s memory',
          'Kafka relies on replicas on other machines instead of flushes. The topic “ledger” has `flush.messages=1`, and lost nothing.',
        ),
        wrong(
          'Every restart empties the active segment',
          'A restart of the process loses nothing, because the page cache survives it. Here the whole machine failed.',
        ),
      ],
    },
  ],
  furtherDrills: ['slow-disk', 'full-disk', 'outage-size-limits'],
};

export const retentionLesson: Lesson = {
  id: 'retention',
  title: 'Retention and compaction',
  steps: [
    {
      id: 'watch-retention',
      title: 'Segments expire',
      introduction:
        '*Retention* removes old records. A topic’s `retention.ms` overrides the broker’s `log.retention.ms`, and the default is seven days. `retention.bytes` can also limit a partition’s size.',
      picture: {
        kind: 'log',
        scenario: 'retention',
        tasks: [
          { text: 'Set “Retention” to 2 min.', isMetBy: ({ kind }) => kind === 'set-retention' },
          { text: 'Watch segment 0 disappear and “log start” move.', isMetBy: ({ kind }) => kind === 'expired' },
        ],
      },
      question: 'When is a record deleted by age?',
      answers: [
        wrong(
          'When every consumer group has read it',
          'Retention ignores consumers. No group has read this topic, and the segment was deleted anyway.',
        ),
        wrong(
          'The moment that it expires',
          'The broker never cuts single records out of a file for their age. The log start jumped by a whole segment.',
        ),
        right(
          'When its whole segment has expired',
          'A segment is deleted once its newest record is too old. The *log start offset* rises, and all other offsets stay the same.',
        ),
      ],
    },
    {
      id: 'watch-compaction',
      title: 'Compaction and tombstones',
      introduction:
        'With `cleanup.policy=compact`, *compaction* removes a record once its key has a newer one. A *tombstone*, a record with a null value, deletes its key. The active segment is never compacted.',
      picture: {
        kind: 'log',
        scenario: 'compaction',
        tasks: [
          { text: 'Click “Delete key C” to write a tombstone.', isMetBy: ({ kind }) => kind === 'deleted-key' },
          {
            text: 'Click “Write 6 updates”, and wait until C has disappeared.',
            isMetBy: ({ kind }) => kind === 'key-disappeared',
          },
        ],
      },
      question: 'Why does the tombstone outlive C’s old records?',
      answers: [
        right(
          'So that consumers see the deletion',
          'A consumer that has read C must learn that it is gone. The tombstone stays for `delete.retention.ms`: seconds here, and one day by default.',
        ),
        wrong('So that C can be restored', 'A tombstone has no value, and compaction has removed the old ones.'),
        wrong(
          'So that the offsets have no gaps',
          'A compacted log has gaps. The remaining records keep their offsets.',
        ),
      ],
    },
  ],
  furtherDrills: [],
};
