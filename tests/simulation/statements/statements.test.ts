// Checks the results of failures against the simulation's truth, with generated scenarios and with known cases.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { formatDuration } from '../../../main/core/text/format.ts';
import { findLossFix } from '../../../main/results/claims/loss-fix.ts';
import { buildFailureCard } from '../../../main/results/words/failure-card.ts';
import { formatFigure } from '../../../main/results/words/result-card.ts';
import { runScenario } from './run-scenario.ts';
import { generateScenario, quickSeeds, withWipes, type Failure, type WriterPlan } from './scenario.ts';
import { checkRenaming, generateUntidyScenario } from './untidy-scenario.ts';

test.each(quickSeeds)('the results of seed %i make no false statement', async (seed) => {
  const { problems, results } = await runScenario(seed, generateScenario(seed));
  expect(problems, `npm run campaign -- statements --seeds ${seed} --show`).toEqual([]);
  expect(results.length).toBeGreaterThan(0);
});

// The user's topic is named like one of Highwater's in seed 3, and a drill runs beside it in seed 5.
test.each([3, 5])('the results of untidy world %i are true, and do not depend on names', async (seed) => {
  const scenario = generateUntidyScenario(seed);
  const outcome = await runScenario(seed, scenario);
  expect(outcome.problems, `npm run campaign -- statements --untidy --seeds ${seed} --show`).toEqual([]);
  expect(outcome.waits).toBeGreaterThan(0);
  expect(await checkRenaming(seed, scenario, outcome)).toEqual([]);
});

test('a producer pauses while a replaced leader to which it still writes is frozen', async () => {
  const seed = 910_058;
  expect((await runScenario(seed, generateUntidyScenario(seed))).problems).toEqual([]);
});

test('a producer has a usable leader while that acknowledges its writes, although the partition is offline in the metadata', async () => {
  expect((await runScenario(528_806, generateScenario(528_806))).problems).toEqual([]);
});

test.each([
  ['a KafkaJS producer does not wait between two refusals whose retries succeeded on another partition', 91_027],
  ['an idle producer has no unknown duplicates if retention deletes the records of others', 91_002],
  ['a broker that was elected while it was down is not named as the former leader', 92_056],
])('%s', async (_, seed) => {
  expect((await runScenario(seed, generateScenario(seed))).problems).toEqual([]);
});

test('the quorum survives when the disks of all brokers are replaced at the same time', async () => {
  const { problems, results } = await runScenario(2, withWipes(generateScenario(2)));
  expect(problems).toEqual([]);
  expect(results[0]?.summary).toContain('brokers 1, 2 and 3 lost their disks');
});

/** Runs failures against producers that write to one partition, which broker 1 leads. */
const run = (failures: readonly Failure[], ...writers: readonly Partial<WriterPlan>[]) =>
  runOn([1, 2, 3], failures, writers);

async function runOn(
  replicas: readonly number[],
  failures: readonly Failure[],
  writers: readonly Partial<WriterPlan>[],
  resultCount = 1,
) {
  const plain = {
    library: 'java',
    topic: 'orders',
    partition: 0,
    acks: -1,
    isIdempotent: false,
    intervalMs: 100,
    compression: 'none',
    role: 'writer',
  } as const;
  const defaults = {
    ...plain,
    clientId: 'pay',
    requestTimeoutMs: 10_000,
    deliveryTimeoutMs: 120_000,
    hasEqualRecords: false,
  };
  const { problems, results, truths } = await runScenario(1, {
    brokers: 3,
    topics: [{ name: 'orders', replicaAssignment: [[...replicas]] }],
    hasRetention: false,
    writers: writers.map((each) => ({ ...defaults, ...each })),
    acts: [{ before: 'nothing', failures }],
  });
  expect([problems, results.length]).toEqual([[], resultCount]);
  const result = assertDefined(results[0], 'a result');
  return {
    result,
    card: buildFailureCard(result),
    summary: results[0]?.summary,
    lossNote: results[0]?.lossNote,
    claims: results[0]?.claims ?? [],
    sentences: results[0]?.sentences,
    rows: results[0]?.clients ?? [],
    truths,
  };
}

const failResponses: Failure = {
  kind: 'faults',
  afterMs: 0,
  forMs: 3000,
  faults: [{ kind: 'error', brokerId: 1, api: 'Produce', code: 'REQUEST_TIMED_OUT', fail: 'response' }],
};

test('retries after failed responses are counted as duplicates, unless the producer is idempotent', async () => {
  const { summary, rows, truths } = await run([failResponses], {}, { clientId: 'safe', isIdempotent: true });
  const count = truths[0]?.duplicated ?? 0;
  expect(count).toBeGreaterThan(5);
  expect(summary).toMatch(new RegExp(`^“pay” wrote ${count} duplicates after`));
  expect(rows.map(({ duplicated }) => duplicated)).toEqual([
    { least: count, most: count },
    { least: 0, most: 0 },
  ]);
});

test('a result keeps its duplicates if a power loss destroys them before the result is final', async () => {
  const powerLoss: Failure = { kind: 'power', brokerIds: [1, 2, 3], afterMs: 2000, forMs: 300 };
  const { rows, truths } = await runOn([1, 2, 3], [{ ...failResponses, forMs: 300 }, powerLoss], [{}], 2);
  expect(truths[0]?.destroyedDuplicates).toBeGreaterThan(0);
  expect(rows[0]?.duplicated?.least).toBe(truths[0]?.destroyedDuplicates);
});

test('the duplicates of an application that writes equal records are only an upper bound', async () => {
  const { rows } = await run([failResponses], { hasEqualRecords: true });
  expect(rows[0]?.duplicated?.least).toBe(0);
  expect(rows[0]?.duplicated?.most).toBeGreaterThan(0);
});

test('a power loss of all brokers is counted for each client, also with acks=all', async () => {
  const { rows, truths } = await run(
    [{ kind: 'power', brokerIds: [1, 2, 3], afterMs: 0, forMs: 1000 }],
    { isIdempotent: true, intervalMs: 15 },
    { clientId: 'web', acks: 1 },
  );
  expect(rows.map(({ name }) => name)).toEqual(['pay', 'web']);
  for (const [index, { lost }] of truths.entries()) {
    expect(lost).toBeGreaterThan(30);
    expect(rows[index]?.lost).toEqual({ least: lost, most: lost });
  }
});

test('a record that was sent again to the new leader is not lost with the log of the frozen one', async () => {
  const { lossNote } = await run([{ kind: 'freeze', brokerIds: [1], afterMs: 0, forMs: 6000 }], {
    acks: 1,
    requestTimeoutMs: 2000,
  });
  expect(lossNote).toBe('No acknowledged record was lost.');
});

test('a power loss after failed responses is still counted exactly', async () => {
  const power: Failure = { kind: 'power', brokerIds: [1, 2, 3], afterMs: 2000, forMs: 1000 };
  const { rows, truths } = await run([failResponses, power], { acks: 1 });
  const lost = truths[0]?.lost ?? 0;
  expect(lost).toBeGreaterThanOrEqual(20);
  expect(rows[0]?.lost).toEqual({ least: lost, most: lost });
});

test('the last acknowledgement before a kill is counted exactly', async () => {
  const faults = [{ kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' }] as const;
  const { rows, truths } = await run(
    [
      { kind: 'faults', faults, afterMs: 0, forMs: 2000 },
      { kind: 'kill', brokerIds: [1], afterMs: 500, forMs: 3000 },
    ],
    { acks: 1, intervalMs: 15 },
  );
  const lost = truths[0]?.lost ?? 0;
  expect(lost).toBeGreaterThan(20);
  expect(rows[0]?.lost).toEqual({ least: lost, most: lost });
});

test('producers that set their own timestamps get a bounded pause, and their expired records are not denied', async () => {
  const { lossNote, rows, truths } = await runOn(
    [1],
    [{ kind: 'kill', brokerIds: [1], afterMs: 0, forMs: 6000 }],
    [
      { eventAgeMs: 60_000, isIdempotent: true, requestTimeoutMs: 2000, deliveryTimeoutMs: 3000 },
      { eventAgeMs: 1000, isIdempotent: true, clientId: 'web', library: 'librdkafka' },
    ],
  );
  expect(truths[0]?.writes.some(({ copies }) => copies === 0)).toBe(true);
  expect(lossNote).toBe('No acknowledged record was lost.');
  expect(rows.map(({ pauseMs }) => (pauseMs.most ?? Infinity) < 10_000)).toEqual([true, true]);
});

test('the return of the only replica is not described as the takeover of an out-of-sync replica', async () => {
  const { sentences } = await runOn([1], [{ kind: 'kill', brokerIds: [1], afterMs: 0, forMs: 3000 }], [{}]);
  expect(sentences).toContain('The last leader was elected again after an unclean shutdown.');
  expect(sentences?.join(' ')).not.toContain('out of sync');
});

test('a producer whose transaction coordinator froze gets a row, although its own partition was unaffected', async () => {
  const writers = ['d', 'e', 'f'].map((clientId) => ({ clientId, transactions: 'commit' }) as const);
  const { rows } = await runOn([1], [{ kind: 'freeze', brokerIds: [2], afterMs: 0, forMs: 6000 }], [...writers, {}]);
  expect(rows.map(({ name }) => name).sort()).toEqual(['d', 'e', 'f']);
  expect(Math.max(...rows.map(({ pauseMs }) => pauseMs.most ?? 0))).toBeGreaterThan(5500);
});

test('a reassignment that keeps the leader is not described as a takeover', async () => {
  const stop: Failure = { kind: 'stop', brokerIds: [2], afterMs: 0, forMs: 3000 };
  const { sentences } = await run([stop, { kind: 'move', replicas: [1, 3], afterMs: 1000, forMs: 0 }], {});
  expect(sentences?.join(' ')).not.toContain('took over');
});

test('a loss with acks=1 is not blamed on another process with acks=0 and the same client id', async () => {
  const seed = 1_363_032;
  expect((await runScenario(seed, generateUntidyScenario(seed))).problems).toEqual([]);
});

test('the records of aborted transactions do not count as lost', async () => {
  const power: Failure = { kind: 'power', brokerIds: [1, 2, 3], afterMs: 0, forMs: 1000 };
  const { rows, truths } = await run([power], { transactions: 'abortAndCommit' });
  const lost = truths[0]?.lost ?? 0;
  expect(lost).toBeGreaterThan(20);
  // The outcome of the transaction that was open is unknown.
  expect(rows[0]?.lost?.least).toBeGreaterThanOrEqual(lost - 1);
  expect(rows[0]?.lost?.most).toBeLessThanOrEqual(lost + 1);
});

const killFollowers: Failure = { kind: 'kill', brokerIds: [2, 3], afterMs: 0, forMs: 8000 };
const cutRequests: Failure = {
  kind: 'faults',
  afterMs: 1000,
  forMs: 6000,
  faults: [{ kind: 'cut', brokerId: 1, peer: 'clients', direction: 'in' }],
};

test('a producer is not paused after its exit, although a cut link hides the exit', async () => {
  const { rows } = await run([killFollowers, cutRequests], { library: 'librdkafka', endsAfterMs: 1500 });
  expect(rows[0]?.pauseMs.least).toBeGreaterThan(500);
  expect(rows[0]?.pauseMs.least).toBeLessThan(3600);
});

test('the headline states the pause of the longest row, although another producer never returned', async () => {
  const { summary, rows } = await run(
    [killFollowers, cutRequests],
    { intervalMs: 200, isIdempotent: true },
    { clientId: 'batch', library: 'librdkafka', endsAfterMs: 1500 },
  );
  const rowMs = rows.find(({ name }) => name === 'pay')?.pauseMs.least ?? NaN;
  expect(summary).toContain(`“pay” paused for ${formatDuration(rowMs)} after`);
});

const service = {
  application: 'service',
  clientId: 'rdkafka',
  library: 'librdkafka',
  requestTimeoutMs: 30_000,
} as const;
const script = { ...service, application: 'script', script: { runMs: 300, restMs: 1500 } };

test.each([false, true])(
  'a script does not hide the pause of a service with its client id (idempotent: %s)',
  async (isIdempotent) => {
    const freeze: Failure = { kind: 'freeze', brokerIds: [2], afterMs: 0, forMs: 8000 };
    const { summary, rows } = await runOn(
      [2, 1, 3],
      [freeze],
      [
        { ...service, isIdempotent },
        { ...script, isIdempotent },
      ],
    );
    expect(rows[0]?.pauseMs.least).toBeGreaterThan(7500);
    expect(summary).toMatch(/“rdkafka” paused for ≥ [78]\.\d s after broker 2 was frozen\.$/);
  },
);

test('the headline states the outage if the producers with one client id cannot be distinguished', async () => {
  const kill: Failure = { kind: 'kill', brokerIds: [1], afterMs: 0, forMs: 3000 };
  const { summary, claims } = await run([kill], service, { ...service, application: 'replica' });
  expect(summary).toMatch(/^1 partition of orders was offline for [\d.]+ m?s after broker 1 was killed\.$/);
  expect(claims.find(({ measure }) => measure === 'writesWaitedMs')?.coverage).toBe('sharedIdentity');
});

test('the rests of an irregular producer are no pause while a follower restarts', async () => {
  const stop: Failure = { kind: 'stop', brokerIds: [2], afterMs: 8000, forMs: 12_000 };
  const { summary, rows } = await run([stop], { rhythm: 'random', intervalMs: 1000 });
  expect([summary, rows]).toEqual(['No acknowledged record was lost after broker 2 was shut down.', []]);
});

test('a headline does not join one producer’s loss to another’s pause', async () => {
  const faults = [{ kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' }] as const;
  const cut: Failure = { kind: 'faults', faults, afterMs: 0, forMs: 4000 };
  const { summary, truths, result } = await run([cut], { acks: 1 }, { clientId: 'safe', isIdempotent: true });
  const lost = `“pay” lost ${truths[0]?.lost} acknowledged records`;
  expect(summary).toBe(`${lost} after broker 1 was cut off from the other brokers.`);
  expect(findLossFix(result)?.query).toEqual({ producer: 'pay', topic: 'orders' });
});

test.each([1, -1] as const)('a producer with acks=%i that waits for a hung leader gets its pause', async (acks) => {
  const hang: Failure = { kind: 'hang', brokerIds: [2], afterMs: 0, forMs: 8000 };
  const { rows } = await runOn([2, 1, 3], [hang], [{ ...service, acks }]);
  expect(rows[0]?.pauseMs.estimate ?? rows[0]?.pauseMs.least).toBeGreaterThan(7500);
  expect(rows[0]?.pauseMs.most).toBeLessThan(acks === 1 ? 8500 : 9000);
});

test.each([1, 2, 3])(
  'the failover of broker %i is green, and its cause names any election of a controller',
  async (id) => {
    const kill: Failure = { kind: 'kill', brokerIds: [id], afterMs: 0, forMs: 6000 };
    const replicas = [id, ...[1, 2, 3].filter((each) => each !== id)];
    const { card, rows, result } = await runOn(replicas, [kill], [{ isIdempotent: true }]);
    const wasController = result.episode.elections.some(({ of }) => of === 'quorum');
    expect(card).toMatchObject({
      headline: expect.stringMatching(/^No acknowledged record was lost\. pay paused for [\d.]+ m?s\.$/),
      cause: expect.stringContaining(
        wasController ? `Broker ${id} was also the controller, so` : `of broker ${id} once its session had expired`,
      ),
      tone: 'ok',
    });
    expect(rows[0]?.periods?.filter(({ mayBeIdle }) => !mayBeIdle).map(({ kind }) => kind)).toEqual([
      'noLeader',
      'notBack',
    ]);
  },
);

test.each(['rdkafka', 'other'])(
  'irregular producers (rdkafka and %s) have no leader throughout a freeze',
  async (clientId) => {
    const irregular = { ...service, rhythm: 'random', intervalMs: 300 } as const;
    const freeze: Failure = { kind: 'freeze', brokerIds: [2], afterMs: 0, forMs: 20_000 };
    const { card, rows } = await runOn(
      [2, 1, 3],
      [freeze],
      [irregular, { ...irregular, clientId, application: 'replica' }],
    );
    expect(card).toMatchObject({
      headline: expect.stringMatching(
        clientId === 'other' ? / paused for 19\.\d s\.$/ : / had no usable leader for 20\.\d s\.$/,
      ),
      cause: expect.stringMatching(/^The failover took [\d.]+ m?s, but \w+ kept waiting for broker 2\./),
      // The pause ends with the repair.
      tone: 'muted',
    });
    expect(rows[0]?.periods?.slice(0, 2)).toMatchObject([
      // The timestamps of a producer with an id of its own show that it had nothing to send at first.
      { kind: 'noLeader', fromMs: expect.toSatisfy((fromMs: number) => fromMs < 250) },
      { kind: 'formerLeader', brokerId: 2 },
    ]);
  },
);

test('the failed sends of a producer are unknown if no broker could respond to it', async () => {
  const kill: Failure = { kind: 'kill', brokerIds: [1], afterMs: 0, forMs: 14_000 };
  const { card, truths } = await runOn([1], [kill], [{ library: 'kafkajs' }]);
  expect(truths[0]?.writes.some(({ outcome }) => outcome === 'abandoned')).toBe(true);
  expect(card).toMatchObject({ cause: expect.stringContaining('may have given up'), tone: 'degraded' });
  expect(card.tables[0]?.columns[2]?.label).toBe('Failed sends');
  expect(card.tables[0]?.rows[0]?.figures.map(formatFigure)[2]).toBe('unknown');
});

test.each([1, -1] as const)('no fix is offered for acks=%i after a power loss of the only replica', async (acks) => {
  const { result } = await runOn([1], [{ kind: 'power', brokerIds: [1], afterMs: 0, forMs: 1000 }], [{ acks }]);
  expect([result.hasLoss, findLossFix(result)]).toEqual([true, null]);
  expect(result.clients[0]?.periods?.[0]).toMatchObject({ kind: 'losing' });
});

test('no single producer is named if several may have given up', async () => {
  const kill: Failure = { kind: 'kill', brokerIds: [1], afterMs: 0, forMs: 6000 };
  const { card } = await runOn([1], [kill], [{ library: 'kafkajs' }, { clientId: 'web', library: 'kafkajs' }]);
  expect(card.cause).toMatch(/\. 2 producers may have given up/);
});

test('the headline of a loss includes a pause of less than ten seconds', async () => {
  const faults = [{ kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' }] as const;
  const cut: Failure = { kind: 'faults', faults, afterMs: 0, forMs: 7000 };
  const { card } = await run([cut], { acks: 1 }, { clientId: 'safe', isIdempotent: true });
  expect(card.headline).toMatch(/^pay lost \d+ acknowledged records\. safe paused for /);
});

test('the rest of an irregular producer after a failover is not drawn as a wait', async () => {
  const kill: Failure = { kind: 'kill', brokerIds: [1], afterMs: 8000, forMs: 6000 };
  const { rows } = await run([kill], { rhythm: 'random', intervalMs: 1500, eventAgeMs: 60_000 });
  expect(rows[0]?.pauseMs.least).toBe(0);
  expect(rows[0]?.periods?.map(({ kind }) => kind)).toEqual(['noLeader']);
});

test('a KafkaJS producer whose refused attempts succeed in other partitions is not reported as paused', async () => {
  const seed = 1_362_001;
  expect((await runScenario(seed, generateScenario(seed))).problems).toEqual([]);
});
