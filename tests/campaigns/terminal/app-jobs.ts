// Sends the requests with which the page imports, exports, searches and opens a topic. Each function returns the number
// of records that it wrote, exported, scanned or received.

import { createReadStream, openAsBlob } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { EngineTransport, InputOf } from '../../../main/contract/contract.ts';
import type { StartedRecordJob } from '../../../main/contract/endpoints/record-jobs.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { scanFile } from '../../../main/serde/import/import-job.ts';
import type { FileImportChoices } from '../../../main/serde/import/read-file.ts';

type Client = Pick<EngineTransport, 'request'>;
type Query = Pick<InputOf<'messages.read'>, 'text' | 'expression'>;

export const firstPageRecords = 200;
const pollIntervalMs = 100;
const uploadPieceBytes = 1024 * 1024;
const isolation = 'read_uncommitted';
const reading = { isolation, until: [], scanMax: 20_000, waitMs: 0, control: false, previewBytes: 4096 } as const;

async function loadImportChoices(app: Client, topic: string): Promise<FileImportChoices> {
  const subject = `${topic}-value`;
  const { id, kind, text } = await app.request('schemas.forWriting', { subject });
  const value = { subject, id, kind, text, message: null };
  return { valueSchema: value, encodeWith: { value } };
}

/** The page runs this scan before an import. Here it runs in the calling process. */
export async function previewImport(app: Client, topic: string, path: string): Promise<number> {
  const source = { blob: await openAsBlob(path), fileName: 'in.jsonl' };
  let encoded = 0;
  for await (const result of scanFile(source, await loadImportChoices(app, topic))) ({ encoded } = result);
  return encoded;
}

export async function importFile(app: Client, topic: string, path: string, total: number): Promise<number> {
  const fileId = 'benchmark';
  let position = 0;
  for await (const piece of createReadStream(path, { highWaterMark: uploadPieceBytes }) as AsyncIterable<Buffer>) {
    await app.request('recordJobs.upload', { fileId, position, bytes: piece.toString('base64') });
    position += piece.length;
  }
  const choices = await loadImportChoices(app, topic);
  const file = { fileName: 'in.jsonl', fingerprint: '', choices };
  const plan = { action: 'import', topic, previewed: {}, ...file, partitioner: 'murmur2', rate: 0 } as const;
  return waitForJob(app, await app.request('recordJobs.start', { plan, total, fileId }));
}

export async function exportTopic(app: Client, topic: string, appUrl: string): Promise<number> {
  const query = { isolation, text: '', expression: '', control: false } as const;
  const file = { format: 'ndjson', hasDecodedColumns: true, savedFiles: 0, selection: null } as const;
  const started = await app.request('recordJobs.start', {
    plan: { ...file, action: 'export', topic, previewed: {}, query, ranges: [], unanswered: [] },
    total: 0,
    wanted: { partitions: null, from: 0, until: null },
  });
  const download = await fetch(new URL(assertDefined(started?.downloadPath, 'the address of the export'), appUrl));
  await download.body?.pipeTo(new WritableStream());
  return waitForJob(app, started);
}

async function waitForJob(app: Client, started: StartedRecordJob): Promise<number> {
  for (; ; await pause(pollIntervalMs)) {
    const job = (await app.request('jobs.list', {})).find(({ id }) => id === started?.jobId);
    if (job?.kind !== 'records') throw new Error('the job is missing');
    if (job.state !== 'running') return job.account.written;
  }
}

export async function searchTopic(app: Client, topic: string, query: Query): Promise<number> {
  const from = { kind: 'oldest' } as const;
  let { positions } = await app.request('messages.positions', { topic, partitions: null, isolation, from });
  let scanned = 0;
  for (let atEnd = false; !atEnd;) {
    const input = { ...reading, ...query, topic, limit: firstPageRecords, until: [], positions: [...positions] };
    const result = await app.request('messages.read', input);
    if (result.undecoded.length > 0) throw new Error(`${topic} has records that cannot be decoded`);
    scanned += result.scanned;
    ({ positions, atEnd } = result);
  }
  return scanned;
}

export async function readFirstPage(app: Client, topic: string): Promise<number> {
  const from = { kind: 'last', count: firstPageRecords } as const;
  const { positions } = await app.request('messages.positions', { topic, partitions: null, isolation, from });
  const input = { ...reading, topic, text: '', expression: '', until: [], positions: [...positions] };
  const { messages } = await app.request('messages.read', { ...input, limit: firstPageRecords });
  return Math.min(messages.length, firstPageRecords);
}
