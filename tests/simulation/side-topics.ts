// Topics that only some simulation runs create, with their configs and producer options: a compacted one, one trimmed
// by DeleteRecords, one with unclean leader election, and a large one whose replicas keep moving between directories.

import type { Random } from '../../main/runtime/runtime.ts';
import type { SimulatedProducerOptions } from './clients/producer.ts';

export type OptionalTopic = {
  readonly name: string;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
  readonly producer?: Partial<Pick<SimulatedProducerOptions, 'keyCount' | 'pauseMs'>>;
  readonly isCompacted: boolean;
  readonly isTrimmed: boolean;
  readonly isUnclean: boolean;
  /** Whether the topic's replicas keep moving between the log directories of their brokers. */
  readonly isMovedBetweenDirectories: boolean;
};

export const deleteRecordsTopicName = 'trimmed';
export const ledgerTopicName = 'ledger';
const smallSegments = { name: 'internal.segment.bytes', value: '2048' };
const plain = { isCompacted: false, isTrimmed: false, isUnclean: false, isMovedBetweenDirectories: false };

const candidateTopics: readonly OptionalTopic[] = [
  {
    name: 'table',
    configs: [
      smallSegments,
      { name: 'cleanup.policy', value: 'compact' },
      { name: 'min.cleanable.dirty.ratio', value: '0.1' },
    ],
    producer: { keyCount: 7 },
    ...plain,
    isCompacted: true,
  },
  { name: deleteRecordsTopicName, configs: [smallSegments], ...plain, isTrimmed: true },
  {
    name: 'loose',
    configs: [
      { name: 'unclean.leader.election.enable', value: 'true' },
      { name: 'min.insync.replicas', value: '1' },
    ],
    ...plain,
    isUnclean: true,
  },
];

/**
 * The topic whose replicas keep moving between log directories. It grows quickly, so that a move needs several steps to
 * copy all of its segments.
 */
const ledger: OptionalTopic = {
  name: ledgerTopicName,
  configs: [smallSegments],
  producer: { pauseMs: 60 },
  ...plain,
  isMovedBetweenDirectories: true,
};

/**
 * Picks the optional topics of a run: all those named in `wanted`, plus each topic in `candidateTopics` with
 * probability 1/3.
 */
export function pickOptionalTopics(random: Random, wanted: readonly string[]): OptionalTopic[] {
  const drawn = candidateTopics.filter(() => random.below(3) === 0);
  return [
    ...drawn,
    ...[...candidateTopics, ledger].filter((each) => wanted.includes(each.name) && !drawn.includes(each)),
  ];
}
