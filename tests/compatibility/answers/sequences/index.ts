// All tests that send a seeded, random sequence of requests. Each entry builds one test scenario per seed.

import { classicGroupSequence } from './classic-groups.ts';
import { consumerGroupSequence } from './consumer-groups.ts';
import { offsetExpirySequence } from './expiry.ts';
import { partitionLogActionSequence } from './logs.ts';
import { quotaSequence } from './quotas.ts';
import { shareGroupSequence } from './share-groups.ts';
import { streamsGroupSequence } from './streams-groups.ts';
import { delegationTokenSequence } from './tokens.ts';
import { transactionSequence } from './transactions.ts';
import type { SeededScenarioFactory } from './walk.ts';

export const randomSequences: readonly SeededScenarioFactory[] = [
  transactionSequence,
  partitionLogActionSequence,
  shareGroupSequence,
  classicGroupSequence,
  consumerGroupSequence,
  streamsGroupSequence,
  quotaSequence,
  delegationTokenSequence,
  offsetExpirySequence,
];
