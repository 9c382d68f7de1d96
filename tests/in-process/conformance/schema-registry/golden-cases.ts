// Test cases recorded from a real Confluent Schema Registry 8.5. There are three kinds: REST requests with their
// responses, compatibility results for pairs of schemas, and serialized messages.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

export type RecordedRegistryRequest = {
  readonly kind: 'rest';
  readonly n: number;
  readonly group: string;
  readonly about: string;
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** A request body that is not valid JSON. */
  readonly raw?: string;
  readonly status: number;
  /** The response, with error messages removed and `ts` set to 0. */
  readonly response: unknown;
  readonly type?: string | null;
  /**
   * The key and value of each record that the request appended to the registry's topic. Case 1 lists the NOOP records
   * written at startup instead.
   */
  readonly writes?: readonly (readonly [unknown, unknown])[];
};

/** A pair of schemas and the compatibility results of Confluent's registry for them, where `true` means compatible. */
export type CompatibilityCase = {
  readonly kind: 'change';
  readonly n: number;
  readonly format: 'AVRO' | 'PROTOBUF' | 'JSON';
  readonly about: string;
  readonly old: string;
  readonly new: string;
  /** Whether the new schema can read old data. */
  readonly backward: boolean;
  readonly backwardErrors?: readonly (readonly [type: string, path: string | null])[];
  /**
   * Whether the old schema can read new data. An object means that the registry's compatibility check failed with that
   * HTTP status.
   */
  readonly forward: boolean | { readonly status: number };
  readonly forwardErrors?: readonly (readonly [type: string, path: string | null])[];
};

/** A value and the bytes that confluent-kafka's serializers produced for it. */
export type SerializationCase = {
  readonly kind: 'bytes';
  readonly n: number;
  readonly format: 'AVRO' | 'PROTOBUF' | 'JSON';
  readonly about: string;
  readonly schema: string;
  readonly value: unknown;
  readonly hex: string;
  readonly id: number;
  readonly guid: string;
  /** The full name of the Protobuf message type. */
  readonly message?: string;
  /** Header names with their values in hex. */
  readonly headers?: readonly (readonly [name: string, hex: string])[];
};

type Case = RecordedRegistryRequest | CompatibilityCase | SerializationCase;

const file = new URL('../vectors/schema-registry.jsonl.gz', import.meta.url);
const cases = gunzipSync(readFileSync(file))
  .toString('utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Case);

export const recordedRegistryRequests = cases.filter((each) => each.kind === 'rest');
export const compatibilityCases = cases.filter((each) => each.kind === 'change');
export const serializationCases = cases.filter((each) => each.kind === 'bytes');
