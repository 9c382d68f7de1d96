// Interrupts each job that writes or exports records at each of its Kafka requests. kafkajs must then find what the
// job's account states, and every record once the job is continued. The trials of one test run side by side, each with
// its own proxy and records, so that they share one restart of the broker.

import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Kafka, Producer } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { connectInProcess } from '../../../app/cli/in-process.ts';
import type { RecordWriteResult } from '../../../app/cli/records/record-writer.ts';
import { resolveTargetConnection } from '../../../app/cli/target/select-target.ts';
import type { EngineTransport, InputOf } from '../../../main/contract/contract.ts';
import type { PlanOf, RecordSelection } from '../../../main/contract/record-job-views.ts';
import { countIndexes } from '../../../main/contract/write-account.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { createTemporaryDirectory, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { InterruptingProxy, type ProxiedRequest } from '../../support/interrupting-proxy.ts';
import { createKafkaJsClient, createTopic, readAllRecords } from '../../support/kafkajs.ts';
import { openRecordJobs } from '../../support/record-jobs.ts';
import { createCommandRunner } from '../../support/terminal-commands.ts';
import { metadataApi } from '../../../main/wire/protocol/messages/metadata.ts';

const directory = createTemporaryDirectory();
let cluster: TestCluster;
let kafka: Kafka;
let producer: Producer;

beforeAll(async () => {
  const small = ['--brokers', '1', '--config', 'transaction.state.log.num.partitions=1'];
  cluster = await TestCluster.up('--ephemeral', ...small, ...longTimeouts);
  // `produce` saves its files for --resume in the temporary directory.
  vi.stubEnv('TMPDIR', directory.path);
  kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await Promise.all([createTopic(kafka, 'source', 1, 1), createTopic(kafka, 'target', 2, 1)]);
  producer = kafka.producer();
  await producer.connect();
});

afterAll(async () => {
  vi.unstubAllEnvs();
  await producer.disconnect();
  await cluster.down();
  directory.remove();
});

const total = 6;
const patientMs = 60_000;
let trialCount = 0;

/** One run of a job in an app of its own, which reaches the cluster through a proxy. */
class Trial {
  readonly name = `trial-${++trialCount}`;
  /** The keys `a` and `d` belong to different partitions of the target. */
  readonly records = Array.from({ length: total }, (_, at) => ({
    key: at % 2 ? 'a' : 'd',
    value: `${this.name} ${at}`,
  }));
  readonly lines = this.records.map((record) => `${JSON.stringify(record)}\n`).join('');
  readonly proxy: InterruptingProxy;
  selection: RecordSelection = [];
  produced: RecordWriteResult | null = null;
  isKilled = false;
  #path = join(directory.path, this.name);
  #app: ExternalCluster | null = null;

  constructor(proxy: InterruptingProxy) {
    this.proxy = proxy;
  }

  static async start(): Promise<Trial> {
    const trial = new Trial(await InterruptingProxy.start(cluster.ready.brokers));
    const messages = trial.records.map((record) => ({ ...record, headers: { 'dead-letter-topic': 'target' } }));
    const [stored] = await producer.send({ topic: 'source', messages });
    // The overstated size splits the records into two requests.
    trial.selection = messages.map((_, at) => [0, Number(stored?.baseOffset) + at, 1_500_000]);
    mkdirSync(join(trial.#path, 'highwater'), { recursive: true });
    await trial.launch();
    return trial;
  }

  readonly request: EngineTransport['request'] = async (endpoint, input) => {
    if (this.isKilled || this.#app === null) throw new Error('the app is not running');
    return connectInProcess(this.#app.api()).request(endpoint, input);
  };

  async launch(): Promise<void> {
    const { dataDir } = cluster.ready;
    const local = await resolveTargetConnection({
      kind: 'local',
      dataDir,
      name: '',
      selector: '',
      registryUrl: undefined,
    });
    const settings = { ...local.settings, bootstrap: this.proxy.bootstrap };
    this.#app = await ExternalCluster.open({
      runtime: nodeRuntime(),
      settings,
      secrets: local.secrets,
      path: this.#path,
      needsView: false,
      keepsHistory: true,
    });
    this.isKilled = false;
  }

  /** The next launch finds the files as they are now, whatever the app does afterwards. */
  kill(): void {
    this.isKilled = true;
    cpSync(this.#path, (this.#path += '-killed'), { recursive: true });
  }

  async quit(): Promise<void> {
    await this.#app?.stop();
  }

  async findJob() {
    return (await this.request('jobs.list', {})).find((job) => job.kind === 'records');
  }

  async readAccount() {
    const job = await this.findJob();
    if (job !== undefined)
      return { written: job.account.written, unknown: countIndexes(job.account.unknown), isDone: job.state === 'done' };
    const { written = 0, unconfirmed: unknown = 0, stoppedBy } = this.produced ?? {};
    return { written, unknown, isDone: stoppedBy === null };
  }

  readExport(): string {
    const names = readdirSync(this.#path).filter((name) => /\.(txt|csv)$/.test(name));
    return names
      .toSorted()
      .map((name) => readFileSync(join(this.#path, name), 'utf8'))
      .join('');
  }

  openJobs(deliveryTimeoutMs = patientMs) {
    if (this.#app === null) throw new Error('the app is not running');
    return openRecordJobs(this.#app.api(), { directory: this.#path, deliveryTimeoutMs });
  }

  /** Starts the job, or continues it if it has a record. */
  async run(name: JobName, deliveryTimeoutMs: number): Promise<void> {
    if (name === 'produce') return produce(this, deliveryTimeoutMs);
    const app = this.openJobs(deliveryTimeoutMs);
    const jobId = (await this.findJob())?.id;
    const fileId = name === 'import' ? await app.upload(this.lines) : undefined;
    const ended =
      jobId === undefined ? app.run({ ...jobs[name](this), total, fileId }) : app.continue({ jobId, fileId });
    await ended.finally(() => Promise.all([app.service.close(), app.files.close()]));
  }
}

const source = { topic: 'source', previewed: {} };
const switches = {
  samePartition: false,
  sameTimestamp: false,
  origin: false,
  includesUncommitted: false,
  registersSchemas: false,
};
const copy = {
  ...source,
  ...switches,
  action: 'send-to',
  target: 'target',
  workspace: null,
  previewedTarget: {},
  partitioner: 'murmur2',
  masking: null,
} as const;
const query = { isolation: 'read_uncommitted', text: '', expression: '', control: false } as const;
const otherWorkspace = { id: 'other', name: 'Other' };
const exported: PlanOf<'export'> = {
  ...source,
  action: 'export',
  format: 'raw',
  hasDecodedColumns: false,
  query,
  savedFiles: 0,
  selection: null,
  ranges: [],
  unanswered: [],
};

type JobName = 'import' | 'produce' | 'Send to' | 'Send to another cluster' | 'Send back' | 'export';

async function produce(trial: Trial, deliveryTimeoutMs: number): Promise<void> {
  const resume = trial.produced?.resumeFile ? ['--resume', trial.produced.resumeFile] : [];
  const run = createCommandRunner('--bootstrap', trial.proxy.bootstrap, ...resume);
  const { stdout } = await run(`produce target --json --delivery-timeout ${deliveryTimeoutMs / 1000}`, {
    stdin: trial.lines,
  });
  trial.produced = JSON.parse(stdout || 'null') as RecordWriteResult | null;
}

const jobs: Record<Exclude<JobName, 'produce'>, (trial: Trial) => Omit<InputOf<'recordJobs.start'>, 'total'>> = {
  // This rate splits the records into two requests.
  import: () => ({
    plan: {
      action: 'import',
      topic: 'target',
      previewed: {},
      fileName: null,
      fingerprint: '',
      choices: {},
      partitioner: 'murmur2',
      rate: 15,
    },
  }),
  'Send to': ({ selection }) => ({ plan: { ...copy, selection } }),
  'Send to another cluster': ({ selection }) => ({ plan: { ...copy, selection, workspace: otherWorkspace } }),
  'Send back': ({ selection }) => ({
    plan: { ...source, action: 'send-back', selection, targets: ['target'], removesHeaders: true, acceptedRisks: [] },
  }),
  export({ selection }) {
    const from = selection[0]?.[1] ?? 0;
    return { plan: exported, wanted: { partitions: null, from, until: from + total } };
  },
};

function refuse(request: ProxiedRequest): Buffer | 'drop' {
  if (request.apiName !== 'Produce') return 'drop';
  return request.respond(produceApi, ({ topicData }) => ({
    responses: topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({
        index,
        errorCode: ErrorCode.NOT_ENOUGH_REPLICAS,
        baseOffset: -1,
      })),
    })),
  }));
}

/** Returns the values that each trial has written or saved, in their stored order. */
async function witness(name: JobName, trials: readonly Trial[]): Promise<string[][]> {
  if (name === 'export') return trials.map((trial) => trial.readExport().split('\n').slice(0, -1));
  const values = (await readAllRecords(kafka, 'target')).map(({ value }) => value);
  return trials.map((trial) => values.filter((value) => value.startsWith(`${trial.name} `)));
}

async function close(trial: Trial): Promise<void> {
  await trial.quit();
  trial.proxy.close();
}

/** Without time to retry, the first interruption stops a job, as one does that outlasts the delivery timeout. */
const interruptions = [
  { way: 'a refusal', timeoutMs: patientMs },
  { way: 'a refusal', timeoutMs: 0 },
  { way: 'a lost response', timeoutMs: patientMs },
  { way: 'a lost response', timeoutMs: 0 },
  { way: 'a restarted broker', timeoutMs: patientMs },
  { way: 'a killed app', timeoutMs: 0 },
] as const;

/** Runs all trials, and interrupts the first at its first request, the second at its second, and so on. */
async function interrupt(
  name: JobName,
  trials: readonly Trial[],
  { way, timeoutMs }: (typeof interruptions)[number],
): Promise<void> {
  const runs: Promise<void>[] = [];
  const arrivals = trials.map(
    (trial, position) =>
      new Promise<void>((arrive) => {
        let seen = 0;
        trial.proxy.intercept = (request) => {
          if (trial.isKilled) return 'drop';
          if (request.apiName === 'ApiVersions' || seen++ !== position) return 'pass';
          arrive();
          if (way === 'a killed app') trial.kill();
          if (way === 'a restarted broker') return stopped.then(() => 'drop');
          return way === 'a refusal' ? refuse(request) : 'lose-response';
        };
        // A job that cannot start has no record, and the witness then has to find nothing.
        runs.push(trial.run(name, timeoutMs).then(arrive, () => arrive()));
      }),
  );
  const stopped: Promise<void> = Promise.all(arrivals).then(() =>
    way === 'a restarted broker' ? cluster.broker('stop', 1) : undefined,
  );
  await stopped;
  if (way === 'a restarted broker') await cluster.broker('start', 1);
  await Promise.all(runs);
  if (way === 'a restarted broker') await readAllRecords(kafka, 'source');
  for (const trial of trials) {
    await trial.quit();
    trial.proxy.intercept = () => 'pass';
    await trial.launch();
  }
}

describe.each(['produce', ...Object.keys(jobs)] as JobName[])('%s', (name) => {
  let requestCount = 0;
  beforeAll(async () => {
    const trial = await Trial.start();
    trial.proxy.intercept = ({ apiName }) => {
      if (apiName !== 'ApiVersions') requestCount += 1;
      return 'pass';
    };
    await trial.run(name, patientMs);
    await close(trial);
  });

  // A killed command prints no account.
  const applicable = interruptions.filter(({ way }) => name !== 'produce' || way !== 'a killed app');
  test.each(applicable)('accounts for every record after $way, with $timeoutMs ms to retry', async (interruption) => {
    const trials = await Promise.all(Array.from({ length: requestCount }, () => Trial.start()));
    await interrupt(name, trials, interruption);
    const before = await witness(name, trials);
    const unknownCounts = await Promise.all(
      trials.map(async (trial, at) => {
        const { written, unknown, isDone } = await trial.readAccount();
        expect(before[at]?.length, `request ${at}`).toBeGreaterThanOrEqual(written);
        expect(before[at]?.length, `request ${at}`).toBeLessThanOrEqual(written + unknown);
        const hasStarted = trial.produced !== null || (await trial.findJob()) !== undefined;
        if (interruption.timeoutMs > 0) expect(isDone, `request ${at}`).toBe(hasStarted);
        if (!isDone) await trial.run(name, patientMs);
        await close(trial);
        return unknown;
      }),
    );
    for (const [at, values] of (await witness(name, trials)).entries()) {
      const numbers = [...new Set(values)].map((value) => Number(value.at(-1)));
      const orderedByKey = numbers.toSorted((a, b) => (a % 2) - (b % 2));
      expect(orderedByKey, `request ${at}`).toEqual([0, 2, 4, 1, 3, 5]);
      expect(values.length - total, `request ${at}`).toBeLessThanOrEqual(unknownCounts[at] ?? 0);
    }
  });
});

const command: ReturnType<typeof createCommandRunner> = (...args) =>
  createCommandRunner('--bootstrap', cluster.ready.bootstrap)(...args);

test('produce --resume rejects other input, and writes nothing once the input is complete', async () => {
  const trial = await Trial.start();
  trial.proxy.intercept = (request) => (request.apiName === 'Produce' ? refuse(request) : 'pass');
  await trial.run('produce', 0);
  expect(trial.produced).toMatchObject({ written: 0, failed: 0, left: total });
  const resume = (stdin: string) =>
    command(['produce', 'target', '--resume', trial.produced?.resumeFile ?? ''], { stdin });
  for (const other of ['', trial.lines.replace(' 5', ' 6')]) expect(await resume(other)).toMatchObject({ code: 2 });
  expect((await resume(trial.lines)).stdout).toContain('6 records written');
  expect((await resume(trial.lines)).stdout).toContain('0 records written');
  await close(trial);
});

test('a retry does not write to a topic that was created again', async () => {
  await createTopic(kafka, 'replaced', 1, 1);
  const proxy = await InterruptingProxy.start(cluster.ready.brokers);
  proxy.intercept = async ({ apiName }) => {
    if (apiName !== 'Produce') return 'pass';
    proxy.intercept = () => 'pass';
    await command('topic delete replaced --yes');
    await createTopic(kafka, 'replaced', 1, 1);
    return 'pass' as const;
  };
  const { stderr } = await createCommandRunner('--bootstrap', proxy.bootstrap)('produce replaced', { stdin: 'a\n' });
  proxy.close();
  expect(stderr).toContain('was deleted and created again');
  expect(await readAllRecords(kafka, 'replaced')).toEqual([]);
});

test('a job does not start without the permission to write', async () => {
  const trial = await Trial.start();
  const readAndDescribe = (1 << 3) | (1 << 8);
  const topics = [{ name: 'target', topicAuthorizedOperations: readAndDescribe }];
  trial.proxy.intercept = (request) =>
    request.apiName === 'Metadata' ? request.respond(metadataApi, () => ({ topics })) : 'pass';
  for (const name of ['import', 'Send to', 'Send back'] as const)
    await expect(trial.run(name, 0)).rejects.toThrow('no write permission for target');
  expect(await trial.findJob()).toBeUndefined();
  await close(trial);
});

test('copies leave out aborted records, exports mark them, and imports honor the mark', async () => {
  await Promise.all(['mixed', 'copies'].map((topic) => createTopic(kafka, topic, 1, 1)));
  const transactional = kafka.producer({ transactionalId: 'mixed' });
  await transactional.connect();
  for (const end of ['abort', 'commit'] as const) {
    const transaction = await transactional.transaction();
    await transaction.send({ topic: 'mixed', messages: [{ value: end }] });
    await transaction[end]();
  }
  await transactional.disconnect();
  await expect.poll(async () => (await command('consume mixed')).stdout).toBe('commit\n');
  const trial = await Trial.start();
  const app = trial.openJobs();
  const selection: RecordSelection = [
    [0, 0, 0],
    [0, 2, 0],
  ];
  for (const workspace of [null, otherWorkspace])
    await app.run({ plan: { ...copy, topic: 'mixed', target: 'copies', selection, workspace }, total: 2 });
  const wanted = { partitions: null, from: 0, until: null };
  await app.run({ plan: { ...exported, topic: 'mixed', format: 'csv' }, total: 0, wanted });
  await close(trial);
  const json = (await command('consume mixed --uncommitted --json')).stdout;
  for (const stdin of [json, trial.readExport()])
    expect(await command('produce copies', { stdin })).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('are skipped'),
    });
  await command('produce copies --uncommitted', { stdin: json });
  expect((await readAllRecords(kafka, 'copies')).map(({ value }) => value).join()).toBe(
    'commit,commit,commit,commit,abort,commit',
  );
});

test('produce follows the partitioner of the target, and warns if the source or the chosen one differs', async () => {
  await Promise.all(['by-crc', 'split'].map((topic) => createTopic(kafka, topic, 3, 1)));
  const stdin = Array.from({ length: 30 }, (_, id) => `{"id":${id}}\n`).join('');
  await command('produce by-crc --partitioner crc32', { stdin });
  const copied = await command('produce split', { stdin: (await command('consume by-crc --json')).stdout });
  expect(copied.stderr).toMatch(/of the source.*--partitioner crc32/);
  expect((await command('produce by-crc --key 1 --value v --partitioner crc32')).stderr).toBe('');
  expect((await command('produce by-crc', { stdin })).stderr).toContain('keys are hashed with crc32');
  expect((await command('generate by-crc --count 100 --rate 1000')).stderr).toContain('keys are hashed with crc32');
  expect((await command('produce by-crc --key 1 --value v --partitioner crc32')).stderr).toBe('');
  const forced = await command('produce by-crc --key 1 --value v --partitioner murmur2');
  expect(forced.stderr).toMatch(/of by-crc.*--partitioner crc32/);
});

test('produce reports a late row without its key in a file that it parses only once', async () => {
  await createTopic(kafka, 'large', 1, 1);
  const file = join(directory.path, 'large.jsonl');
  writeFileSync(file, `${`{"id":1,"note":"${'x'.repeat(1000)}"}\n`.repeat(5000)}{"note":""}\n`);
  expect((await command(['produce', 'large', '--file', file])).stderr).toContain('such as line 5001, get no key');
});
