// All tests that send a sequence of requests, usually chosen at random from a seed. Each entry builds one test scenario
// per seed.

import { classicGroupSequence } from './classic-groups.ts';
import { consumerGroupSequence } from './consumer-groups.ts';
import { offsetExpiryRequestSequence } from './expiry.ts';
import { partitionRequestSequence } from './logs.ts';
import { quotaSequence } from './quotas.ts';
import { shareGroupRequestSequence } from './share-groups.ts';
import { streamsGroupRequestSequence } from './streams-groups.ts';
import { delegationTokenRequestSequence } from './tokens.ts';
import { transactionRequestSequence } from './transactions.ts';
import type { SeededScenarioFactory } from './walk.ts';

export const randomSequences: readonly SeededScenarioFactory[] = [
  transactionRequestSequence,
  partitionRequestSequence,
  shareGroupRequestSequence,
  classicGroupSequence,
  consumerGroupSequence,
  streamsGroupRequestSequence,
  quotaSequence,
  delegationTokenRequestSequence,
  offsetExpiryRequestSequence,
];
