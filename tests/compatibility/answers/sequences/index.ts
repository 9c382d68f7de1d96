// All random sequences. Each one yields a separate scenario for every seed.

import { classicGroups } from './classic-groups.ts';
import { consumerGroups } from './consumer-groups.ts';
import { expiry } from './expiry.ts';
import { logs } from './logs.ts';
import { quotas } from './quotas.ts';
import { shareGroups } from './share-groups.ts';
import { streamsGroups } from './streams-groups.ts';
import { tokens } from './tokens.ts';
import { transactions } from './transactions.ts';
import type { Sequence } from './walk.ts';

export const sequences: readonly Sequence[] = [
  transactions,
  logs,
  shareGroups,
  classicGroups,
  consumerGroups,
  streamsGroups,
  quotas,
  tokens,
  expiry,
];
