import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { InputOf } from '../../contract/contract.ts';
import type { PlanOf } from '../../contract/record-job-views.ts';
import { summarizeRecordJob } from '../common/record-job-words.ts';
import { createClusterWithJobs } from '../../../renderer/dev/fixture-jobs.ts';
import { openRecordJobs } from '../../../tests/support/record-jobs.ts';
import { openFileTarget, toFileError } from './files/export-target.ts';
import { readEarlierJobs } from '../../cluster/operations/saved-jobs.ts';
import type { JobOf, JobView } from '../../contract/job-views.ts';

const plan: PlanOf<'export'> = {
  action: 'export',
  topic: 'orders',
  previewed: {},
  format: 'raw',
  hasDecodedColumns: false,
  query: {
    isolation: 'read_uncommitted',
    text: '',
    expression: '',
    control: false,
    decoders: { key: { id: 'auto', schema: null }, value: { id: 'auto', schema: null } },
  },
  selection: null,
  ranges: [{ partition: 0, from: 0, next: 0, until: 600 }],
  unanswered: [],
  savedFiles: 0,
};
const counts = { count: 0, scanned: 0, failed: 0, uncommitted: 0, guessed: 0, throttledMs: 0 };
const empty = { ...counts, lines: Buffer.alloc(0), undecoded: [], problems: [], gaps: [] };
const at = (offset: number) => [{ partition: 0, offset }];

const readOne = (offset: number) => ({
  lines: Buffer.from(`${offset}\n`),
  count: 1,
  scanned: 200,
  positions: at(offset + 200),
});

/** Creates a cluster that responds to each read by its start offset, and a folder that holds an older export. */
function setUp(read: (offset: number) => object) {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-export-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'orders.txt'), 'older');
  const cluster = createClusterWithJobs(async (endpoint: string, { positions }: InputOf<'messages.lines'>) =>
    endpoint === 'messages.lines' ? { ...empty, ...(await read(positions[0]?.offset ?? 0)) } : { topicId: 'id' },
  );
  const readFolder = () =>
    Object.fromEntries(readdirSync(directory).map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
  return { ...openRecordJobs(cluster, { directory }), cluster, directory, readFolder };
}

async function startDownload(jobs: ReturnType<typeof setUp>, format = plan.format) {
  jobs.files.chooseExportPath = null;
  const server = createServer(
    ({ url = '' }, response) => jobs.files.serveDownload(url, response) || response.writeHead(404).end(),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  const started = await jobs.service.start({ plan: { ...plan, format }, total: 600 }, null);
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${started?.downloadPath}`,
    ended: jobs.waitForEnd(started),
  };
}

test('an export continues past deleted offsets, and reports the gap and any quota throttling', async () => {
  const gaps = [{ partition: 0, fromOffset: 0, toOffset: 450, cause: 'deleted' }];
  const jobs = setUp((offset) =>
    offset === 0 ? { positions: at(450), gaps } : { positions: at(600), throttledMs: 2000 },
  );
  expect(await jobs.run({ plan, total: 600 })).toMatchObject({
    state: 'done',
    warnings: [expect.stringMatching(/offsets 0 to 449 of partition 0.*quota.*2 s/)],
  });
});

test('an export replaces the chosen file only at its end', async () => {
  const seen: unknown[] = [];
  const jobs = setUp((offset) => {
    seen.push(jobs.readFolder()['orders.txt']);
    return readOne(offset);
  });
  const { account } = summarizeRecordJob(await jobs.run({ plan, total: 600 }));
  expect(seen).toEqual(['older', 'older', 'older']);
  expect(jobs.readFolder()).toEqual({ 'orders.txt': '0\n200\n400\n' });
  expect(account[0]).toBe(`3 records saved in ${join(jobs.directory, 'orders.txt')}.`);
});

test('a stopped export saves a part without replacing any file, and continuing saves only the rest', async () => {
  let reads = 0;
  const jobs = setUp((offset) => (++reads === 3 ? Promise.reject(new Error('denied')) : readOne(offset)));
  writeFileSync(join(jobs.directory, 'orders-part-1.txt'), 'older');
  const stopped = await jobs.run({ plan, total: 600 });
  expect(summarizeRecordJob(stopped).account).toEqual([
    `2 records saved in ${join(jobs.directory, 'orders-part-1 (2).txt')}.`,
    'Range: offsets 0 to 399 of partition 0.',
    'Left: offsets 400 to 599 of partition 0.',
  ]);
  expect(await jobs.continue({ jobId: stopped.id })).toMatchObject({ state: 'done', account: { written: 3 } });
  expect(jobs.readFolder()).toEqual({
    'orders.txt': 'older',
    'orders-part-1.txt': 'older',
    'orders-part-1 (2).txt': '0\n200\n',
    'orders-part-2.txt': '400\n',
  });
});

test('a JSON list stays valid across batches, including an empty one', async () => {
  const jobs = setUp((offset) =>
    offset === 200
      ? { positions: at(400) }
      : { ...readOne(offset), count: 2, lines: Buffer.from(`{"offset":${offset}}\n{"offset":${offset + 1}}\n`) },
  );
  await jobs.run({ plan: { ...plan, format: 'json' }, total: 600 });
  expect(JSON.parse(jobs.readFolder()['orders.json'] ?? '')).toMatchObject(
    [0, 1, 400, 401].map((offset) => ({ offset })),
  );
});

test('an export stops at once at a corrupt batch, and saves the records before it', async () => {
  const problems = [{ partition: 0, message: 'the batch at offset 200 is corrupt', isCorrupt: true }];
  const jobs = setUp((offset) => (offset === 200 ? { positions: at(200), problems } : readOne(offset)));
  expect(await jobs.run({ plan, total: 600 })).toMatchObject({
    state: 'stopped',
    problem: { message: 'orders-0: the batch at offset 200 is corrupt' },
  });
  expect(jobs.readFolder()['orders-part-1.txt']).toBe('0\n');
});

test('a cancelled Save dialog starts no job', async () => {
  const jobs = setUp(readOne);
  jobs.files.chooseExportPath = () => Promise.resolve(null);
  expect(await jobs.service.start({ plan, total: 600 }, null)).toBeNull();
  expect(jobs.cluster.jobs.list()).toEqual([]);
});

test.each(['write', 'commit'])(
  'an export counts nothing and leaves nothing behind if its %s finds a full disk',
  async (step) => {
    const jobs = setUp(readOne);
    const target = await jobs.files.openExport(plan, undefined);
    const fail = () => Promise.reject(toFileError('it could not be saved', { code: 'ENOSPC' }));
    jobs.files.openExport = () => Promise.resolve(target && { ...target, [step]: fail });
    const job = await jobs.run({ plan, total: 600 });
    expect(job.problem?.code).toBe('DISK_FULL');
    expect(summarizeRecordJob(job).account).toEqual(['Nothing was saved.', 'Left: offsets 0 to 599 of partition 0.']);
    expect(jobs.readFolder()).toEqual({ 'orders.txt': 'older' });
  },
);

test('a download works once, and is not called saved', async () => {
  const { url, ended } = await startDownload(setUp(readOne));
  expect(await (await fetch(url)).text()).toBe('0\n200\n400\n');
  expect(summarizeRecordJob(await ended).account[0]).toBe('3 records sent to the browser.');
  expect((await fetch(url)).status).toBe(404);
});

test('a cancelled download stops its export, which then counts no record', async () => {
  const lines = Buffer.alloc(500_000, 'x');
  const { url, ended } = await startDownload(
    setUp((offset) => ({ ...readOne(offset), lines, positions: at(offset + 1) })),
  );
  await (await fetch(url)).body?.cancel();
  expect(await ended).toMatchObject({
    state: 'stopped',
    problem: { code: 'DOWNLOAD_FAILED' },
    account: { written: 0 },
  });
});

test('a downloaded table has each row once, although a late record adds a column', async () => {
  const jobs = setUp((offset) => ({ ...readOne(offset), uncommitted: offset === 400 ? 1 : 0 }));
  const lines = (await (await fetch((await startDownload(jobs, 'csv')).url)).text()).trim().split('\n');
  expect(lines).toHaveLength(4);
  expect(lines[0]).toContain('transaction');
});

test.each([
  [0, 'march.txt'],
  [200, 'march-part-2.txt'],
])('an export that stopped at offset %i proposes %s in the chosen folder', async (end, name) => {
  const jobs = setUp((offset) => (offset === end ? Promise.reject(new Error('denied')) : readOne(offset)));
  jobs.files.chooseExportPath = vi.fn(() => Promise.resolve(join(jobs.directory, 'march.txt')));
  await jobs.continue({ jobId: (await jobs.run({ plan, total: 600 })).id });
  expect(jobs.files.chooseExportPath).toHaveBeenLastCalledWith(name, jobs.directory);
});

test('a finished export whose rename is refused is kept, and its account names the file', async () => {
  const jobs = setUp((offset) => {
    // No system renames a file onto a folder.
    if (offset === 400) mkdirSync(chosen);
    return readOne(offset);
  });
  const chosen = join(jobs.directory, 'march.txt');
  jobs.files.chooseExportPath = () => Promise.resolve(chosen);
  const job = await jobs.run({ plan, total: 600 });
  const [kept = ''] = job.paths ?? [];
  expect(readFileSync(kept, 'utf8')).toBe('0\n200\n400\n');
  const { account, isComplete } = summarizeRecordJob(job);
  expect([account[0], isComplete]).toEqual([`3 records saved in ${kept}.`, false]);
  expect(account.at(-1)).toContain(`could not be renamed to ${chosen}`);
}, 30_000);

test('an export counts as saved although its folder cannot be synced', async () => {
  const path = join(setUp(readOne).directory, 'march.txt');
  const target = await openFileTarget(path, { syncDirectoryAsync: () => Promise.reject(new Error('EACCES')) });
  expect(await target.commit(null)).toEqual({ path });
});

test('the account of an export names its unfinished file only if the app was killed', async () => {
  let saved: readonly JobView[] = [];
  let partial = '';
  const jobs = setUp(() => {
    saved = jobs.cluster.jobs.list();
    partial = Object.keys(jobs.readFolder()).find((name) => name.endsWith('.partial')) ?? 'no file';
    return Promise.reject(new Error('denied'));
  });
  const stopped = await jobs.run({ plan, total: 600 });
  const [killed] = readEarlierJobs({ read: () => saved, write() {} });
  expect(summarizeRecordJob(killed as JobOf<'records'>).account.join()).toContain(partial);
  expect(summarizeRecordJob(stopped).account.join()).not.toContain(partial);
});
