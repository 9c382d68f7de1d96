// Checks that the broker responds to the APIs and versions that ApiVersions advertises, instead of closing the
// connection. Most APIs get an empty request, and some get a request for an existing topic.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { apis } from '../../../main/wire/protocol/api-keys.ts';
import { addRaftVoterApi } from '../../../main/wire/protocol/messages/add-raft-voter.ts';
import { apiVersionsApi } from '../../../main/wire/protocol/messages/api-versions.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { describeConfigsApi } from '../../../main/wire/protocol/messages/describe-configs.ts';
import { fetchApi } from '../../../main/wire/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../main/wire/protocol/messages/list-offsets.ts';
import { metadataApi } from '../../../main/wire/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../main/wire/protocol/messages/offset-fetch.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { readFileSync } from 'node:fs';
import { renderProtocolTable } from '../../campaigns/compatibility/protocol-table.ts';
import { longTimeouts, TestCluster } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';

let cluster: TestCluster;
let address: string;
let topicId: string;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  address = cluster.brokerAddresses[0] ?? '';
  const client = await RawClient.connect(address);
  await client.request(createTopicsApi, 7, {
    topics: [{ name: 'asked', numPartitions: 1, replicationFactor: 1 }],
    timeoutMs: 5000,
  });
  await cluster.until('the topic has a leader', (status) =>
    status.partitions.some((each) => each.topic === 'asked' && each.leader === 1),
  );
  const described = await client.request(metadataApi, 12, { topics: [{ name: 'asked' }] });
  topicId = described.topics[0]?.topicId ?? '';
  client.close();
});

afterAll(async () => {
  await cluster.down();
});

/** The APIs that this test skips. AddRaftVoter could change the quorum and disturb the other requests. */
const skippedApis: ReadonlySet<number> = new Set([addRaftVoterApi.key]);

type Bodies = (version: number) => unknown;

const topicRequestBuilders: ReadonlyMap<number, Bodies> = new Map<number, Bodies>([
  [
    produceApi.key,
    (version) => ({
      acks: 1,
      timeoutMs: 1000,
      topicData: [
        {
          ...(version >= 13 ? { topicId } : { name: 'asked' }),
          partitionData: [
            { index: 0, records: buildBatch({}, [{ key: null, value: Buffer.from('x'), timestamp: 1 }]) },
          ],
        },
      ],
    }),
  ],
  [
    fetchApi.key,
    (version) => ({
      maxWaitMs: 0,
      minBytes: 0,
      topics: [
        {
          ...(version >= 13 ? { topicId } : { topic: 'asked' }),
          partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }],
        },
      ],
    }),
  ],
  [
    listOffsetsApi.key,
    () => ({ replicaId: -1, topics: [{ name: 'asked', partitions: [{ partitionIndex: 0, timestamp: -1 }] }] }),
  ],
  [metadataApi.key, () => ({ topics: [{ name: 'asked' }, { name: 'nowhere' }] })],
  [
    describeConfigsApi.key,
    () => ({ resources: [{ resourceType: 2, resourceName: 'asked', configurationKeys: null }] }),
  ],
  [
    offsetCommitApi.key,
    (version) => ({
      groupId: 'g',
      topics: [
        {
          ...(version >= 10 ? { topicId } : { name: 'asked' }),
          partitions: [{ partitionIndex: 0, committedOffset: 1 }],
        },
      ],
    }),
  ],
  [
    offsetFetchApi.key,
    (version) =>
      version >= 8
        ? {
            groups: [
              {
                groupId: 'g',
                topics: [{ ...(version >= 10 ? { topicId } : { name: 'asked' }), partitionIndexes: [0] }],
              },
            ],
          }
        : { groupId: 'g', topics: [{ name: 'asked', partitionIndexes: [0] }] },
  ],
]);

test('the broker responds to the advertised versions of its APIs', async () => {
  const first = await RawClient.connect(address);
  const { apiKeys } = await first.request(apiVersionsApi, 3, {
    clientSoftwareName: 'test',
    clientSoftwareVersion: '1',
  });
  first.close();
  expect(apiKeys.length).toBeGreaterThan(20);
  const failures: string[] = [];
  for (const { apiKey, minVersion, maxVersion } of apiKeys) {
    const api = apis.find((each) => each.key === apiKey) as Api | undefined;
    if (api === undefined || skippedApis.has(apiKey)) continue;
    // Skip versions that the codec does not support. For example, the broker advertises Produce versions 0 to 2 because
    // librdkafka expects them, but rejects such requests.
    for (let version = Math.max(minVersion, api.versions.min); version <= maxVersion; version++) {
      // Skip the empty Produce request: it has acks=0 and gets no response.
      const bodies: unknown[] = apiKey === produceApi.key ? [] : [{ timeoutMs: 1000 }];
      const special = topicRequestBuilders.get(apiKey);
      if (special !== undefined) bodies.push(special(version));
      for (const body of bodies) {
        const client = await RawClient.connect(address);
        const pending = client.request(api, version, body as never).then(
          () => true,
          (error: unknown) => String(error),
        );
        const result = await Promise.race([
          pending,
          new Promise<string>((resolve) => setTimeout(() => resolve('no answer'), 8000)),
        ]);
        if (result !== true)
          failures.push(`${api.name} ${version} ${JSON.stringify(body).slice(0, 60)}: ${String(result)}`);
        client.close();
      }
    }
  }
  expect(failures).toEqual([]);
});

test('docs/reference/protocol.md matches what a running broker advertises', async () => {
  const broker = cluster.ready.brokers[0];
  const table = await renderProtocolTable(address, `127.0.0.1:${broker?.controllerPort}`);
  expect(readFileSync('docs/reference/protocol.md', 'utf8'), 'run: npm run campaign -- protocol-table').toBe(table);
});
