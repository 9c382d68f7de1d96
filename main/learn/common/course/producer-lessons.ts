// The lessons on the settings that a producer preset combines.

import { type Lesson, right, wrong } from './lesson.ts';

export const presetsLesson: Lesson = {
  id: 'presets',
  title: 'How a producer batches',
  steps: [
    {
      id: 'measure-presets',
      title: 'linger.ms and batch.size',
      introduction:
        'A batch is ready when it reaches `batch.size`, or has waited for `linger.ms`. Waiting costs latency and saves requests. Java’s default is 5 ms since Kafka 4.0. This producer starts at 0, and sends one record of 1 KB per millisecond.',
      picture: {
        kind: 'batches',
        start: {},
        controls: ['lingerMs', 'batchSize'],
        tasks: [
          {
            text: 'Raise `linger.ms` to 20, and compare the requests and the wait.',
            isMetBy: ({ setup }) => setup.lingerMs === 20,
          },
          {
            text: 'Then lower `batch.size` to 4 KiB.',
            isMetBy: ({ setup }) => setup.lingerMs >= 20 && setup.batchSize === 4096,
          },
        ],
      },
      question: 'Why did the median wait fall again?',
      answers: [
        right(
          'A full batch does not linger',
          '`linger.ms` limits only the wait for more records. Small batches fill sooner, at the cost of more requests.',
        ),
        wrong(
          'Small requests cross the network faster',
          'The round trip is 2 ms for every request here. The time was saved before the batches left.',
        ),
        wrong('Fewer records were sent', 'Both pictures have the same 48 records.'),
      ],
    },
    {
      id: 'compression',
      title: 'Compression',
      introduction:
        'With `compression.type`, the producer compresses what it sends, and by default the broker stores it that way. These records are JSON orders with the same field names.',
      picture: {
        kind: 'batches',
        start: {},
        controls: ['compression', 'lingerMs'],
        tasks: [
          {
            text: 'Set `compression.type` to lz4, and note the bytes sent.',
            isMetBy: ({ setup }) => setup.compression === 'lz4',
          },
          {
            text: 'Then raise `linger.ms` to 20.',
            isMetBy: ({ setup }) => setup.compression !== 'none' && setup.lingerMs >= 20,
          },
        ],
      },
      question: 'Why does lingering improve the *compression*?',
      answers: [
        wrong('The codec has more time to work', 'The codec and its level are the same. Only its input changed.'),
        wrong(
          'Records with equal keys are dropped',
          'That is compaction, which brokers do. Compression keeps every record.',
        ),
        right(
          'A batch is compressed as a whole',
          'Text that repeats across records is stored once, so fuller batches shrink more.',
        ),
      ],
    },
    {
      id: 'max-in-flight',
      title: 'Requests in flight',
      introduction:
        'A producer can send a request before the last one is acknowledged. `max.in.flight.requests.per.connection` limits how many may be open per broker. Here a round trip takes 10 ms.',
      picture: {
        kind: 'batches',
        start: { roundTripMs: 10 },
        controls: ['maxInFlight', 'roundTripMs'],
        tasks: [
          {
            text: 'Lower `max.in.flight` to 1, and compare the batches.',
            isMetBy: ({ setup }) => setup.maxInFlight === 1,
          },
        ],
      },
      question: '`linger.ms` is 0. Why do the batches grow?',
      answers: [
        wrong('The broker merges small batches', 'The boxes are the producer’s batches, before they reach a broker.'),
        right(
          'They fill while the connection is busy',
          'A ready batch keeps taking records until it can be sent. You do not need 1 for ordering: idempotence keeps the order with up to 5.',
        ),
        wrong(
          'The producer raises its batch size',
          '`batch.size` is unchanged. Look at when each batch leaves: just as a response arrives.',
        ),
      ],
      link: { label: 'See how the presets combine these settings', screen: 'producers' },
    },
  ],
  furtherDrills: [],
};
