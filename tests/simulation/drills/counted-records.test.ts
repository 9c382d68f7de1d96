// Checks the list of a failure's lost and duplicated records against the producers' own accounts and the log files.

import { expect, test } from 'vitest';
import type { CountedMeasure } from '../../../main/contract/counted-records.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { ResultStore } from '../../../main/host/failure-runs/result-store.ts';
import { CountedRecordReader } from '../../../main/host/failure-runs/counted-record-reader.ts';
import { openFailureRunStore, recordFailures } from '../../../main/host/failure-runs/failure-runs.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { describeCountedRecords, findCount } from '../../../main/results/words/counted-words.ts';
import { deleteRecordsApi } from '../../../main/wire/protocol/messages/delete-records.ts';
import { deleteTopicsApi } from '../../../main/wire/protocol/messages/delete-topics.ts';
import { LogWitness } from '../statements/witnesses/log-witness.ts';
import { Reader } from '../statements/readers.ts';
import { Writer } from '../statements/writers.ts';

const plans = [
  { clientId: 'till', library: 'librdkafka', acks: 1, isIdempotent: false, compression: 'none' },
  { clientId: 'shop', library: 'java', acks: 1, isIdempotent: false, compression: 'gzip' },
  { clientId: 'bank', library: 'java', acks: -1, isIdempotent: true, compression: 'none' },
  { clientId: 'mail', library: 'java', acks: -1, isIdempotent: false, compression: 'none', requestTimeoutMs: 1000 },
] as const;

async function start(seed: number, placement: readonly number[] = [1, 2, 3]) {
  const configs = { 'unclean.leader.election.enable': 'true', 'min.insync.replicas': '1' };
  const topics = [{ name: 'orders', replicaAssignment: [placement, placement], configs }];
  const cluster = new SimulatedCluster({ seed, brokers: 3, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const runtime = cluster.createClientRuntime();
  const runs = recordFailures(cluster.publisher, openFailureRunStore(runtime.disk, cluster.directory), () => null);
  const { folder } = new CountedRecordReader(runtime, cluster.directory);
  let keepsRuns = true;
  const keeper = cluster.publisher.keepCountedRecords(folder, () => (keepsRuns ? runs.listIdsWithRecords() : []));
  const common = { topic: 'orders', partition: null, intervalMs: 150, hasEqualRecords: false, role: 'writer' } as const;
  const timeouts = { requestTimeoutMs: 30_000, deliveryTimeoutMs: 120_000 };
  const writers = plans.map(
    (plan) => new Writer({ ...common, ...timeouts, ...plan }, cluster.createClientRuntime(), cluster.bootstrap),
  );
  await cluster.settle(Promise.all(writers.map((writer) => writer.start())));
  await cluster.world.runFor(3000);
  const finish = async () => {
    for (let second = 0; second < 90 && cluster.view().results?.[0]?.isFinal !== true; second++)
      await cluster.world.runFor(1000);
    for (const writer of writers) writer.isSending = false;
    await cluster.world.runFor(1000);
  };
  /** A new reader has only the files, as after a relaunch. */
  const list = async (client: string, measure: CountedMeasure = 'lost') => {
    const { runId } = assertDefined(runs.list().at(-1), 'the run');
    const count = assertDefined(findCount(runs.read(runId).result?.clients ?? [], `${measure}.${client}`), 'the count');
    const reader = new CountedRecordReader(runtime, cluster.directory);
    const page = await reader.read({ runId, client, measure }, keeper.findUnfinished(runId));
    const ids = page.records.map(({ headers }) => Buffer.from(headers[0]?.value ?? '', 'base64').toString());
    return { ...page, ...describeCountedRecords(count, page), ids, bounds: count.bounds };
  };
  const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'admin' });
  return { cluster, runtime, folder, writers, client, finish, list, runs, dropRuns: () => (keepsRuns = false) };
}

async function cutFor(cluster: SimulatedCluster, brokerId: number, forMs: number) {
  const { supervisor, world } = cluster;
  const { id } = await cluster.settle(
    supervisor.addFault({ kind: 'cut', brokerId, peer: 'brokers', direction: 'both' }),
  );
  await world.runFor(forMs);
  return () => supervisor.clearFault(id);
}

const failures = {
  cut: async (cluster) => void (await cluster.settle((await cutFor(cluster, 1, 5000))())),
  freeze: async (cluster) => {
    await cluster.settle(cluster.supervisor.pause(1));
    await cluster.world.runFor(5000);
    await cluster.settle(cluster.supervisor.resume(1));
  },
  'loss of responses': async (cluster) => {
    const { supervisor } = cluster;
    const { id } = await cluster.settle(
      supervisor.addFault({ kind: 'cut', brokerId: 1, peer: 'clients', direction: 'out' }),
    );
    await cluster.world.runFor(4000);
    await cluster.settle(supervisor.clearFault(id));
  },
  'power loss': async (cluster) => {
    await cluster.settle(cluster.supervisor.powerLoss(1, { torn: true }));
    await cluster.settle(cluster.supervisor.start(1));
  },
  'unclean election': async (cluster) => {
    const { supervisor, world } = cluster;
    await cluster.settle(supervisor.kill(2));
    await world.runFor(5000);
    await cluster.settle(supervisor.kill(1));
    await cluster.settle(supervisor.start(2));
    await world.runFor(4000);
    await cluster.settle(supervisor.start(1));
  },
} satisfies Record<string, (cluster: SimulatedCluster) => Promise<void>>;

test.each([
  ['cut', 1, [1, 2, 3]],
  ['freeze', 2, [1, 2, 3]],
  ['loss of responses', 8, [1, 2, 3]],
  ['power loss', 3, [1]],
  ['unclean election', 4, [1, 2]],
] as const)(
  'lists the records that the producers find missing or duplicated (%s)',
  async (kind, seed, placement) => {
    const { cluster, writers, finish, list } = await start(seed, placement);
    await failures[kind](cluster);
    await finish();
    const copies = new LogWitness(cluster).countCopies();
    let harmCount = 0;
    for (const { plan, writes } of writers) {
      const truth = {
        lost: writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !copies.has(id)).map(({ id }) => id),
        duplicated: writes.flatMap(({ id }) => Array<string>(Math.max(0, (copies.get(id) ?? 0) - 1)).fill(id)),
      };
      harmCount += truth.lost.length + truth.duplicated.length;
      for (const measure of ['lost', 'duplicated'] as const) {
        const { ids, records, bounds } = await list(plan.clientId, measure);
        const certain = ids.filter((_, index) => records[index]?.isCertain);
        expect([certain.length, ids.length]).toEqual([bounds.least, bounds.most]);
        expect(truth[measure]).toEqual(expect.arrayContaining(certain));
        expect(ids).toEqual(expect.arrayContaining(truth[measure]));
      }
    }
    expect(harmCount).toBeGreaterThan(0);
  },
  120_000,
);

test('names the group that had received records before an unclean election lost them', async () => {
  const { cluster, finish, list } = await start(9, [1, 2]);
  const received = new Set<string>();
  const plan = { groupId: 'ledger', protocol: 'classic' } as const;
  // The new leader reuses the offsets, so only the reads until just after the old leader's end count.
  const untilMs = cluster.world.nowMs + 13_500;
  const reader: Reader = new Reader(plan, cluster.createClientRuntime(), cluster.bootstrap, (offset) => {
    if (cluster.world.nowMs < untilMs) received.add(`${reader.reads.at(-1)?.partition} ${offset}`);
  });
  await cluster.world.runFor(8000);
  await failures['unclean election'](cluster);
  await finish();
  const { records, notes } = await list('till');
  for (const { partition, offset } of records.filter(({ receivedBy }) => receivedBy?.length))
    expect(received).toContain(`${partition} ${offset}`);
  expect(notes.at(-1)).toMatch(/^Group ledger had received/);
}, 120_000);

test('the list awaits a broker, and the copy is deleted with its run', async () => {
  const { cluster, folder, finish, list, dropRuns } = await start(5);
  const repair = await cutFor(cluster, 1, 5000);
  const waiting = await list('till');
  expect(waiting.title).toMatch(/^0 of \d+ lost records$/);
  expect(waiting.notes).toEqual(['The list awaits the return of broker 1.']);
  await cluster.settle(repair());
  await finish();
  expect(await list('till')).toMatchObject({
    title: expect.stringMatching(/^The /),
    notes: ['No group received them.'],
  });
  dropRuns();
  await cluster.settle(cluster.supervisor.kill(3));
  await cluster.settle(cluster.supervisor.start(3));
  await cluster.world.runFor(15_000);
  expect(folder.listBatchFiles()).toEqual([]);
}, 120_000);

test('a finished run can be deleted, with its result and its copy', async () => {
  const { cluster, folder, finish, runs } = await start(5);
  const repair = await cutFor(cluster, 1, 5000);
  const { runId } = assertDefined(runs.list()[0], 'the run');
  expect(() => runs.delete(runId)).toThrow('still in progress');
  await cluster.settle(repair());
  await finish();
  await cluster.world.runFor(3000);
  expect(folder.listBatchFiles()).not.toEqual([]);
  runs.delete(runId);
  expect([runs.list(), folder.listBatchFiles(), cluster.publisher.view().results]).toEqual([[], [], []]);
  expect(new ResultStore(cluster.directory).earlier).toEqual([]);
}, 120_000);

test('after a kill of Highwater, the copied records beyond the last saved ones are listed as possibly lost', async () => {
  const { cluster, folder, finish, list, runs } = await start(6);
  await failures.cut(cluster);
  await finish();
  const whole = await list('till');
  const { runId } = assertDefined(runs.list()[0], 'the run');
  const places = assertDefined(folder.readPlaces(runId), 'the places');
  const lists = places.lists.map((each) => ({
    ...each,
    records: [0, 1].flatMap((partition) => each.records.find((record) => record.partition === partition) ?? []),
  }));
  folder.savePlaces(runId, { ...places, lists, isPartial: true });
  const { ids, records } = await list('till');
  expect(ids).toEqual(expect.arrayContaining(whole.ids));
  expect(records.filter(({ isCertain }) => isCertain)).toHaveLength(2);
}, 120_000);

function deleteBefore(client: ClusterClient, partitionIndex: number, offset: number) {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex, offset }] }];
  return client.send(client.leaderOf('orders', partitionIndex), deleteRecordsApi, { topics, timeoutMs: 5000 });
}

test.each(['records', 'topic', 'checkpoint'] as const)(
  'the copy is deleted by a request about the %s',
  async (kind) => {
    const { cluster, runtime, folder, client, finish, list } = await start(6);
    await failures.cut(cluster);
    await finish();
    expect(folder.listBatchFiles()).not.toEqual([]);
    await cluster.settle(client.refresh(['orders']));
    const leader = cluster.view().partitions.find(({ topic }) => topic === 'orders')?.leader ?? -1;
    if (kind === 'checkpoint') {
      await cluster.settle(cluster.saveCheckpoint('after'));
      expect(runtime.disk.list(cluster.directory.file('checkpoints/1.hwcheckpoint')).join()).not.toMatch(/discarded/);
      expect(folder.listBatchFiles()).not.toEqual([]);
      await cluster.settle(cluster.restoreCheckpoint('after'));
      return expect(folder.listBatchFiles()).toEqual([]);
    }
    await cluster.settle<unknown>(
      kind === 'records'
        ? Promise.all(
            cluster
              .view()
              .partitions.filter(({ topic }) => topic === 'orders')
              .map(({ partition }) => deleteBefore(client, partition, -1)),
          )
        : client.send(leader, deleteTopicsApi, {
            topics: [{ name: 'orders' }],
            topicNames: ['orders'],
            timeoutMs: 5000,
          }),
    );
    await cluster.world.runFor(3000);
    expect(folder.listBatchFiles()).toEqual([]);
    expect((await list('till')).notes).toEqual([
      'The records of orders have been deleted or have expired, also from this list.',
    ]);
  },
  120_000,
);

test('DeleteRecords removes only the copied records before its offset', async () => {
  const { cluster, client, finish, list } = await start(6);
  await failures.cut(cluster);
  await finish();
  await cluster.settle(client.refresh(['orders']));
  const readPlaces = async () =>
    (await list('till')).records
      .map(({ partition, offset }) => ({ partition, offset }))
      .sort((one, other) => one.partition - other.partition);
  const places = await readPlaces();
  const own = places.filter(({ partition }) => partition === 0);
  expect(own.length).toBeLessThan(places.length);
  await cluster.settle(deleteBefore(client, 0, own[0]?.offset ?? NaN));
  expect(await readPlaces()).toEqual(places);
  await cluster.settle(deleteBefore(client, 0, own[3]?.offset ?? NaN));
  // A later request with a lower offset brings nothing back.
  await cluster.settle(deleteBefore(client, 0, 1));
  expect(await readPlaces()).toEqual(places.filter((each) => !own.slice(0, 3).includes(each)));
  expect((await list('till')).notes[0]).toBe(
    'Some records of orders have been deleted or have expired, also from this list.',
  );
}, 120_000);

test('a copy that cannot be written costs only the list', async () => {
  const run = async (fault: 'no-space' | 'io' | null) => {
    const { cluster, writers, finish, folder } = await start(7);
    Object.assign(cluster.world.disk(1), { fault, faultUnder: cluster.directory.file('discarded') });
    await failures.cut(cluster);
    await finish();
    const { events, results } = cluster.view();
    return {
      files: folder.listBatchFiles().length,
      rest: { events, results, writes: writers.map((each) => each.writes) },
    };
  };
  const healthy = await run(null);
  expect(healthy.files).toBeGreaterThan(0);
  for (const fault of ['no-space', 'io'] as const) expect(await run(fault)).toEqual({ files: 0, rest: healthy.rest });
}, 120_000);
