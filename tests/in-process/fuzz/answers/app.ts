// Fuzzes the client that the app uses for external clusters. A fake cluster lets the client connect, and then responds
// with random field values, corrupted bytes and wrong frame lengths. Calls may fail, but the client must not crash,
// stall or throw a programming error such as TypeError.

import type { ClusterEndpoint, InputOf } from '../../../../main/contract/contract.ts';
import { encodeBase64 } from '../../../../main/core/encoding/bytes.ts';
import { RecordPacker } from '../../../../main/serde/records/packed-records.ts';
import { ExternalCluster } from '../../../../main/host/connected-cluster/external-cluster.ts';
import { apis, latestStableVersion } from '../../../../main/wire/protocol/api-keys.ts';
import { FrameSplitter } from '../../../../main/wire/protocol/framing.ts';
import { readRequestHeader, responseHeaderVersion } from '../../../../main/wire/protocol/headers.ts';
import { apiVersionsApi } from '../../../../main/wire/protocol/messages/api-versions.ts';
import { findCoordinatorApi } from '../../../../main/wire/protocol/messages/find-coordinator.ts';
import { metadataApi } from '../../../../main/wire/protocol/messages/metadata.ts';
import type { Api } from '../../../../main/wire/protocol/schema.ts';
import { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';
import { buildBatch } from '../../../../main/wire/records/batch-builder.ts';
import type { Connection, Random } from '../../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../../main/runtime/simulated/simulated-world.ts';
import { readProcessCpuMs, FuzzFinding, isProgrammingError, pickRandom, type FuzzTarget } from '../fuzz-target.ts';
import { mutateBytes } from '../mutate.ts';
import { generateRandomStruct, type RealisticFieldValues } from '../schema-values.ts';

const clientNode = 1;
const serverNode = 2;
const port = 9092;
const callCount = 60;
/** A simulated event that takes more CPU time than this counts as a stall. */
const stallMsMax = 1000;
const topicId = 'JK3_VuqyQ_6fC4IthG0mmw';

const served = apis.filter(({ listeners }) => listeners.includes('broker'));

const packer = new RecordPacker();
for (const partition of [0, 0, 1]) {
  packer.add({ partition, key: null, value: Uint8Array.of(1), headers: [], timestamp: null });
}
const packed = encodeBase64(packer.take());

const readQuery = {
  topic: 'orders',
  positions: [
    { partition: 0, offset: 0 },
    { partition: 1, offset: 0 },
  ],
  until: [],
  isolation: 'read_committed',
  limit: 100,
  scanMax: 1000,
  waitMs: 100,
  text: 'v',
  expression: '',
  control: true,
  previewBytes: 100,
} as const;

type EngineCall = { readonly [Name in ClusterEndpoint]: readonly [Name, InputOf<Name>] }[ClusterEndpoint];

/** A selection of the requests that the UI sends to the engine when a user browses or changes a cluster. */
const engineCalls: readonly EngineCall[] = [
  ['cluster.snapshot', {}],
  ['topic.configs', { topic: 'orders' }],
  ['topic.activity', { topics: ['orders'], includesOthers: true }],
  ['topic.configDefaults', {}],
  ['topic.electionLosses', { topic: 'orders' }],
  ['broker.loggers', { brokerId: 1 }],
  ['topic.offsetsAt', { topic: 'orders', wallMs: 0 }],
  ['broker.configs', { brokerId: serverNode }],
  ['broker.features', { brokerId: serverNode }],
  ['broker.logDirs', { brokerId: serverNode }],
  ['quorum.describe', {}],
  ['groups.describe', { groupId: 'group' }],
  ['transactions.list', {}],
  ['transactions.partitions', { transactionalId: 'consumer' }],
  ['transactions.hanging', { openForMs: 0 }],
  ['partition.replicas', { topic: 'orders', partition: 0 }],
  ['access.acls', {}],
  ['access.users', {}],
  ['access.quotas', {}],
  [
    'messages.positions',
    { topic: 'orders', partitions: null, isolation: 'read_committed', from: { kind: 'last', count: 10 } },
  ],
  ['messages.read', readQuery as never],
  ['messages.one', { topic: 'orders', partition: 0, offset: 0 }],
  // Include calls that change the cluster, because the client parses their responses too.
  ['topic.create', { topic: 'new', partitions: 2, replicationFactor: 1, configs: {} }],
  ['topic.alterConfigs', { topic: 'orders', set: { 'retention.ms': '1' }, unset: [], validateOnly: false }],
  ['topic.addPartitions', { topic: 'orders', count: 3, validateOnly: false }],
  ['topic.electLeaders', { topic: 'orders', partitions: null, unclean: false }],
  ['partitions.move', { moves: [{ topic: 'orders', partition: 0, replicas: [serverNode] }], bytesPerSecond: 1000 }],
  ['topic.deleteRecords', { topic: 'orders', before: [{ partition: 0, offset: -1 }] }],
  ['topics.delete', { topics: ['new'] }],
  ['groups.previewReset', { groupId: 'group', target: { to: 'earliest' }, topic: null, partitions: null }],
  ['groups.delete', { groupId: 'group' }],
  ['transactions.fence', { transactionalId: 'consumer' }],
  ['access.setPassword', { user: 'alice', password: 'secret' }],
  ['access.setQuota', { entity: { user: 'alice' }, values: { producer_byte_rate: 1000 } }],
  [
    'messages.produce',
    {
      topic: 'orders',
      partition: null,
      key: null,
      value: 'dg==',
      headers: [],
      compression: 'none' as const,
      acks: -1 as const,
      count: 2,
    },
  ],
  ['messages.import', { topic: 'orders', records: packed, firstTold: 1 }],
  [
    'messages.copy',
    {
      topic: 'orders',
      places: [{ partition: 0, offset: 0 }],
      target: 'orders',
      samePartition: false,
      sameTimestamp: false,
      origin: true,
    },
  ],
];

const knownValues: RealisticFieldValues = {
  texts: ['orders', 'group', 'consumer', 'range', 'Stable', `node-${serverNode}`],
  uuids: [topicId],
  blobs: [
    Buffer.from(buildBatch({}, [{ key: Buffer.from('k'), value: Buffer.from('v'), timestamp: 1 }])),
    Buffer.from(buildBatch({ compression: 'gzip' }, [{ key: null, value: Buffer.from('v'), timestamp: 1 }])),
  ],
};

class CorruptingCluster {
  readonly #random: Random;
  /**
   * While this is true, no bytes are corrupted, and ApiVersions, Metadata and FindCoordinator are answered correctly.
   * That lets the client connect.
   */
  isHealthy = true;
  responseCount = 0;
  lastResponses: string[] = [];

  constructor(random: Random) {
    this.#random = random;
  }

  serve(connection: Connection): void {
    const splitter = new FrameSplitter({ frameBytesMax: 1024 * 1024 });
    connection.handle({
      onData: (chunk) => splitter.push(chunk, (frame) => this.#respond(connection, frame)),
      onClose: () => undefined,
      onDrain: () => undefined,
    });
  }

  /** Builds a random schema-valid response. Most error codes are zero, so that the client reads the other fields. */
  #randomResponse(api: Api, version: number): object {
    const clearErrors = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(clearErrors);
      if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
      const entries = Object.entries(value).map(([name, each]) => [
        name,
        name === 'errorCode' && this.#random.below(5) > 0 ? 0 : clearErrors(each),
      ]);
      return Object.fromEntries(entries) as object;
    };
    return clearErrors(generateRandomStruct(api.response.fields, version, this.#random, knownValues)) as object;
  }

  #respond(connection: Connection, frame: Buffer): void {
    const random = this.#random;
    const reader = new WireReader(frame);
    const header = readRequestHeader(reader);
    const { api } = header;
    // Corrupt ApiVersions, Metadata and FindCoordinator responses only rarely, because the client needs them before it
    // can send other requests.
    const isDiscovery = discoveryApis.has(api.key) && random.below(40) > 0;
    const isRight = this.isHealthy || isDiscovery || random.below(4) === 0;
    const version = header.apiVersion;
    const value = (isRight ? correctResponse(api, version) : null) ?? this.#randomResponse(api, version);
    const begin = Buffer.alloc(responseHeaderVersion(api, version) === 0 ? 4 : 5);
    begin.writeInt32BE(header.correlationId);
    const right = Buffer.concat([begin, api.response.encodeToBuffer(version, value as never)]);
    const kind = isRight ? 9 : random.below(10);
    // When corrupting a response, usually leave the correlation id (the first four bytes) intact. The client would
    // reject a wrong id without decoding the rest.
    const response =
      kind > 5
        ? right
        : kind > 0
          ? Buffer.concat([right.subarray(0, 4), mutateBytes(right.subarray(4), random)])
          : mutateBytes(right, random);
    const length = Buffer.alloc(4);
    length.writeInt32BE(random.below(40) === 0 && !isRight ? pickRandom(random, [-1, 0, 0x7fffffff]) : response.length);
    this.responseCount++;
    this.lastResponses = [
      ...this.lastResponses.slice(-5),
      `${api.name} ${version}: ${response.toString('hex').slice(0, 600)}`,
    ];
    connection.write([length, response]);
  }
}

/** The first version of FindCoordinator that returns several coordinators at once. */
const firstBatchedFindCoordinatorVersion = 4;
const discoveryApis: ReadonlySet<number> = new Set([apiVersionsApi.key, metadataApi.key, findCoordinatorApi.key]);

function correctResponse(api: Api, version: number): object | null {
  if (api.key === apiVersionsApi.key) {
    const apiKeys = served.map((each) => ({
      apiKey: each.key,
      minVersion: each.versions.min,
      maxVersion: latestStableVersion(each),
    }));
    return { apiKeys };
  }
  if (api.key === findCoordinatorApi.key) {
    const address = { nodeId: serverNode, host: `node-${serverNode}`, port };
    return version < firstBatchedFindCoordinatorVersion ? address : { coordinators: [{ key: 'group', ...address }] };
  }
  if (api.key !== metadataApi.key) return null;
  const replicas = { replicaNodes: [serverNode], isrNodes: [serverNode] };
  return {
    clusterId: 'spoilt',
    controllerId: serverNode,
    brokers: [{ nodeId: serverNode, host: `node-${serverNode}`, port }],
    topics: [
      {
        name: 'orders',
        topicId,
        partitions: [0, 1].map((partitionIndex) => ({
          partitionIndex,
          leaderId: serverNode,
          leaderEpoch: 1,
          ...replicas,
        })),
      },
    ],
  };
}

async function run(random: Random): Promise<number> {
  const cluster = new CorruptingCluster(random);
  const problems: string[] = [];
  const recordProblem = (label: string, error: unknown): void => {
    problems.push(`${label}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  };
  let busyFromMs = readProcessCpuMs();
  const world = new SimulatedWorld({
    seed: random.below(1e9),
    onFailure: ({ nodeId, error }) => recordProblem(`node ${nodeId} ended`, error),
    afterEvent: () => {
      const nowMs = readProcessCpuMs();
      if (nowMs - busyFromMs > stallMsMax) recordProblem('standstill', `${Math.round(nowMs - busyFromMs)} ms`);
      busyFromMs = nowMs;
    },
  });
  await world
    .runtimeFor(serverNode)
    .network.listen({ host: `node-${serverNode}`, port }, (each) => cluster.serve(each));
  const runCall = async (label: string, question: () => Promise<unknown>): Promise<unknown> => {
    try {
      return await world.settle(question(), 120_000);
    } catch (error) {
      if (isProgrammingError(error) || String(error).includes('was not met')) recordProblem(label, error);
      return null;
    } finally {
      if (problems.length > 0) {
        throw new FuzzFinding(`${problems.slice(0, 2).join('\n')}\nafter ${cluster.lastResponses.join('\n')}`);
      }
    }
  };
  const runtime = world.runtimeFor(clientNode);
  const settings = {
    bootstrap: `node-${serverNode}:${port}`,
    protocol: 'PLAINTEXT',
    mechanism: 'PLAIN',
    user: '',
    authority: null,
    certificate: null,
    environment: 'test',
    readOnly: false,
  } as const;
  const secrets = { password: null, privateKey: null };
  // Connecting is allowed to fail, because the fake cluster answers most APIs with random field values from the start.
  const opened = await runCall('opening the cluster', () =>
    ExternalCluster.open({ runtime, settings, secrets, path: '/theirs' }),
  );
  if (!(opened instanceof ExternalCluster)) return cluster.responseCount;
  cluster.isHealthy = false;
  const { handlers, subscribe } = opened.api();
  subscribe('cluster.delta', () => undefined);
  for (let count = 0; count < callCount; count++) {
    const [endpoint, input] = pickRandom(random, engineCalls);
    const handler = handlers[endpoint] as (given: unknown) => unknown;
    await runCall(endpoint, async () => handler(input));
    // Wait longer than the client's reconnect backoff.
    await world.runFor(1500);
  }
  await opened.stop();
  return cluster.responseCount;
}

export const externalClusterFuzzTarget: FuzzTarget = { name: 'answers:app', run };
