// Mixes saves, restores, undos and kills in a seeded order, while old and new kafkajs clients write. A model tracks what
// each state must hold. No restore may lose an acknowledged write of its own history, or issue an id a second time.

import type { Kafka, Producer, Transaction } from 'kafkajs';
import kafkajs from 'kafkajs';
import { expect, onTestFinished, test, vi } from 'vitest';
import type * as embed from '../../../main/host/embed.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { initProducerIdApi } from '../../../main/wire/protocol/messages/init-producer-id.ts';
import { createTemporaryDirectory, eventually, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { RawClient } from '../../support/raw-client.ts';

const { startCluster } = (await import(new URL('../../../dist/embed.js', import.meta.url).href)) as typeof embed;
const seeds = (process.env['HIGHWATER_RESTORE_SEEDS'] ?? '2').split(',').map(Number);
const topic = 'orders';
/**
 * The cluster must return at the same addresses, and holds no ports while it is stopped. It therefore stays below the
 * ranges from which the clusters of other tests take theirs.
 */
const port = 12_000 + 200 * (process.pid % 30);

/** The errors that a fenced transactional producer gets. The cluster must then end its transaction without any help. */
const fencingErrors = ['INVALID_PRODUCER_EPOCH', 'INVALID_PRODUCER_ID_MAPPING'];

type Client = { readonly producer: Producer; readonly transactionalId: string | null };
type OpenTransaction = { readonly transaction: Transaction; readonly values: readonly string[] };

/** Writes with all the clients that it has ever created, and records what the cluster acknowledged. */
class Writers {
  /** The values that the present state must hold. */
  acknowledged: readonly string[] = [];
  /** The values of transactions that never attempted a commit, or whose commit was refused. */
  readonly uncommitted = new Set<string>();
  readonly #kafka: Kafka;
  readonly #clients = new Set<Client>();
  readonly #open = new Map<Client, OpenTransaction>();
  /** The transactional ids whose client failed without being fenced, and has not been replaced yet. */
  readonly #abandoned = new Set<string>();
  #count = 0;

  constructor(bootstrap: string) {
    this.#kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: kafkajs.logLevel.NOTHING });
  }

  /** Adds a client, whose first write must succeed. Its transaction stays open unless `commits` is true. */
  async add(transactionalId: string | null, { commits = true } = {}): Promise<void> {
    await eventually('a new client writes', async () => {
      const producer = this.#kafka.producer({
        idempotent: true,
        maxInFlightRequests: 1,
        retry: { retries: 4, initialRetryTime: 50, maxRetryTime: 200 },
        ...(transactionalId === null ? {} : { transactionalId }),
      });
      const client = { producer, transactionalId };
      this.#clients.add(client);
      return this.#write(client, commits);
    });
    if (transactionalId !== null) this.#abandoned.delete(transactionalId);
  }

  /**
   * Starts a new instance of each transactional client that failed without being fenced, as its application would.
   * kafkajs does not retry a commit, so it fails if the coordinator moves, which the preferred leader election after a
   * restart can cause. As in Kafka, the transaction then holds back all later records until it times out after a
   * minute, unless a new instance aborts it.
   */
  async replaceFailed(): Promise<void> {
    for (const transactionalId of [...this.#abandoned]) await this.add(transactionalId);
  }

  /** Lets every client write once. A transaction stays open unless `commits` returns true. */
  async writeAll(commits: () => boolean): Promise<void> {
    await Promise.all([...this.#clients].map((client) => this.#write(client, commits())));
  }

  /** Returns the acknowledged values that are not among `values`. */
  findMissing(values: readonly string[]): string[] {
    return this.acknowledged.filter((value) => !values.includes(value));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#clients].map(({ producer }) => producer.disconnect()));
  }

  /** Returns false if the client got an error. Such a client is closed, as its application would be. */
  async #write(client: Client, commits: boolean): Promise<boolean> {
    const value = `value-${++this.#count}`;
    const record = { topic, acks: -1, messages: [{ value }] };
    try {
      await client.producer.connect();
      if (client.transactionalId === null) {
        if ((await client.producer.send(record)).length === 0) throw new Error('the write has no result');
        this.acknowledged = [...this.acknowledged, value];
        return true;
      }
      const open = this.#open.get(client) ?? { transaction: await client.producer.transaction(), values: [] };
      const values = [...open.values, value];
      this.#open.set(client, { ...open, values });
      this.uncommitted.add(value);
      if ((await open.transaction.send(record)).length === 0) throw new Error('the write has no result');
      if (!commits) return true;
      this.#open.delete(client);
      // The outcome of a failed commit is unknown.
      for (const each of values) this.uncommitted.delete(each);
      await open.transaction.commit();
      this.acknowledged = [...this.acknowledged, ...values];
      return true;
    } catch (error) {
      const isFenced = error instanceof Error && 'type' in error && fencingErrors.includes(String(error.type));
      if (client.transactionalId !== null && !isFenced) this.#abandoned.add(client.transactionalId);
      this.#clients.delete(client);
      await client.producer.disconnect();
      return false;
    }
  }
}

/** kafkajs cannot be the reader: it returns aborted records if a later transaction is aborted before an earlier one. */
async function readValues(dataDir: string, ...options: string[]): Promise<string[]> {
  const { code, stdout } = await runHighwaterCli('consume', topic, '--data', dataDir, ...options);
  expect(code).toBe(0);
  return stdout.match(/value-\d+/g) ?? [];
}

async function registerSchema(url: string, name: string): Promise<number> {
  const response = await fetch(`${url}/subjects/${name}-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', connection: 'close' },
    body: JSON.stringify({ schema: JSON.stringify({ type: 'fixed', name, size: 1 }) }),
  });
  expect(response.status).toBe(200);
  return ((await response.json()) as { id: number }).id;
}

test.each(seeds)(
  'seed %i: every acknowledged write is in the log after saves, restores and undos, and no id is issued twice',
  async (seed) => {
    const random = seededRandom(seed);
    const pick = <Item>(items: readonly [Item, ...Item[]]): Item =>
      items[Math.floor(random.next() * items.length)] ?? items[0];
    const { path: dataDir, remove } = createTemporaryDirectory();
    // With an even seed, the metadata logs have snapshots.
    const configs = seed % 2 === 0 ? { 'metadata.log.max.record.bytes.between.snapshots': '2000' } : {};
    let cluster = await startCluster({
      dataDir,
      port,
      topics: [{ name: topic, partitions: 1 }],
      schemaRegistry: true,
      configs,
    });
    const writers = new Writers(cluster.bootstrap);
    onTestFinished(() => writers.close().finally(() => cluster.stop().finally(remove)));
    const saved = new Map<string, readonly string[]>();
    let undo: readonly string[] | null = null;
    const schemaIds: number[] = [];
    let leaderEpoch = -1;

    /** Restores a checkpoint, or undoes the last restore if `name` is null. */
    const restore = async (name: string | null, isOffline: boolean): Promise<void> => {
      if (isOffline) {
        await cluster.stop();
        const verb = name === null ? ['undo'] : ['restore', name];
        expect(await runHighwaterCli('checkpoint', ...verb, '--yes', '--data', dataDir)).toMatchObject({ code: 0 });
        cluster = await startCluster({ dataDir, port });
      } else await (name === null ? cluster.undoRestore() : cluster.restoreCheckpoint(name));
      const replaced = writers.acknowledged;
      writers.acknowledged = (name === null ? undo : saved.get(name)) ?? [];
      undo = name === null ? null : replaced;
    };

    // The first checkpoint precedes all producer ids and schemas. Every seed has each kind of step at least once.
    const kinds = ['save', 'restore', 'undo', 'offline restore', 'offline undo'] as const;
    const steps = ['save', ...kinds, pick(kinds), pick(kinds)];
    for (const [index, step] of steps.entries()) {
      if (index > 0 && random.next() < 0.3) await cluster.kill(pick([1, 2, 3]));
      if (step === 'save') {
        await cluster.saveCheckpoint(`state-${index}`);
        saved.set(`state-${index}`, writers.acknowledged);
      } else {
        const name = step.endsWith('undo') && undo !== null ? null : pick(['state-1', ...saved.keys()]);
        await restore(name, step.startsWith('offline'));
      }
      const epoch = () => cluster.view().partitions.find((each) => each.topic === topic)?.leaderEpoch ?? -1;
      await eventually('the leader epoch is known', () => epoch() >= 0);
      if (step !== 'save') expect(epoch()).toBeGreaterThan(leaderEpoch);

      // Old clients write first in some rounds and last in others, because either can take the other's identity.
      if (random.next() < 0.5) await writers.writeAll(() => random.next() < 0.5);
      await writers.add(null);
      await writers.add(pick(['payments', 'shipping']));
      await writers.writeAll(() => true);
      await writers.replaceFailed();
      schemaIds.push(await registerSchema(cluster.schemaRegistryUrl ?? '', `schema${index}`));

      // A transaction's records become readable once its markers are written, shortly after the commit.
      let values: string[] = [];
      await expect
        .poll(async () => writers.findMissing((values = await readValues(dataDir))), { timeout: 30_000 })
        .toEqual([]);
      expect(values.filter((value) => writers.uncommitted.has(value))).toEqual([]);
      expect(new Set(values).size).toBe(values.length);
      expect(new Set(schemaIds).size).toBe(schemaIds.length);
      await writers.writeAll(() => false);
      leaderEpoch = epoch();
    }
  },
  400_000,
);

test('a transaction whose commit fails after a save holds back later records until its client is replaced', async () => {
  const { path: dataDir, remove } = createTemporaryDirectory();
  const cluster = await startCluster({ dataDir, port, brokers: 1, topics: [{ name: topic, partitions: 1 }] });
  const writers = new Writers(cluster.bootstrap);
  onTestFinished(() => writers.close().finally(() => cluster.stop().finally(remove)));
  await writers.add('payments', { commits: false });
  await cluster.saveCheckpoint('open');

  await cluster.addFault({ kind: 'error', brokerId: 1, api: 'EndTxn', code: 'NOT_COORDINATOR' });
  await writers.writeAll(() => true);
  await cluster.clearFaults();
  await writers.add(null);
  expect(await readValues(dataDir)).toEqual([]);
  expect(writers.findMissing(await readValues(dataDir, '--uncommitted'))).toEqual([]);

  await writers.replaceFailed();
  await expect.poll(async () => writers.findMissing(await readValues(dataDir)), { timeout: 30_000 }).toEqual([]);
}, 120_000);

test('a reset does not issue a producer id again', async () => {
  const home = createTemporaryDirectory();
  vi.stubEnv('HIGHWATER_HOME', home.path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const options = ['--json', '--no-open', '--no-demo', '--cluster-port', '0', '--brokers', '1'];
  const app = await TestCluster.start('app', ...options, '--data', `${home.path}/default`);
  onTestFinished(() => app.down().then(home.remove));
  const { request, close } = await WebSocketApiClient.connect(app.uiUrl);
  onTestFinished(close);
  const issueId = async (): Promise<number> => {
    const client = await RawClient.connect((await request('cluster.snapshot', {})).view.bootstrap);
    let producerId = -1;
    await eventually('a producer id is issued', async () => {
      ({ producerId } = await client.request(initProducerIdApi, 1, { transactionalId: null, transactionTimeoutMs: 1 }));
      return producerId >= 0;
    });
    client.close();
    return producerId;
  };
  const before = await issueId();
  const id = 'default';
  await request('workspaces.stop', { id });
  await request('workspaces.reset', { id });
  await request('workspaces.start', { id });
  await eventually(
    'the cluster runs',
    async () => (await request('workspaces.list', {})).workspaces[0]?.state === 'running',
  );
  expect(await issueId()).toBeGreaterThan(before);
}, 120_000);
