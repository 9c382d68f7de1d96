// Writes the record of `send_message` with the writer and the warnings of `produce`.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { emptyAccount } from '../../../main/contract/write-account.ts';
import type { Partitioner } from '../../../main/serde/records/key-placement.ts';
import { PartitionerCheck } from '../records/partitioner-check.ts';
import { RecordWriter, singleRecordTimeoutMs } from '../records/record-writer.ts';
import { encodeRecord, type TextRecord } from './encode-record.ts';

/** Throws unless the write was confirmed. */
export async function sendRecord(request: EngineTransport['request'], input: TextRecord, given?: Partitioner) {
  const { topic } = input;
  const warnings: string[] = [];
  // The warnings name options of `produce`, and the tool has arguments with the same names.
  const warn = (text: string): void =>
    void warnings.push(text.replaceAll(/ --(partitioner|partition|subject)\b/g, ' the argument $1'));
  const target = await request('messages.checkAccess', { topic, operation: 'write' });
  const { record, subjects } = await encodeRecord(request, input, warn);
  let partitioner = given ?? 'murmur2';
  if (record.key !== null && record.partition === null) {
    const check = new PartitionerCheck(request, topic);
    const chosen = given === undefined ? await check.chooseDefault() : null;
    partitioner = chosen?.partitioner ?? partitioner;
    const warning = chosen?.note ?? (await check.findWarning(partitioner, []));
    if (warning !== null) warn(warning);
  }
  const start = { target, partitioner, account: emptyAccount, checksum: 0 };
  const options = { compression: 'none', timeoutMs: singleRecordTimeoutMs, start, resumeFile: undefined } as const;
  const writer = new RecordWriter({ request }, options, warn);
  const startedMs = performance.now();
  await writer.add(record, null);
  await writer.finish();
  const { first, unconfirmed, stoppedBy, problems } = writer.result;
  if (first === null) {
    const outcome = unconfirmed > 0 ? 'may have been written, so read the topic before you retry' : 'was not written';
    throw new Error(`The record ${outcome}: ${stoppedBy ?? problems[0]?.message}`);
  }
  const tookMs = performance.now() - startedMs;
  return { partition: first.partition, baseOffset: first.offset, tookMs, subjects, warnings };
}
