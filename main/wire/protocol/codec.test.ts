import { describe, expect, test } from 'vitest';
import { apis } from './api-keys.ts';
import { structDefaults } from './codec.ts';
import { consumerGroupMetadataValue } from './messages/group-coordinator-records.ts';
import { fetchApi } from './messages/fetch.ts';
import { joinGroupApi } from './messages/join-group.ts';
import { metadataApi } from './messages/metadata.ts';
import { offsetCommitApi } from './messages/offset-commit.ts';
import { produceApi } from './messages/produce.ts';
import { streamsGroupHeartbeatApi } from './messages/streams-group-heartbeat.ts';
import { FrameSizeError, ProtocolError, UnsupportedVersionError } from './protocol-error.ts';
import type { Field, MessageSchema } from './schema.ts';
import { includesVersion, parseVersions } from './versions.ts';
import { WireReader } from './wire-reader.ts';
import { zeroCopyThresholdBytes } from './wire-writer.ts';

/** Builds a message with a sample value in every field that exists in `version`. */
function sample(fields: Readonly<Record<string, Field>>, version: number): Record<string, unknown> {
  const values: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(fields)) {
    if (includesVersion(parseVersions(field.versions), version)) values[name] = sampleOf(field, version);
  }
  return values;
}

function sampleOf(field: Field, version: number): unknown {
  if (field.kind === 'struct' || field.kind === 'array') {
    const one =
      field.element === null || typeof field.element === 'string'
        ? samples[field.element ?? 'bool']
        : sample(field.element, version);
    return field.kind === 'array' ? [one, one] : one;
  }
  return samples[field.kind];
}

const samples: Readonly<Record<string, unknown>> = {
  bool: true,
  int8: 7,
  int16: 300,
  uint16: 65_000,
  int32: 70_000,
  uint32: 4_000_000_000,
  int64: 2 ** 40,
  int64Saturating: 2 ** 40,
  int64Exact: -(2n ** 62n),
  float64: 0.5,
  uuid: 'GOTMrur6GjUcg58XWgCh-A',
  string: 'größe',
  bytes: Buffer.from('abc'),
  records: Buffer.from('records'),
};

const fuzzedMessages: readonly MessageSchema<unknown>[] = [
  produceApi.request,
  fetchApi.request,
  fetchApi.response,
  metadataApi.response,
  joinGroupApi.request,
  offsetCommitApi.request,
  streamsGroupHeartbeatApi.request,
];

/**
 * Decodes the bytes and returns the error, or null if decoding succeeds. Fails the test if the error is not a
 * ProtocolError.
 */
function decodeError(message: MessageSchema<unknown>, version: number, bytes: Buffer): ProtocolError | null {
  try {
    message.decodeFrom(bytes, version);
    return null;
  } catch (error) {
    expect(error).toBeInstanceOf(ProtocolError);
    return error as ProtocolError;
  }
}

describe('decoding malformed input', () => {
  for (const message of fuzzedMessages) {
    test(`${message.name}: throws ProtocolError when truncated at any byte, in every version`, () => {
      for (let version = message.versions.min; version <= message.versions.max; version++) {
        const encoded = message.encodeToBuffer(version, sample(message.fields, version));
        expect(decodeError(message, version, encoded)).toBeNull();
        for (let length = 0; length < encoded.length; length++) {
          expect(decodeError(message, version, encoded.subarray(0, length)), `${version} at ${length}`).not.toBeNull();
        }
      }
    });

    test(`${message.name}: replacing any byte with 0x00, 0x7f, 0x80 or 0xff causes no error other than ProtocolError`, () => {
      for (let version = message.versions.min; version <= message.versions.max; version++) {
        const encoded = message.encodeToBuffer(version, sample(message.fields, version));
        for (let index = 0; index < encoded.length; index++) {
          for (const byte of [0x00, 0x7f, 0x80, 0xff]) {
            const changed = Buffer.from(encoded);
            changed[index] = byte;
            decodeError(message, version, changed);
          }
        }
      }
    });
  }

  test('an empty or garbage body causes no error other than ProtocolError in any API', () => {
    for (const api of apis) {
      for (const message of [api.request, api.response]) {
        for (let version = api.versions.min; version <= api.versions.max; version++) {
          decodeError(message, version, Buffer.alloc(0));
          decodeError(message, version, Buffer.alloc(64, 0xff));
          decodeError(message, version, Buffer.alloc(64, 0x7f));
        }
      }
    }
  });

  test('rejects an array length that exceeds the remaining bytes', () => {
    // A version 0 Metadata request that declares 2^31−1 topics of at least two bytes each.
    const error = decodeError(metadataApi.request, 0, Buffer.from('7fffffff0000', 'hex'));
    expect(error?.message).toBe('topics: array of 2147483647 elements does not fit in the 2 bytes left');
  });

  test('rejects a tagged field count that exceeds the remaining bytes', () => {
    const body = Buffer.concat([Buffer.from('010000', 'hex'), Buffer.from('ffffffff0f', 'hex')]);
    expect(decodeError(metadataApi.request, 12, body)?.message).toContain('tagged fields do not fit');
  });

  test('reports the path of the failing field', () => {
    const body = offsetCommitApi.request.encodeToBuffer(7, {
      groupId: 'g',
      topics: [{ name: 'a' }, { name: 'b', partitions: [{ partitionIndex: 1, committedMetadata: 'x' }] }],
    });
    const error = decodeError(offsetCommitApi.request, 7, body.subarray(0, body.length - 1));
    expect(error?.field).toBe('topics[1].partitions[0].committedMetadata');
    expect(error?.message).toBe('topics[1].partitions[0].committedMetadata: needs 1 bytes, 0 are left');
  });

  test('rejects null in a non-nullable field', () => {
    expect(decodeError(offsetCommitApi.request, 7, Buffer.from('ffff', 'hex'))?.message).toBe(
      'groupId: must not be null',
    );
  });

  test('rejects a tagged field whose declared size is wrong', () => {
    const body = fetchApi.request.encodeToBuffer(15, { replicaState: { replicaId: 1, replicaEpoch: 2 } });
    const at = body.indexOf(Buffer.from('010d', 'hex'));
    expect(at).toBeGreaterThan(0);
    body[at + 1] = 0x0e;
    expect(decodeError(fetchApi.request, 15, body)?.field).toBe('replicaState');
  });
});

describe('64-bit integers', () => {
  const partition = { partition: 0, fetchOffset: 0, logStartOffset: 0 };

  function withOffset(hex: string): Buffer {
    const body = fetchApi.request.encodeToBuffer(4, {
      topics: [{ topic: 't', partitions: [{ ...partition, fetchOffset: 0x1122334455667 }] }],
    });
    body.write(hex, body.indexOf(Buffer.from('0001122334455667', 'hex')), 'hex');
    return body;
  }

  test('clamps fetch offsets outside ±(2^53−1)', () => {
    const offsets = ['7fffffffffffffff', '8000000000000000', 'ffe0000000000000', 'ffffffffffffffff'].map(
      (hex) => fetchApi.request.decodeFrom(withOffset(hex), 4).topics[0]?.partitions[0]?.fetchOffset,
    );
    expect(offsets).toEqual([Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER, Number.MIN_SAFE_INTEGER, -1]);
  });

  test('reads ±(2^53−1) and rejects values beyond it', () => {
    const read = (hex: string) => new WireReader(Buffer.from(hex, 'hex')).int64();
    expect(read('001fffffffffffff')).toBe(Number.MAX_SAFE_INTEGER);
    expect(read('ffe0000000000001')).toBe(Number.MIN_SAFE_INTEGER);
    for (const hex of ['0020000000000000', 'ffe0000000000000', '7fffffffffffffff', '8000000000000000']) {
      expect(() => read(hex)).toThrow(ProtocolError);
    }
  });

  test('with the `wide` option, returns a bigint for values that a number cannot hold', () => {
    const reader = new WireReader(Buffer.from('7fffffffffffffff0000000000000005', 'hex'), { wide: true });
    expect(reader.int64()).toBe(0x7fffffffffffffffn);
    expect(reader.int64()).toBe(5);
  });

  test("round-trips all 64 bits of a consumer group's metadata hash", () => {
    const body = consumerGroupMetadataValue.encodeToBuffer(0, { epoch: 1, metadataHash: -0x7edcba9876543210n });
    expect(consumerGroupMetadataValue.decodeFrom(body, 0).metadataHash).toBe(-0x7edcba9876543210n);
  });
});

describe('encoding', () => {
  test('writes the default for an omitted field', () => {
    const body = fetchApi.request.encodeToBuffer(18, {});
    const decoded = fetchApi.request.decodeFrom(body, 18);
    expect(decoded).toEqual(structDefaults(fetchApi.request.fields));
    expect(decoded.maxBytes).toBe(0x7fffffff);
  });

  test('rejects a field that the version lacks, unless the field is marked ignorable', () => {
    const write = () => produceApi.request.encodeToBuffer(2, {});
    expect(write).toThrow(UnsupportedVersionError);
    expect(() => fetchApi.request.encodeToBuffer(15, { replicaId: 3 })).toThrow(
      /replicaId: version 15 does not have this field/,
    );
    // An ignorable field is dropped silently.
    expect(fetchApi.request.encodeToBuffer(4, { rackId: 'a' })).toEqual(fetchApi.request.encodeToBuffer(4, {}));
  });

  test('encodes a byte field given as a list of large and small pieces', () => {
    const pieces = [
      Buffer.alloc(zeroCopyThresholdBytes, 1),
      Buffer.alloc(3, 2),
      Buffer.alloc(zeroCopyThresholdBytes, 3),
    ];
    const value = { responses: [{ partitions: [{ records: pieces }] }] };
    const body = fetchApi.response.encodeToBuffer(12, value);
    const decoded = fetchApi.response.decodeFrom(body, 12);
    expect(decoded.responses[0]?.partitions[0]?.records).toEqual(Buffer.concat(pieces));
  });

  test('decodes records as a view of the frame without copying', () => {
    const body = produceApi.request.encodeToBuffer(9, {
      topicData: [{ name: 't', partitionData: [{ index: 0, records: Buffer.from('batch') }] }],
    });
    const records = produceApi.request.decodeFrom(body, 9).topicData[0]?.partitionData[0]?.records;
    expect(records?.buffer).toBe(body.buffer);
  });

  test('round-trips unknown tagged fields alongside known ones', () => {
    const value = {
      clusterId: 'c',
      replicaState: { replicaId: 1, replicaEpoch: 1 },
      unknownTaggedFields: [{ tag: 0x4000, data: Buffer.from('x') }],
    };
    const body = fetchApi.request.encodeToBuffer(15, value);
    const decoded = fetchApi.request.decodeFrom(body, 15);
    expect(decoded.unknownTaggedFields).toEqual([{ tag: 0x4000, data: Buffer.from('x') }]);
    expect(fetchApi.request.encodeToBuffer(15, decoded)).toEqual(body);
    expect(() => fetchApi.request.encodeToBuffer(4, { unknownTaggedFields: value.unknownTaggedFields })).toThrow(
      UnsupportedVersionError,
    );
  });

  test('names the field in the error for an out-of-range number, an overlong string or an invalid uuid', () => {
    expect(() => fetchApi.response.encodeToBuffer(7, { errorCode: 40_000 })).toThrow(/^errorCode: /);
    expect(() => fetchApi.response.encodeToBuffer(7, { errorCode: 40_000 })).toThrow(ProtocolError);
    expect(() => joinGroupApi.request.encodeToBuffer(6, { groupId: 'x'.repeat(32_768) })).toThrow(
      /^groupId: string of/,
    );
    expect(() => fetchApi.request.encodeToBuffer(13, { topics: [{ topicId: 'short' }] })).toThrow(
      /^topics\[0\].topicId/,
    );
  });
});

test('FrameSizeError and UnsupportedVersionError are ProtocolErrors', () => {
  expect(new FrameSizeError(-1, 10)).toBeInstanceOf(ProtocolError);
  expect(new UnsupportedVersionError('x')).toBeInstanceOf(ProtocolError);
});
