import { expect, test } from 'vitest';
import type { InputOf } from '../../../../main/contract/contract.ts';
import type { PlanOf } from '../../../../main/contract/record-job-views.ts';
import { formatReadWarnings } from '../../../../main/search/read-obstacles.ts';
import { summarizeRecordJob } from '../../../../main/wording/record-job-words.ts';
import type { JobContext } from './record-job.ts';
import { runExport } from './run-export.ts';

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
const empty = { messages: [], scanned: 0, failed: 0, undecoded: [], problems: [], gaps: [], throttledMs: 0 };
const at = (offset: number) => [{ partition: 0, offset }];

/** Creates an engine that keeps one job's record, and responds to each read by its start offset. */
function createContext(read: (offset: number) => object): JobContext {
  const job = { id: 'job', kind: 'records', state: 'running', problem: null };
  const handlers: Record<string, (input: never) => unknown> = {
    'recordJobs.start': (input: object) => ({ job: { ...Object.assign(job, input) }, leaseId: 'first' }),
    'recordJobs.continue': () => ({ job: { ...job }, leaseId: 'second' }),
    'recordJobs.save': ({ change }: InputOf<'recordJobs.save'>) => Object.assign(job, change),
    'recordJobs.renew': () => new Promise(() => undefined),
    'messages.checkAccess': () => ({ topic: 'orders', topicId: 'id' }),
    'messages.read': ({ positions }: InputOf<'messages.read'>) => ({ ...empty, ...read(positions[0]?.offset ?? 0) }),
  };
  const request = (name: string, input: never) => Promise.resolve(handlers[name]?.(input));
  return { request, onChange: () => undefined } as unknown as JobContext;
}

test('an export continues past deleted offsets, and reports the gap and any quota throttling', async () => {
  const gaps = [{ partition: 0, fromOffset: 0, toOffset: 450, cause: 'deleted' }];
  const context = createContext((offset) =>
    offset === 0 ? { positions: at(450), gaps } : { positions: at(600), throttledMs: 2000 },
  );
  const shown: string[] = [];
  const job = await runExport(
    context,
    { plan, total: 600 },
    {
      save: () => undefined,
      onProgress: ({ warnings }) => void shown.push(formatReadWarnings(warnings)),
    },
  );
  expect(job.state).toBe('done');
  expect(shown.at(-1)).toMatch(/offsets 0 to 449 of partition 0.*quota.*2 s/);
  expect(job.warnings).toEqual([shown.at(-1)]);
});

test('an export stops at the size limit of a file, and continuing saves only the rest in a second file', async () => {
  const decoded = { key: null, value: null, failure: null };
  const record = {
    partition: 0,
    key: null,
    keyBytes: 0,
    valueBytes: 1.5 * 1024 ** 3,
    headers: [],
    transaction: null,
    decoded,
  };
  const context = createContext((offset) => ({
    messages: [{ ...record, offset, value: btoa(String(offset)) }],
    scanned: 200,
    positions: at(offset + 200),
  }));
  const files = new Map<string, Blob>();
  const output = { save: (name: string, blob: Blob) => void files.set(name, blob) };
  const stopped = await runExport(context, { plan, total: 600 }, output);
  expect(stopped.state).toBe('stopped');
  expect(stopped.problem?.message).toContain('a file can hold at most');
  expect(summarizeRecordJob(stopped).account).toEqual([
    '2 records saved.',
    'Range: offsets 0 to 399 of partition 0.',
    'Left: offsets 400 to 599 of partition 0.',
  ]);
  const done = await runExport(context, { plan, total: 600, id: stopped.id }, output);
  expect(summarizeRecordJob(done)).toMatchObject({
    isComplete: true,
    account: ['3 records saved in 2 files.', 'Range: offsets 0 to 599 of partition 0.'],
  });
  expect([...files.keys()]).toEqual(['orders-part-1.txt', 'orders-part-2.txt']);
  expect(await Promise.all([...files.values()].map((blob) => blob.text()))).toEqual(['0\n200\n', '400\n']);
});
