// Deliberate bugs in the account of a failure, which `npm run campaign -- mutations --statements` must find.

import type { SourceMutation } from '../mutation-list.ts';

/** Each bug is found by one of these seeds. They were chosen for scenarios in which the bugs have an effect. */
export const statementMutationSeeds = [1, 36, 28, 157, 165, 235, 390, 1036];

export const statementMutations: readonly SourceMutation[] = [
  {
    name: 'acks-all-has-no-receipt',
    bug: 'only writes with acks=1 are compared with the logs',
    file: 'main/broker/reporting/producer-traffic.ts',
    from: 'traffic.receipts.push(receipt);',
    to: 'if (acks === 1) traffic.receipts.push(receipt);',
  },
  {
    name: 'abandoned-is-acknowledged',
    bug: 'a response counts as delivered although its connection had closed',
    file: 'main/broker/reporting/producer-traffic.ts',
    from: "if (kind !== 'accepted') return 'uncertain';",
    to: "if (kind !== 'accepted') return 'acknowledged';",
  },
  {
    name: 'loss-off-by-one',
    bug: 'the first record after the point of divergence is not counted as lost',
    file: 'main/cluster/losses/leader-terms.ts',
    from: 'return Math.min(olderEnd, newerEnd);',
    to: 'return Math.min(olderEnd, newerEnd) + 1;',
  },
  {
    name: 'parent-is-guessed',
    bug: 'a new leader is assumed to continue the log of the latest one',
    file: 'main/cluster/losses/leader-terms.ts',
    from: 'const read = readEpoch(brokerId, startOffset - 1);',
    to: 'const read = null;',
  },
  {
    name: 'earlier-loss-counts-again',
    bug: 'a result includes the losses of the previous failure',
    file: 'main/cluster/losses/partition-ledger.ts',
    from: 'isNew ? to : Math.min(to, findCommonEnd(term, before));',
    to: 'to;',
  },
  {
    name: 'duplicates-not-counted',
    bug: 'at most one extra copy of a record is counted',
    file: 'main/cluster/losses/count-harm.ts',
    from: 'Math.max(0, Math.min(stored.length - 1,',
    to: 'Math.max(0, Math.min(1, stored.length - 1,',
  },
  {
    name: 'equal-records-are-duplicates',
    bug: 'equal records of an application are taken for copies of one record',
    file: 'main/cluster/losses/count-harm.ts',
    from: 'if (tally.sample.has(id)) tally.sample = null;',
    to: 'if (tally.sample.has(id)) tally.sample.add(-1);',
  },
  {
    name: 'acks-zero-is-safe',
    bug: 'a producer with acks=0 is said to have lost only what a broker saw',
    file: 'main/results/episodes/episode-evidence.ts',
    from: 'writer.acks.push(...instance.acks);',
    to: '',
  },
  {
    name: 'gap-is-halved',
    bug: 'a gap is measured from its middle instead of the previous acknowledgement',
    file: 'main/cluster/live-state/acknowledgement-series.ts',
    from: 'const span = { fromMs: this.#latestMs,',
    to: 'const span = { fromMs: (this.#latestMs + nowMs) / 2,',
  },
  {
    name: 'duplicates-not-stated',
    bug: 'the result omits duplicates',
    file: 'main/results/episodes/result-headline.ts',
    from: "measure === 'lost' || bounds.most !== 0",
    to: "measure === 'lost'",
  },
];
