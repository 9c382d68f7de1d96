import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { emptyAccount } from '../../../main/contract/write-account.ts';
import { RecordWriter } from './record-writer.ts';
import { readResumeFile, type ProduceProgress } from './resume-file.ts';

test('a first run with an empty resume file has saved its progress before its first request', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-resume-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const resumeFile = join(directory, 'progress');
  const target = { topic: 'orders', topicId: 'id' };
  const fresh: ProduceProgress = { target, partitioner: 'murmur2', account: emptyAccount, checksum: 0 };
  expect(() => readResumeFile(resumeFile, fresh)).toThrow('is not a file that produce saved');
  writeFileSync(resumeFile, '');
  const request = vi.fn(() => new Promise<never>(() => undefined));
  const options = { compression: undefined, timeoutMs: 1000, start: readResumeFile(resumeFile, fresh), resumeFile };
  const writer = new RecordWriter({ request }, options, () => undefined);
  await writer.add({ key: null, value: Buffer.from('a'), headers: [], partition: null, timestamp: null }, 1);
  writer.send();
  await expect.poll(() => request.mock.calls).toHaveLength(1);
  expect(readResumeFile(resumeFile, fresh).account).toMatchObject({ next: 1, written: 0 });
});
