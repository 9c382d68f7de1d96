// The lessons on replicas, acknowledgements and the controllers.

import { type Lesson, right, wrong } from './lesson.ts';
import { afterEvent, atResult } from './run-moments.ts';

/** A new leader's high watermark trails the old one until its followers have fetched, so the pause comes after that. */
const afterFailover = afterEvent('partition.leaderElected', 250);

export const replicationLesson: Lesson = {
  id: 'replication',
  title: 'Replication and the ISR',
  steps: [
    {
      id: 'leader-crash',
      title: 'A leader dies',
      introduction:
        'A partition has replicas on several brokers. The *leader* accepts writes, and each *follower* fetches them. The replicas that keep up are the in-sync replicas, or *ISR*. This producer uses `acks=all`.',
      picture: {
        kind: 'drill',
        drill: 'leader-crash',
        tasks: [
          { text: 'Press Play, and watch the leader die.', findMs: afterEvent('process.killed', 400) },
          { text: 'Press Play again, until a follower takes over.', findMs: afterFailover },
        ],
      },
      question: 'Why was no acknowledged record lost?',
      answers: [
        wrong(
          'The old leader handed them over as it died',
          'It was killed without warning, and could not send anything.',
        ),
        right(
          'The new leader already had them',
          'With `acks=all`, a record is acknowledged only once the whole ISR has it, and the new leader came from the ISR.',
        ),
        wrong(
          'The producer sent them again',
          'A producer forgets a record once it is acknowledged. It retries only the others.',
        ),
      ],
    },
    {
      id: 'slow-follower',
      title: 'The high watermark',
      introduction:
        'Every replica in the ISR has the log up to the *high watermark*, and consumers read only that far. A follower may lag for `replica.lag.time.max.ms`: 2 s here, and 30 s by default.',
      picture: {
        kind: 'drill',
        drill: 'slow-follower',
        detail: 'lag-timer',
        tasks: [
          {
            text: 'Press Play. A follower is cut off, and the high watermark stops.',
            findMs: afterEvent('fault.added', 1000),
          },
          { text: 'Press Play again, until the high watermark moves.', findMs: afterEvent('partition.isrShrunk', 300) },
        ],
      },
      question: 'What let the high watermark move again?',
      answers: [
        right(
          'The lagging follower left the ISR',
          'The two remaining replicas have the records, so writes continue. The leader checks periodically, so the removal can take 1.5 times the limit.',
        ),
        wrong(
          'A majority had the records',
          'Two of three replicas had them all along. A partition waits for its whole ISR, not for a majority.',
        ),
        wrong(
          'A new leader was elected',
          'The leader and its epoch did not change. Look at the follower that was cut off.',
        ),
      ],
    },
    {
      id: 'frozen-leader',
      formerIds: ['minority-partition'],
      title: 'The leader epoch',
      introduction:
        'Each election raises the partition’s *leader epoch*, and every batch is stamped with it. Here a leader freezes, as in a long garbage collection, and resumes after it has been replaced.',
      picture: {
        kind: 'drill',
        drill: 'frozen-leader',
        tasks: [
          { text: 'Press Play, and watch the epoch rise.', findMs: afterFailover },
          {
            text: 'Press Play again. The old leader resumes: compare the logs.',
            findMs: afterEvent('process.resumed', 0),
            caption:
              'Broker 1 has resumed. Its log ends with records of epoch 0 that the leader of epoch 1 does not have.',
          },
          { text: 'Press Play again, and watch its extra records.', findMs: afterEvent('replica.truncated', 0) },
        ],
      },
      question: 'What happens to records that only the old leader has?',
      answers: [
        wrong(
          'The new leader copies them',
          'A leader never fetches from a follower. Its own log is the one that counts.',
        ),
        wrong(
          'Both versions are kept',
          'An offset can hold only one record, and the new leader has already used those offsets.',
        ),
        right(
          'The old leader removes them from its log',
          'The epochs show where the logs diverge, and *truncation* removes the rest. With `acks=all`, none of it was acknowledged.',
        ),
      ],
    },
  ],
  furtherDrills: [
    'rolling-restart',
    'clean-election-waits',
    'unclean-election-loses',
    'outage-reassignment',
    'schemas-leader-crash',
  ],
};

export const acksLesson: Lesson = {
  id: 'acks',
  title: 'Acknowledgements',
  steps: [
    {
      id: 'acks-one-loses',
      title: 'acks=1 and acks=all',
      introduction:
        '`acks` decides when a write counts as successful: once it is sent (0), once the leader has it (1), or once the whole ISR has it (all). The producer “quick” uses 1, and “safe” uses all.',
      picture: {
        kind: 'drill',
        drill: 'acks-one-loses',
        tasks: [
          {
            text: 'Press Play. Both followers freeze, and the leader runs ahead.',
            findMs: afterEvent('process.killed', -10),
          },
          { text: 'Press Play again. The leader dies, and a follower takes over.', findMs: atResult },
        ],
      },
      question: 'Why did “quick” not resend its lost records?',
      answers: [
        right(
          'They had been acknowledged',
          'It never saw an error for them. The producer “safe” was still waiting, so it sent its records to the new leader.',
        ),
        wrong('It had used up its retries', 'A retry needs an error or a timeout, and these records had neither.'),
        wrong(
          'It could not find the new leader',
          'It finds the new leader and continues writing, but without those records.',
        ),
      ],
    },
    {
      id: 'min-isr-refuses',
      title: 'The smallest ISR',
      introduction:
        'An ISR can shrink to the leader alone. `min.insync.replicas` sets how many replicas `acks=all` needs at least. Below that, the *high watermark* stops too, so consumers see no new `acks=1` records. This topic requires all of its three replicas.',
      picture: {
        kind: 'drill',
        drill: 'min-isr-refuses',
        tasks: [{ text: 'Press Play. One follower dies, and writes get `NOT_ENOUGH_REPLICAS`.', findMs: atResult }],
      },
      question: 'Which value tolerates one dead broker, and still guarantees a second copy?',
      answers: [
        wrong('1', 'Writes would continue, but the leader could acknowledge a record that only it has.'),
        right(
          '2',
          'With three replicas, one may fail while every acknowledged record is still written to two brokers.',
        ),
        wrong('3', 'That is this topic’s value, and one dead follower stopped its writes.'),
      ],
    },
  ],
  furtherDrills: [
    'acks-one-by-chance',
    'power-loss-replicated',
    'rack-power-loss',
    'two-zones-or-three',
    'outage-destroyed-brokers',
  ],
};

export const kraftLesson: Lesson = {
  id: 'kraft',
  title: 'KRaft and the controller',
  steps: [
    {
      id: 'controller-crash',
      formerIds: ['read-metadata-log'],
      title: 'Electing a controller',
      introduction:
        'Topics, leaders and ISRs are records in the *metadata log*, which a *quorum* of controllers replicates with *KRaft*. A majority elects the *active controller*, which wears the crown here.',
      picture: {
        kind: 'drill',
        drill: 'controller-crash',
        detail: 'votes',
        tasks: [
          {
            text: 'Press Play. The active controller dies: watch the producer.',
            findMs: afterEvent('process.killed', 250),
          },
          {
            text: 'Press Play again, until a *voter* wins. Count its votes.',
            findMs: afterEvent('quorum.leaderElected', 100),
          },
        ],
      },
      question: 'What must wait while there is no active controller?',
      answers: [
        wrong(
          'Writing to any partition',
          'The producer kept writing. Records go to a partition’s leader, and never through the controller.',
        ),
        wrong(
          'Copying records to the followers',
          'Followers fetch directly from their leader, so the high watermark kept moving.',
        ),
        right(
          'Electing a partition’s leader',
          'Every change of metadata waits, including new topics and ISR changes. Healthy partitions continue.',
        ),
      ],
      link: { label: 'Read your cluster’s metadata log', screen: 'quorum', query: { tab: 'log' } },
    },
  ],
  furtherDrills: [
    'minority-partition',
    'leader-and-controller',
    'quorum-lost',
    'controllers-down',
    'one-way-cut',
    'clock-skew',
  ],
};
