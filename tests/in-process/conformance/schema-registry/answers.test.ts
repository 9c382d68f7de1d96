import { expect, test } from 'vitest';
import { printJson } from '../../../../main/serde/json/json-tree.ts';
import { createInMemoryRegistry } from '../../../../main/cluster/registry/server/in-memory-registry.test-kit.ts';
import { RegistryError } from '../../../../main/cluster/registry/registry-error.ts';
import { RawTextResponse } from '../../../../main/cluster/registry/server/http/route.ts';
import { dispatchRequest } from '../../../../main/cluster/registry/server/http/routes.ts';
import { parseRegistryRecord } from '../../../../main/cluster/registry/server/state/records.ts';
import { RegistryState } from '../../../../main/cluster/registry/server/state/registry-state.ts';
import { recordedRegistryRequests, type RecordedRegistryRequest } from './golden-cases.ts';

/**
 * The cases in which Highwater deliberately differs from Confluent's registry, by case number. Their requests are sent,
 * but the results are not compared.
 */
const intentionalDifferences: ReadonlyMap<number, string> = new Map([
  [1, 'no NOOP record is written at startup, because the log end offset is requested instead'],
  [12, 'the commit id differs'],
  [139, 'a schema found by equivalence is returned like any other, without a timestamp or deletion flag'],
]);

/**
 * The cases to skip. They test HTTP content negotiation, but the tests in this file call the routes directly, without
 * an HTTP server.
 */
const httpLayerCases = new Set(['an Accept that is not served', 'a content type that is not served']);

const { registry, routes, log } = createInMemoryRegistry('CLUSTER-ID', 0);
const { state } = registry;

type RestRequest = Pick<RecordedRegistryRequest, 'method' | 'path'> &
  Partial<Pick<RecordedRegistryRequest, 'body' | 'raw'>>;

async function sendRequest({
  method,
  path: url,
  body,
  raw,
}: RestRequest): Promise<{ status: number; response: unknown }> {
  try {
    const response = await dispatchRequest(routes, {
      method,
      url,
      body: raw ?? (body === undefined ? '' : JSON.stringify(body)),
    });
    return {
      status: 200,
      response: JSON.parse(response instanceof RawTextResponse ? response.text : printJson(response)),
    };
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    return { status: error.status, response: { error_code: error.code } };
  }
}

/** Removes the `messages` field from a response, because the recorded responses omit it. */
function withoutMessages(response: unknown): unknown {
  if (typeof response !== 'object' || response === null || !('messages' in response)) return response;
  const { messages: _messages, ...rest } = response;
  return rest;
}

// The cases run in order, because each depends on the state left by earlier ones.
test.each(recordedRegistryRequests.filter(({ about }) => !httpLayerCases.has(about)))(
  'responds like Confluent’s registry in case $n ($group: $about)',
  async (restCase) => {
    const before = log.length;
    const { status, response } = await sendRequest(restCase);
    const written = log.slice(before).map(({ key, value }) => [key, value]);
    if (intentionalDifferences.has(restCase.n)) return;
    expect({ status, response: withoutMessages(response) }).toEqual({
      status: restCase.status,
      response: restCase.response,
    });
    // Compare as text too, because the field order must match.
    expect(JSON.stringify(withoutMessages(response))).toBe(JSON.stringify(restCase.response));
    expect(written).toEqual(
      (restCase.writes ?? []).map((record) => record.map((part) => part && JSON.stringify(part))),
    );
  },
);

test.each([
  ['/subjects/d-value/versions?deletedAsNegative=true', [-1, 2]],
  ['/subjects/orders-value/versions?deletedOnly=true', []],
  ['/subjects/d-value/versions/1/referencedby', []],
])(
  'GET %s returns the expected list after Confluent’s recorded requests have been replayed',
  async (path, response) => {
    expect(await sendRequest({ method: 'GET', path })).toEqual({ status: 200, response });
  },
);

test('GET /schemas lists only the default context unless subjectPrefix selects others', async () => {
  const listed = async (prefix: string) => {
    const { response } = await sendRequest({ method: 'GET', path: `/schemas?subjectPrefix=${prefix}` });
    return (response as readonly { readonly subject: string }[]).map(({ subject }) => subject);
  };
  expect(await listed(':*:')).toContain(':.test:orders-value');
  expect((await listed('')).filter((subject) => subject.startsWith(':'))).toEqual([]);
});

test('loading the _schemas records written by Confluent’s registry gives the same state as replaying the requests', () => {
  const replayedState = new RegistryState();
  for (const [key, value] of recordedRegistryRequests.flatMap(({ writes }) => writes ?? [])) {
    const record = parseRegistryRecord({
      key: JSON.stringify(key),
      value: value === null ? null : JSON.stringify(value),
    });
    if (record !== null) replayedState.apply(record, 0);
  }
  const everything = (each: RegistryState) => ({
    versions: each.subjects('all').map((subject) => each.versions(subject, 'all')),
    settings: each.subjects('all').map((subject) => [each.config(subject), each.mode(subject)]),
    global: [each.config(null), each.mode(null), each.contexts(), each.maxId('.')],
  });
  expect(everything(replayedState)).toEqual(everything(state));
});
