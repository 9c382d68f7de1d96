import { expect, test } from 'vitest';
import type { CapturedFrame, MessageField } from '../../contract/request-views.ts';
import { captureResponse, captureFrame } from '../../broker/requests/frame-capture.ts';
import { collectErrorCodesAndRecordSets } from '../../wire/protocol/message-scan.ts';
import { encodeRequest, encodeResponse } from '../../wire/protocol/headers.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { WireReader } from '../../wire/protocol/wire-reader.ts';
import { readRequestHeader } from '../../wire/protocol/headers.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { decodeResponseTree, decodeRequestIntoFieldTree } from './message-tree.ts';

const batchOf = (count: number, valueBytes: number, baseOffset = 0): Buffer =>
  buildBatch(
    { baseOffset },
    Array.from({ length: count }, () => ({ key: null, value: Buffer.alloc(valueBytes, 'v'), timestamp: 0 })),
  );

/** Encodes a request and captures its frame as a broker would. */
function captureRequest(api: Api, version: number, body: object): CapturedFrame {
  const { chunks } = encodeRequest(api, version, { correlationId: 5, clientId: 'shop' }, body);
  const frame = Buffer.concat(chunks).subarray(4);
  const reader = new WireReader(frame);
  readRequestHeader(reader);
  return captureFrame(frame, collectErrorCodesAndRecordSets(api.request.decode(reader, version) as object).records);
}

const at = (fields: readonly MessageField[], path: string): MessageField | undefined =>
  path
    .split('/')
    .reduce<MessageField | undefined>((found, name) => (found?.fields ?? []).find((field) => field.name === name), {
      fields,
    } as MessageField);

test.each([3, 9, 13])(
  'decodes the fields of a Produce v%i request when large record sets are reduced to their batch headers',
  (version) => {
    const partition = (index: number, records: Buffer) => ({ index, records });
    const topicId = 'AAAAAAAAAAAAAAAAAAAAAQ';
    const frame = captureRequest(produceApi as Api, version, {
      acks: -1,
      timeoutMs: 1500,
      topicData: [
        {
          ...(version < 13 ? { name: 'orders' } : { topicId }),
          partitionData: [
            partition(0, Buffer.concat([batchOf(7, 900), batchOf(3, 5000)])),
            partition(4, batchOf(1, 10)),
          ],
        },
      ],
    });
    const explain = (name: string, value: string) => (name === 'topicId' && value === topicId ? 'orders' : null);
    const { fields, endsEarly, recordCount } = decodeRequestIntoFieldTree(produceApi as Api, version, frame, explain);
    expect(endsEarly).toBe(false);
    expect(recordCount).toBe(11);
    expect(at(fields, 'clientId')?.value).toBe('shop');
    expect(at(fields, 'acks')?.value).toBe('-1');
    expect(at(fields, 'topicData/0/partitionData/0/records')).toMatchObject({ value: '10 records' });
    expect(at(fields, 'topicData/0/partitionData/0/records/1')?.value).toBe('3 at 0–2');
    expect(at(fields, 'topicData/0/partitionData/1/index')?.value).toBe('4');
    if (version === 13) expect(at(fields, 'topicData/0/topicId')?.meaning).toBe('orders');
    // The broker kept only part of the frame, but field positions are still relative to the complete frame.
    expect(fields.at(-1)?.to).toBe(frame.size - (version < 9 ? 0 : 1));
  },
);

test('a decoded Fetch response shows record counts and error names', () => {
  const body = {
    responses: [
      {
        topic: 'orders',
        partitions: [
          { partitionIndex: 1, highWatermark: 30, records: [batchOf(20, 200, 10), batchOf(1, 2000, 30)] },
          { partitionIndex: 2, errorCode: 6, currentLeader: { leaderId: 3, leaderEpoch: 8 } },
        ],
      },
    ],
  };
  const response = encodeResponse(fetchApi, 12, 5, body);
  const frame = captureResponse(response, collectErrorCodesAndRecordSets(body).records);
  expect(Buffer.from(frame.bytes, 'base64').length).toBeLessThan(300);
  const { fields, endsEarly } = decodeResponseTree(fetchApi as Api, 12, frame, () => null);
  expect(endsEarly).toBe(false);
  expect(at(fields, 'responses/0/partitions/0/records')?.value).toBe('21 records');
  expect(at(fields, 'responses/0/partitions/0/records/0')?.value).toBe('20 at 10–29');
  expect(at(fields, 'responses/0/partitions/1/errorCode')?.meaning).toBe('NOT_LEADER_OR_FOLLOWER');
  expect(at(fields, 'responses/0/partitions/1/currentLeader/leaderId')?.value).toBe('3');
});

test('decodes the fields that follow a record set that was cut to its first 16 batch headers', () => {
  const records = Buffer.concat(Array.from({ length: 40 }, (_, offset) => batchOf(1, 100, offset)));
  const partitions = [
    { partitionIndex: 1, highWatermark: 40, records },
    { partitionIndex: 2, errorCode: 6 },
  ];
  const body = { responses: [{ topic: 'orders', partitions }] };
  const frame = captureResponse(encodeResponse(fetchApi, 12, 5, body), collectErrorCodesAndRecordSets(body).records);
  const { fields, endsEarly, recordCount } = decodeResponseTree(fetchApi as Api, 12, frame, () => null);
  expect(endsEarly).toBe(false);
  expect(recordCount).toBe(16);
  expect(at(fields, 'responses/0/partitions/0/records')?.value).toBe('at least 16 records');
  expect(at(fields, 'responses/0/partitions/1/errorCode')?.meaning).toBe('NOT_LEADER_OR_FOLLOWER');
  // The broker kept only part of the frame, but field positions are still relative to the complete frame.
  expect(fields.at(-1)?.to).toBe(frame.size - 1);
});

test('a truncated frame is decoded as far as possible and marked endsEarly', () => {
  const topics = Array.from({ length: 3000 }, (_, index) => ({ name: `topic-${index}` }));
  const { fields, endsEarly } = decodeRequestIntoFieldTree(
    metadataApi as Api,
    9,
    captureRequest(metadataApi as Api, 9, { topics }),
    () => null,
  );
  expect(endsEarly).toBe(true);
  expect(at(fields, 'topics')?.value).toBe('3000');
  expect(at(fields, 'topics/0/name')?.value).toBe('topic-0');
});
