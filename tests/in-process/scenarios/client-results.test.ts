// Tests the losses and the rows of a result with scripted events on the cluster of a recorded run.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { ReadLog } from '../../../main/cluster/services/read-log.ts';
import type { ServiceView } from '../../../main/contract/service-views.ts';
import type { Gap, WriteRejection } from '../../../main/contract/producer-views.ts';
import type {
  ClusterResizeProgress,
  GroupView,
  JournalEntry,
  PartitionView,
  ProducerView,
} from '../../../main/contract/views.ts';
import type { Fault } from '../../../main/core/faults/faults.ts';
import { atLeast, exactly, none, unknown, upTo } from '../../../main/core/interval.ts';
import { parseSavedRun } from '../../../main/drills/saved-runs/run-file.ts';
import { FailureResultTracker } from '../../../main/results/episodes/result-tracker.ts';
import { ownedByDemo, ownedByDrill } from '../../../main/contract/ownership.test-kit.ts';

const file = readFileSync(new URL('recorded-runs/leader-crash.hwrun.jsonl.gz', import.meta.url));
const { snapshot } = parseSavedRun(gunzipSync(file).toString(), 'leader-crash');

const pay = { topic: 'pay', partition: 0 };
const inSyncReplicas = [1, 2, 3];
const audit: GroupView = {
  groupId: 'audit',
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 2,
  members: [{ memberId: 'reader-1', clientId: 'reader', host: '', partitionCount: 1 }],
  partitions: [{ ...pay, committedOffset: 100, logEndOffset: 100, lag: 0, memberId: 'reader-1' }],
  totalLag: 0,
};

function producer(clientId: string, changes: Partial<ProducerView> = {}): ProducerView {
  const healthy = { recordsPerSecond: 40, failedRequests: 0, lastError: null, blockedMs: 0 };
  return { clientId, topic: 'pay', acks: -1, partitions: [0], ...healthy, ...changes };
}

/** By default, the gap interrupts a producer that writes continuously. */
function gapOf(fromMs: number, toMs: number, changes: Partial<Gap> = {}): Gap {
  const span = { fromMs, toMs };
  const obstacle = { atMs: fromMs, wasWriting: true };
  return {
    ...span,
    certain: span,
    hasEnded: true,
    usualIntervalMs: 0,
    restMsMax: 1.5 * (changes.usualIntervalMs ?? 0),
    obstacle,
    requests: null,
    presentMs: toMs,
    slowestRequestMs: 0,
    lastError: null,
    ...changes,
  };
}

const estimated = (durationMs: number) => ({ least: 0, most: durationMs, estimate: durationMs });

/** A cluster in which broker 3 leads the only partition. */
class Script {
  nowMs = 1000;
  producers = [producer('web-shop', { acks: 1 })];
  brokers = snapshot.brokers;
  groups = [audit];
  services: ServiceView[] = [];
  /** Whether the high watermark grows with every sample. */
  isWriting = false;
  workload = snapshot.workload;
  fleet: ClusterResizeProgress | null = null;
  pauses: { clientId: string; topic?: string; gap: Gap }[] = [];
  rejections: WriteRejection[] = [];
  loss = { atMs: NaN, records: 0 };
  /** Topics whose only partition has the same replicas and leader as that of `pay`. */
  otherTopics: string[] = [];
  isComplete = true;
  isBehind = false;
  hasIgnoredAcknowledgements = false;
  #partition: PartitionView = {
    ...pay,
    leader: 3,
    leaderEpoch: 0,
    partitionEpoch: 0,
    replicas: inSyncReplicas.map((brokerId) => ({ brokerId }) as PartitionView['replicas'][number]),
    inSyncReplicas,
    logStartOffset: 0,
    highWatermark: 100,
    logEndOffset: 100,
    messagesInPerSecond: 40,
  };
  readonly #reads = new ReadLog();
  #position = 99;
  readonly #tracker = new FailureResultTracker(
    {
      ...snapshot,
      monotonicMs: 0,
      topics: [{ topic: 'pay', topicId: 'a', internal: false, partitionCount: 1, replicationFactor: 3 }],
      partitions: [this.#partition],
      groups: [audit],
      producers: this.producers,
    },
    { reads: this.#reads, lacksProcess: () => true },
    {
      isBehind: () => this.isBehind,
      findCosts: (fromMs, toMs) => ({
        instances: this.producers.map(({ clientId, topic, acks, partitions, recordsPerSecond }) => ({
          clientId,
          topic,
          instance: 0,
          identity: { kind: 'connections', software: undefined, acks },
          acks: [acks],
          partitions,
          firstSeenMs: 0,
          lastSeenMs: this.nowMs,
          sharedMs: -Infinity,
          exitedMs: recordsPerSecond === 0 ? 0 : null,
        })),
        gaps: this.pauses
          .filter(({ gap }) => gap.toMs > fromMs && gap.fromMs <= toMs)
          .map((each) => ({ ...pay, ...each, instance: 0, scope: 'partition', timeoutMs: 5000 })),
        rejections: this.rejections,
        isComplete: this.isComplete,
      }),
      ledger: {
        findHarm: ({ fromMs, toMs }) => {
          const lost = this.loss.atMs >= fromMs && this.loss.atMs <= toMs ? exactly(this.loss.records) : none;
          const { hasIgnoredAcknowledgements } = this;
          const harm = { lost, duplicated: none, storedWithError: 0, storedOnlyWithError: 0 };
          return {
            ...harm,
            clients: [{ ...harm, clientId: 'web-shop', topic: 'pay', hasIgnoredAcknowledgements }],
            limits: [],
          };
        },
        release: () => undefined,
      },
    },
  );

  get results() {
    return this.#tracker.results;
  }

  record(entry?: JournalEntry, brokerId = 3): void {
    const event = { id: 'broker-3:1', source: `broker-${brokerId}`, sequence: 1, wallMs: 0, cause: null } as const;
    this.#tracker.track({
      number: 0,
      cluster: {
        owned: [...ownedByDemo('pay', 'audit'), ownedByDrill('topic', 'orders')],
        monotonicMs: this.nowMs,
        producers: this.producers,
        services: this.services,
        fleet: this.fleet,
        workload: this.workload,
      },
      brokers: this.brokers,
      groups: this.groups,
      partitions: [this.#partition, ...this.otherTopics.map((topic) => ({ ...this.#partition, topic }))],
      events: entry === undefined ? [] : [{ ...event, monotonicMs: this.nowMs, entry }],
    });
  }

  wait(durationMs: number): void {
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs; this.nowMs += 100) {
      if (this.isWriting)
        this.#partition = { ...this.#partition, highWatermark: (this.#partition.highWatermark ?? 0) + 1 };
      this.record();
    }
  }

  cut(kind: 'fault.added' | 'fault.cleared', peer: 'clients' | 'brokers'): void {
    this.record({ kind, faultId: 'cut', fault: { kind: 'cut', brokerId: 3, peer, direction: 'both' } });
  }

  inject(fault: Fault): void {
    this.record({ kind: 'fault.added', faultId: JSON.stringify(fault), fault });
  }

  fence(): void {
    this.record({ kind: 'broker.fenced', brokerId: 3, reason: 'its session expired' }, 1);
    this.elect();
  }

  elect(inSync = [1, 2]): void {
    const election = { ...pay, leader: 1, leaderEpoch: 1, inSyncReplicas: inSync };
    this.#partition = { ...this.#partition, ...election };
    this.record({ kind: 'partition.leaderElected', ...election, previousLeader: 3, unclean: false }, 1);
    this.record({ kind: 'replica.leading', ...pay, leaderEpoch: 1, logEndOffset: 100 }, 1);
  }

  truncate(records: number): void {
    this.loss = { atMs: this.nowMs, records };
    this.record({ kind: 'replica.truncated', ...pay, from: 100 + records, to: 100, leaderEpoch: 1 });
  }

  /** Completes a reassignment that replaces broker 3 with broker 4. */
  moveOff(): void {
    const replicas = this.#partition.replicas.map((each) => (each.brokerId === 3 ? { ...each, brokerId: 4 } : each));
    this.#partition = { ...this.#partition, replicas };
  }

  rejoin(): void {
    this.#partition = { ...this.#partition, inSyncReplicas };
    this.record({ kind: 'broker.unfenced', brokerId: 3 }, 1);
    this.record({ kind: 'partition.isrExpanded', ...pay, changed: [3], inSyncReplicas, leaderEpoch: 1 }, 1);
  }

  /** Sends the consumer all the records that it has not received. */
  respond(clientId = 'reader'): void {
    const { leader: brokerId, highWatermark } = this.#partition;
    const range = { fromOffset: this.#position, toOffset: highWatermark ?? 0, firstMs: this.nowMs, lastMs: this.nowMs };
    this.#reads.add(clientId, { ...range, brokerId, clientId, partition: 'pay-0', groupIds: 'hidden' }, range.toOffset);
    this.#position = range.toOffset;
  }

  /** Sets the processes of the service that reads in the group. */
  runShipping(...processIds: number[]): void {
    const work = { clients: [], groupIds: ['audit'], writtenTopics: [], readTopics: ['pay'] };
    const exitedMs = processIds.length === 0 ? this.nowMs : null;
    this.services = [{ name: 'shipping', program: 'shipping.py', processIds, exitedMs, ...work }];
    this.record();
  }
}

/** Cuts the leader off from its clients, and lets it lose 459 records `delayMs` after the repair. */
function loseAfterRepair(delayMs: number): Script {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(11_000);
  script.cut('fault.cleared', 'clients');
  script.wait(delayMs);
  script.fence();
  script.wait(1000);
  script.truncate(459);
  script.rejoin();
  script.wait(7000);
  return script;
}

test('a broker that is fenced just after a repair adds its leader change and its loss to the same result', () => {
  const { results } = loseAfterRepair(1000);
  expect(results).toMatchObject([{ isFinal: true, hasLoss: true }]);
  expect(results[0]?.summary).toMatch(
    /^“web-shop” lost 459 acknowledged records after broker 3 was cut off from its clients\.$/,
  );
  expect(results[0]?.sentences).toContain('Broker 1 took over 1 partition of pay.');
  expect(results[0]?.clients[0]).toMatchObject({ name: 'web-shop', lost: exactly(459) });
});

test.each([4900, 5100, 5300, 20_000])('the latest result reports a loss %i ms after a repair', (delayMs) => {
  expect(loseAfterRepair(delayMs).results.at(-1)?.summary).toContain('“web-shop” lost 459 acknowledged records');
});

test('a truncation of acknowledged records gets a result without any failure', () => {
  const script = new Script();
  script.truncate(7);
  script.wait(7000);
  expect(script.results).toMatchObject([{ isFinal: true, hasLoss: true }]);
  expect(script.results[0]?.summary).toMatch(/^“web-shop” lost 7 acknowledged records after a leader changed/);
});

test('a fencing that the user did not cause gets no result if nothing is truncated', () => {
  const script = new Script();
  script.fence();
  script.wait(1000);
  script.rejoin();
  script.wait(7000);
  expect(script.results).toEqual([]);
});

test('the rows include a stalled group, omit an exited producer, and are ordered by harm', () => {
  const script = new Script();
  const others = [producer('exited', { recordsPerSecond: 0 }), producer('web-shop', { acks: 1 })];
  script.respond();
  script.producers = [...others, producer('safe', { blockedMs: 300, staleLeaders: [{ partition: 0, brokerId: 3 }] })];
  script.cut('fault.added', 'brokers');
  script.wait(1200);
  script.fence();
  script.isWriting = true;
  script.wait(20_000);
  script.isWriting = false;
  script.cut('fault.cleared', 'brokers');
  script.wait(600);
  script.truncate(796);
  script.rejoin();
  script.respond();
  script.producers = [...others, producer('safe')];
  script.pauses = [{ clientId: 'safe', gap: gapOf(1000, 23_000) }];
  script.wait(7000);
  expect(script.results[0]?.clients).toMatchObject([
    { name: 'web-shop', lost: exactly(796) },
    { name: 'safe', pauseMs: estimated(22_000), pauseStartMs: 0 },
    { name: 'audit', pauseMs: exactly(20_600), pauseStartMs: 1200 },
  ]);
});

test('a producer is not charged with the pause of a drill’s producer that has the same client id', () => {
  const script = new Script();
  script.otherTopics = ['drill-orders'];
  script.producers = [producer('safe'), producer('safe', { topic: 'drill-orders' })];
  script.cut('fault.added', 'clients');
  script.wait(2000);
  script.cut('fault.cleared', 'clients');
  script.pauses = [
    { clientId: 'safe', gap: gapOf(1000, 3200) },
    { clientId: 'safe', topic: 'drill-orders', gap: gapOf(1000, 4300) },
  ];
  script.wait(7000);
  expect(script.results[0]?.clients[0]).toMatchObject({ name: 'safe', pauseMs: estimated(2200) });
});

test('the pause of a demo that is stopped while its request waits is a lower bound', () => {
  const script = new Script();
  script.workload = { ...script.workload, topic: 'pay' };
  script.cut('fault.added', 'clients');
  script.wait(4000);
  const gap = gapOf(1000, 14_000, { hasEnded: false, requests: { fromMs: 1100, toMs: 5000 } });
  script.pauses = [{ clientId: 'highwater-demo', gap }];
  script.wait(2000);
  script.cut('fault.cleared', 'clients');
  script.wait(7000);
  expect(script.results[0]?.clients[0]).toMatchObject({ role: 'workload', pauseMs: atLeast(3900) });
});

test('the pause of the demo’s group ends when the demo stops, even if its member could not leave', () => {
  const script = new Script();
  const clientId = 'highwater-demo';
  script.groups = [{ ...audit, members: audit.members.map((member) => ({ ...member, clientId })) }];
  script.workload = { ...script.workload, running: true };
  script.respond(clientId);
  script.isWriting = true;
  script.cut('fault.added', 'brokers');
  script.wait(4100);
  script.workload = { ...script.workload, running: false };
  script.wait(10_000);
  expect(script.results[0]?.clients.find(({ role }) => role === 'group')?.pauseMs).toEqual(atLeast(4000));
});

test('the pause of a group is unknown if its partition changed leaders and none of its reads was observed', () => {
  const script = new Script();
  script.cut('fault.added', 'brokers');
  script.wait(1200);
  script.fence();
  script.wait(1000);
  expect(script.results[0]?.clients.at(-1)).toMatchObject({ name: 'audit', pauseMs: unknown });
});

test('a leader that is cut off from its clients is described as unreachable instead of offline', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(2000);
  expect(script.results[0]?.summary).toMatch(/^Clients cannot reach the leader of 1 partition of pay after /);
  script.cut('fault.cleared', 'clients');
  script.wait(7000);
  expect(script.results[0]?.sentences).toContain('Clients could not reach the leader of 1 partition of pay for 2.0 s.');
});

const failProduce = { kind: 'error', brokerId: 3, api: 'Produce', clientId: 'web-shop' } as const;
const noRejection = { clientId: 'web-shop', ...pay, atMs: 1500, requests: 9, final: 0, unconfirmed: 0, retried: 0 };

test.each([
  ['MESSAGE_TOO_LARGE', { final: 212 }, '212 writes from “web-shop” were rejected after', { rejected: exactly(212) }],
  [
    'NOT_ENOUGH_REPLICAS',
    { retried: 40 },
    'No acknowledged record has been lost since',
    { rejected: none, retried: 40 },
  ],
  [
    'NOT_ENOUGH_REPLICAS',
    { unconfirmed: 3 },
    'Up to 3 writes from “web-shop” may have been rejected after',
    { rejected: upTo(3) },
  ],
])('%s with %o leads the summary, and only the rejected client has a row', (code, counts, lead, row) => {
  const script = new Script();
  script.producers = [...script.producers, producer('bystander')];
  script.inject({ ...failProduce, code });
  script.rejections = [{ ...noRejection, error: code, ...counts }];
  script.pauses = [{ clientId: 'bystander', gap: gapOf(1200, 1622) }];
  script.wait(2000);
  expect(script.results[0]?.summary.slice(0, lead.length)).toBe(lead);
  expect(script.results[0]?.clients).toMatchObject([
    { name: 'web-shop', pauseMs: none, failed: 9, lost: none, ...row },
  ]);
});

test.each([
  [-1, '“web-shop” paused for ≈ 1.2 s after broker 2 was killed.'],
  [1, 'No acknowledged record has been lost since broker 2 was killed.'],
])('with acks=%i, a pause during a follower’s failure is reported as "%s"', (acks, sentence) => {
  const script = new Script();
  script.producers = [producer('web-shop', { acks })];
  script.record();
  script.record({ kind: 'process.killed', brokerId: 2, pid: 1 });
  script.pauses = [
    { clientId: 'web-shop', gap: gapOf(-9000, 100) },
    { clientId: 'web-shop', gap: gapOf(1000, 2200) },
  ];
  script.wait(2000);
  expect(script.results[0]?.summary).toBe(sentence);
});

test.each([
  [1, ['web-shop']],
  [2, []],
])('a client with outdated metadata can meet a fault only at the preferred leader (broker %i)', (brokerId, names) => {
  const script = new Script();
  script.inject({ ...failProduce, brokerId, code: 'POLICY_VIOLATION' });
  script.rejections = [{ ...noRejection, error: 'POLICY_VIOLATION', final: 1 }];
  script.wait(1000);
  expect(script.results[0]?.clients.map(({ name }) => name)).toEqual(names);
});

test('a short gap across a failover is an upper bound, although it is within the producer’s jitter', () => {
  const script = new Script();
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 1545, { usualIntervalMs: 200 }) }];
  script.wait(1000);
  expect(script.results[0]?.clients.find(({ name }) => name === 'web-shop')?.pauseMs).toEqual(upTo(545));
});

test('the pause of a producer that ignored acknowledgements has no upper bound', () => {
  const script = new Script();
  script.hasIgnoredAcknowledgements = true;
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 1700) }];
  script.wait(1000);
  expect(script.results[0]?.clients.find(({ name }) => name === 'web-shop')?.pauseMs).toEqual({
    ...unknown,
    estimate: 700,
  });
});

test('a full disk is one failure, although the broker loses a log directory and exits', () => {
  const script = new Script();
  script.inject({ kind: 'disk-full', brokerId: 3, freeBytes: 0 });
  script.wait(500);
  script.record({ kind: 'log.directoryFailed', directory: 'node-3', reason: 'no space left' });
  script.record({ kind: 'process.exited', brokerId: 3, pid: 1, code: 1, signal: null, wanted: false });
  script.wait(500);
  expect(script.results[0]?.summary).toMatch(/^1 partition of pay is offline after the disk of broker 3 filled up\.$/);
});

test('the cut of a rack with one broker is one failure', () => {
  const script = new Script();
  for (const peer of [1, 2]) script.inject({ kind: 'cut', brokerId: 3, peer, direction: 'both' });
  script.wait(500);
  expect(script.results[0]?.summary).toMatch(/ broker 3 was cut off from brokers 1 and 2\.$/);
});

test('a power loss is one failure, even if a sample shows the dead process before the journal does', () => {
  const script = new Script();
  script.brokers = snapshot.brokers.map((each) => (each.id === 3 ? { ...each, process: 'killed' } : each));
  script.wait(200);
  script.record({ kind: 'process.powerLost', brokerId: 3, pid: 1, torn: false, lostFiles: 0, lostBytes: 0 });
  script.wait(500);
  expect(script.results[0]?.summary).toMatch(/ after broker 3 lost power\.$/);
});

test('a reassignment gets a result if it discards acknowledged records, and none if it costs nothing', () => {
  const [safe, lossy] = [new Script(), new Script()];
  for (const script of [safe, lossy]) {
    script.moveOff();
    script.elect([1, 2, 4]);
    script.wait(200);
  }
  lossy.loss = { atMs: lossy.nowMs, records: 2 };
  lossy.record({ kind: 'replica.discarded', brokerId: 3, ...pay, from: 102, to: 100, leaderEpoch: 1 });
  for (const script of [safe, lossy]) script.wait(12_000);
  expect(safe.results).toEqual([]);
  expect(lossy.results).toMatchObject([{ isFinal: true, hasLoss: true }]);
  expect(lossy.results[0]?.summary).toMatch(
    /^“web-shop” lost 2 acknowledged records after a reassignment removed a leader\.$/,
  );
  expect(lossy.results[0]?.clients[0]).toMatchObject({ name: 'web-shop', lost: exactly(2) });
});

test('the result states the gap between two acknowledgements and the usual interval', () => {
  const script = new Script();
  script.inject({ ...failProduce, code: 'NOT_ENOUGH_REPLICAS' });
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 5100, { usualIntervalMs: 100 }) }];
  script.wait(5000);
  expect(script.results[0]?.sentences).toContain(
    'No write of “web-shop” to pay-0 was acknowledged for 4.1 s; it usually writes every 100 ms.',
  );
});

test('a short gap with a failed request is an upper bound, and not a pause of zero', () => {
  const script = new Script();
  script.inject({ ...failProduce, code: 'NOT_ENOUGH_REPLICAS' });
  const gap = gapOf(1000, 1390, { usualIntervalMs: 100, requests: { fromMs: 1100, toMs: 1100 } });
  script.pauses = [{ clientId: 'web-shop', gap }];
  script.wait(1000);
  expect(script.results[0]?.clients).toMatchObject([{ name: 'web-shop', pauseMs: upTo(390) }]);
});

test('a producer that dies of an error has not written since, and its pause has no upper bound', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(1000);
  script.cut('fault.cleared', 'clients');
  const gap = gapOf(990, 7000, { hasEnded: false, lastError: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
  script.pauses = [{ clientId: 'web-shop', gap }];
  script.wait(7000);
  const [result] = script.results;
  expect(result?.summary).toMatch(/^Some writes from “web-shop” have not resumed after/);
  expect(result?.sentences).toContain(
    '“web-shop” has not written to pay-0 since the failure; its last error was OUT_OF_ORDER_SEQUENCE_NUMBER.',
  );
  expect(result?.clients.find(({ name }) => name === 'web-shop')?.pauseMs).toEqual(unknown);
});

test.each([
  [0, []],
  [2100, [{ name: 'audit', pauseMs: atLeast(2000) }]],
])('a group whose last member leaves after %i ms is not paused beyond that', (stayMs, rows) => {
  const script = new Script();
  script.respond();
  script.isWriting = stayMs > 0;
  script.cut('fault.added', 'brokers');
  script.wait(stayMs);
  script.groups = [{ ...audit, state: 'Empty', members: [] }];
  script.wait(21_000);
  script.cut('fault.cleared', 'brokers');
  script.wait(7000);
  expect(script.results[0]?.clients).toMatchObject(rows);
});

test('a block that is only assumed does not stall a group', () => {
  const script = new Script();
  script.respond();
  script.producers = [producer('web-shop', { blockedMs: 300, isBlockAssumed: true })];
  script.record({ kind: 'process.killed', brokerId: 2, pid: 1 });
  script.wait(5000);
  expect(script.results[0]?.clients.map(({ name }) => name)).toEqual(['web-shop']);
});

test('the removal of a broker has one result, which includes a pause that began after the broker had gone', () => {
  const script = new Script();
  script.fleet = { brokerId: 3, isLeaving: true, done: 0, of: 1, problem: null };
  script.moveOff();
  script.elect([1, 2, 4]);
  script.wait(200);
  script.record({ kind: 'process.stopping', brokerId: 3, pid: 1 });
  script.record({ kind: 'broker.fenced', brokerId: 3, reason: 'it shuts down' }, 1);
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(3000, 4400) }];
  script.wait(7000);
  expect(script.results).toMatchObject([
    {
      summary: '“web-shop” paused for ≈ 1.4 s after a reassignment removed a leader.',
      lossNote: 'No acknowledged record was lost.',
      clients: [{ name: 'web-shop', pauseMs: estimated(1400) }],
    },
  ]);
});

test('a result denies only the loss of acknowledged records, because others may have expired in their producer', () => {
  const script = new Script();
  script.producers = [producer('web-shop')];
  script.cut('fault.added', 'clients');
  script.wait(6000);
  script.cut('fault.cleared', 'clients');
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 7000) }];
  script.wait(7000);
  expect(script.results[0]?.lossNote).toBe('No acknowledged record was lost.');
  expect(script.results[0]?.caveat).toContain('a record may have waited longer or expired');
});

test('the result claims no safety if some producers were not observed, and states the limit', () => {
  const script = new Script();
  script.isComplete = false;
  script.record({ kind: 'process.killed', brokerId: 2, pid: 1 });
  script.wait(2000);
  expect(script.results).toMatchObject([
    { mayHaveLoss: true, summary: expect.stringMatching(/^Losses are unknown/) as unknown },
  ]);
  expect(script.results[0]?.caveat).toContain('More than 1,000 pairs of client id and topic');
});

test('the headline names overlapping causes in their order, and the faults of one action once', () => {
  const script = new Script();
  for (const brokerId of [1, 2])
    script.inject({ kind: 'delay', brokerId, peer: 3, direction: 'out', delayMs: 100, jitterMs: 0 });
  script.wait(1000);
  script.record({ kind: 'process.killed', brokerId: 2, pid: 1 });
  expect(script.results[0]?.summary).toBe(
    'No acknowledged record has been lost since links of brokers 1 and 2 were slowed down, then broker 2 was killed.',
  );
});

test('the result does not present a broker that has since failed as the new leader', () => {
  const script = new Script();
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.wait(1000);
  script.fence();
  script.wait(1000);
  script.record({ kind: 'process.killed', brokerId: 1, pid: 2 });
  expect(script.results[0]?.sentences).toContain(
    'Broker 1 took over 1 partition of pay, but then broker 1 failed too.',
  );
  expect(script.results[0]?.summary).toBe('1 partition of pay is offline after brokers 1 and 3 were killed.');
});

test('a result is not final while a rejected record may still be retried', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(1000);
  script.rejections = [{ ...noRejection, error: 'NOT_ENOUGH_REPLICAS', unconfirmed: 1 }];
  script.cut('fault.cleared', 'clients');
  script.wait(7000);
  expect(script.results).toMatchObject([{ isFinal: false }]);
  script.wait(6000);
  expect(script.results).toMatchObject([{ isFinal: true }]);
});

test('late records do not prove that a producer with acks=0 has waited', () => {
  const script = new Script();
  script.producers = [producer('web-shop', { acks: 0 })];
  script.cut('fault.added', 'clients');
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 3000) }];
  script.wait(3000);
  expect(script.results[0]?.clients[0]).toMatchObject({ name: 'web-shop', pauseMs: upTo(2000) });
});

test.each([0, 28_800_000])('a suspension in which the clock advances by %i ms ends the measurement of pauses', (ms) => {
  const script = new Script();
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.wait(1000);
  script.fence();
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 2400) }];
  script.wait(7000);
  script.record();
  script.nowMs += ms;
  script.record({ kind: 'cluster.suspended', durationMs: 28_800_000 });
  script.pauses.push(
    { clientId: 'web-shop', gap: gapOf(8990, script.nowMs + 2500) },
    { clientId: 'stuck', gap: gapOf(6000, script.nowMs + 2500) },
  );
  script.wait(3000);
  expect(script.results[0]?.clients.slice(0, 2)).toMatchObject([
    { name: 'stuck', pauseMs: { ...unknown, estimate: 3000 } },
    { name: 'web-shop', pauseMs: { ...unknown, estimate: 1400 } },
  ]);
  expect(script.results[0]?.caveat).toContain('The computer was busy or asleep');
});

test('an outage with nothing to read is no wait of a group', () => {
  const script = new Script();
  script.respond();
  script.cut('fault.added', 'clients');
  script.wait(2100);
  script.cut('fault.cleared', 'clients');
  script.wait(7000);
  expect(script.results[0]?.clients.find(({ role }) => role === 'group')?.pauseMs).toEqual(none);
  expect(script.results[0]?.sentences.join(' ')).not.toContain('“audit”');
});

/** The service `shipping` reads until the leader is cut off for ten seconds, and its records keep arriving. */
function stallShipping(during: (script: Script) => void = () => undefined): Script {
  const script = new Script();
  script.runShipping(41);
  script.wait(4000);
  script.respond();
  script.isWriting = true;
  script.cut('fault.added', 'brokers');
  script.wait(5000);
  during(script);
  script.wait(5000);
  script.cut('fault.cleared', 'brokers');
  return script;
}

test('a wait is measured to its end, even if the consumer has left its group meanwhile', () => {
  const script = stallShipping((each) => (each.groups = [{ ...audit, state: 'Empty', members: [] }]));
  script.wait(50_000);
  expect(script.results).toMatchObject([{ isFinal: false, isCounted: true }]);
  expect(script.results[0]?.headline).toBe(
    'No acknowledged record was lost. shipping has left records unread for ≥ 59.0 s.',
  );
  script.isWriting = false;
  script.groups = [audit];
  script.respond();
  script.wait(200);
  expect(script.results).toMatchObject([{ isFinal: true, clients: [{ name: 'audit', pauseMs: exactly(60_000) }] }]);
});

test('a service that has not resumed after two minutes follows the loss in the headline', () => {
  const script = stallShipping((each) => each.truncate(3));
  script.wait(119_000);
  expect(script.results).toMatchObject([{ isFinal: false }]);
  script.wait(2000);
  const headline =
    'web-shop lost 3 acknowledged records. shipping did not resume reading within two minutes of the repair.';
  expect(script.results).toMatchObject([{ isFinal: true, headline }]);
});

test('the next failure ends a wait, which is then only a lower bound', () => {
  const script = stallShipping();
  script.wait(20_000);
  script.cut('fault.added', 'clients');
  script.wait(500);
  const [first] = script.results;
  expect(first).toMatchObject({ isFinal: true, clients: [{ name: 'audit', pauseMs: atLeast(29_500) }] });
});

test('a service that exits is in the headline until it returns, and its crashes are counted', () => {
  const script = stallShipping((each) => {
    each.groups = [{ ...audit, state: 'Empty', members: [] }];
    each.runShipping();
    each.wait(200);
    expect(each.results[0]?.headline).toContain('shipping exited and has not returned.');
  });
  for (const processIds of [[42], []]) {
    script.wait(10_000);
    script.runShipping(...processIds);
  }
  script.wait(200);
  expect(script.results[0]?.headline).toBe(
    'No acknowledged record was lost. shipping exited 2 times and has not returned.',
  );
  script.runShipping(43);
  script.groups = [audit];
  script.isWriting = false;
  script.respond();
  script.wait(6000);
  expect(script.results[0]).toMatchObject({
    isFinal: true,
    headline: expect.not.stringContaining('exited') as unknown,
  });
  expect(script.results[0]?.cause).toContain('shipping exited 2 times and is running again.');
});

test('a command that started during the failure and ended is not reported as a service that exited', () => {
  const script = new Script();
  script.cut('fault.added', 'brokers');
  script.runShipping(41);
  script.wait(5000);
  script.runShipping();
  script.cut('fault.cleared', 'brokers');
  script.wait(6000);
  expect(script.results).toMatchObject([{ isFinal: true, headline: 'No acknowledged record was lost.' }]);
});

test('a producer without a rhythm is neither paused nor warned of failed sends by a long gap', () => {
  const script = new Script();
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.pauses = [{ clientId: 'web-shop', gap: gapOf(1000, 15_000, { restMsMax: null }) }];
  script.wait(15_000);
  expect(script.results[0]?.clients[0]).toMatchObject({ name: 'web-shop', pauseMs: upTo(14_000) });
  expect(`${script.results[0]?.headline} ${script.results[0]?.cause}`).not.toMatch(/paused|given up/);
});

test('the result never claims that a producer with acks=0 lost nothing', () => {
  const script = new Script();
  script.producers = [producer('web-shop', { acks: 0 })];
  script.record({ kind: 'process.killed', brokerId: 3, pid: 1 });
  script.wait(1000);
  script.fence();
  expect(script.results).toMatchObject([{ lossNote: 'Writes with acks=0 may be lost.', mayHaveLoss: true }]);
});

test('a result is not final while the reports of a healthy broker are overdue', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(2000);
  script.cut('fault.cleared', 'clients');
  script.isBehind = true;
  script.wait(20_000);
  expect(script.results).toMatchObject([{ isFinal: false }]);
  script.isBehind = false;
  script.wait(200);
  expect(script.results).toMatchObject([{ isFinal: true }]);
});

test('a result with thousands of gaps is not rebuilt for every sample', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  const pauses = Array.from({ length: 2000 }, () => ({ clientId: 'web-shop', gap: gapOf(1000, 1400) }));
  const readPauses = vi.spyOn(script, 'pauses', 'get').mockReturnValue(pauses);
  script.wait(10_000);
  expect(readPauses.mock.calls.length).toBeLessThan(10);
  expect(script.results[0]?.clients[0]?.pauseMs.estimate).toBe(400);
});

test('a long pause gets a sentence of its own if the headline counts records', () => {
  const script = new Script();
  script.cut('fault.added', 'clients');
  script.wait(32_000);
  script.pauses.push({ clientId: 'web-shop', gap: gapOf(1000, 33_000) });
  script.truncate(5);
  script.wait(200);
  expect(script.results[0]?.summary).toContain('lost 5');
  expect(script.results[0]?.pauseNote).toBe(
    'A producer paused for ≈ 32.0 s. “web-shop” may have given up on some sends while it waited.',
  );
});
