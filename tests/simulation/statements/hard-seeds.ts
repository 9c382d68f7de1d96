// Seeds whose scenarios reach a rare situation, each with the rule of the account that handles it. The situation has
// occurred if the results become false without that rule. `npm run campaign -- hard-seeds` finds new timing seeds.

export type HardSeed = {
  readonly situation: string;
  /** Generates the cluster, its producers and its failures. */
  readonly scenarioSeed: number;
  /** Decides the delays of the network, the disks and the timers. */
  readonly timingSeed: number;
  readonly file: string;
  /** An expression that occurs once in `file`. */
  readonly rule: string;
  /** The expression that replaces `rule` to disable it. */
  readonly withoutRule: string;
};

export const hardSeeds: readonly HardSeed[] = [
  {
    situation: 'an occasional kafkajs producer waits unseen while all brokers are down',
    scenarioSeed: 286,
    timingSeed: 286,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'loss.wasRecent',
    withoutRule: 'loss.wasSteady',
  },
  {
    situation: 'equal records share the low bits of their timestamps',
    scenarioSeed: 287,
    timingSeed: 287,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'evidence.hasExactTimestamps || mayBeNew',
    withoutRule: 'false',
  },
  {
    situation: 'a write that was waiting expires after its leader has died',
    scenarioSeed: 322,
    timingSeed: 322,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'gapMs > 0',
    withoutRule: 'gapMs > coveredMs',
  },
  {
    situation: 'a retry is reported before the error that caused it',
    scenarioSeed: 374,
    timingSeed: 374,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'outcome.atMs - createdMs >= pauseMsMin',
    withoutRule: 'false',
  },
  {
    situation: 'writes expire while their client reconnects',
    scenarioSeed: 519,
    timingSeed: 519,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'firstMs - this.#abandonedMs >= evidence.timeoutMs',
    withoutRule: 'false',
  },
  {
    situation: 'held requests arrive long after their retries',
    scenarioSeed: 544,
    timingSeed: 544,
    file: 'main/cluster/losses/write-ledger.ts',
    rule: 'Math.min(firstMs, query.fromMs)',
    withoutRule: 'firstMs',
  },
  {
    situation: 'a failure follows the duplicates of another within a second',
    scenarioSeed: 571,
    timingSeed: 571,
    file: 'main/cluster/losses/partition-ledger.ts',
    rule: 'receipt.firstMs >= fromMs',
    withoutRule: 'from >= newFrom',
  },
  {
    situation: 'the searches for a leader do not form one backoff',
    scenarioSeed: 703,
    timingSeed: 703,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'each > loss.atMs && each < firstMs - coveredMs',
    withoutRule: 'false',
  },
  {
    situation: 'a resumed leader appends in its old term just before it leads again',
    scenarioSeed: 897,
    timingSeed: 897,
    file: 'main/cluster/losses/leader-terms.ts',
    rule: 'offset < 0 || offset >= startOffset',
    withoutRule: 'true',
  },
  {
    situation: 'a client with outdated metadata meets a fault of the former leader',
    scenarioSeed: 1131,
    timingSeed: 1131,
    file: 'main/results/episodes/client-paths.ts',
    rule: 'replicas[0]?.brokerId ?? leader',
    withoutRule: 'leader',
  },
  {
    situation: 'an equal record is no retry of a rejected one',
    scenarioSeed: 1359,
    timingSeed: 1359,
    file: 'main/cluster/view/rejected-records.ts',
    rule: 'ids?.some((id) => this.#acceptedMs.has(id)) === true',
    withoutRule: 'false',
  },
  {
    situation: 'a leader shuts down while the request of its only client is stuck',
    scenarioSeed: 1926,
    timingSeed: 1926,
    file: 'main/cluster/view/known-producers.ts',
    rule: 'nowMs - (producer.lookupsMs.at(-1) ?? -Infinity) <= steadyMs',
    withoutRule: 'false',
  },
  {
    situation: 'an event time is recent by chance',
    scenarioSeed: 30018,
    timingSeed: 30018,
    file: 'main/cluster/view/known-producers.ts',
    rule: '(producer.usualAgeMs ?? 0) > usualAgeMs.max',
    withoutRule: 'false',
  },
  {
    situation: 'a write is abandoned just before its leader dies, and then expires',
    scenarioSeed: 30057,
    timingSeed: 30057,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'mayHaveExpired && evidence.hasExactTimestamps',
    withoutRule: 'false',
  },
  {
    situation: 'a client sends a batch again because its final error came too late',
    scenarioSeed: 30087,
    timingSeed: 30087,
    file: 'main/cluster/view/known-producers.ts',
    rule: 'outcome.mayBeUnread',
    withoutRule: 'false',
  },
  {
    situation: 'a held request is abandoned long after later writes succeeded',
    scenarioSeed: 30220,
    timingSeed: 30220,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'this.#acknowledged.atMs > createdMs + timeoutMsMin',
    withoutRule: 'false',
  },
  {
    situation: 'writes expire after their leader has closed the connection to shut down',
    scenarioSeed: 30328,
    timingSeed: 30328,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'leader.hasJustDisconnected',
    withoutRule: 'false',
  },
  {
    situation: 'a new record has the same id as an expired one',
    scenarioSeed: 30205,
    timingSeed: 30205,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'isLateMatch && this.#open === null',
    withoutRule: 'false',
  },
  {
    situation: 'the first event time of a slow producer is recent by chance',
    scenarioSeed: 30252,
    timingSeed: 30252,
    file: 'main/cluster/view/known-producers.ts',
    rule: 'stampedMs < (producer.onlyStampedMs ?? -Infinity) - recentMs',
    withoutRule: 'false',
  },
  {
    situation: 'a rejected write is retried on another partition',
    scenarioSeed: 30343,
    timingSeed: 30343,
    file: 'main/cluster/view/partition-writes.ts',
    rule: 'evidence.seenMs > this.seenMs',
    withoutRule: 'false',
  },
  {
    situation: 'a resumed leader responds to recent requests on a connection that its client has closed',
    scenarioSeed: 32041,
    timingSeed: 32041,
    file: 'main/broker/reporting/producer-traffic.ts',
    rule: '!isInDoubt && !this.#heldPaths.has(path)',
    withoutRule: '!isInDoubt',
  },
];
