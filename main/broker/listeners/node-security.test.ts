// Tests SASL between nodes. Inter-node traffic must survive crashes and session expiry, a node with the wrong password
// must be rejected and reported, and users added by `kafka-storage format` must work from the start.

import { describe, expect, it } from 'vitest';
import { formatLogDirectory } from '../log/log-directory.ts';
import { bootstrapRecords } from '../metadata/features.ts';
import { scramMechanisms, deriveScramCredential } from '../../wire/net/sasl/scram-keys.ts';
import type { SaslCredentials } from '../../wire/net/sasl/sasl-client.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { encodeMetadataRecord } from '../../wire/protocol/metadata-record-frame.ts';
import { encodeSnapshot } from '../raft/snapshots.ts';
import { SimulatedCluster } from '../simulated/simulated-cluster.test-kit.ts';

const plainLoginModule = 'org.apache.kafka.common.security.plain.PlainLoginModule';
const scramLoginModule = 'org.apache.kafka.common.security.scram.ScramLoginModule';
const nodeUsers = `${plainLoginModule} required username="node" password="inside" user_node="inside"`;

/** Both listeners require SASL. Sessions are short, so that every connection re-authenticates repeatedly. */
const saslProperties = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN',
  'sasl.mechanism.inter.broker.protocol': 'PLAIN',
  'sasl.mechanism.controller.protocol': 'PLAIN',
  'listener.name.plaintext.plain.sasl.jaas.config': `${nodeUsers} user_alice="secret";`,
  'listener.name.controller.plain.sasl.jaas.config': `${nodeUsers};`,
  'connections.max.reauth.ms': '3000',
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:node;User:alice',
};
const alice: SaslCredentials = { mechanism: 'PLAIN', user: 'alice', password: 'secret' };

async function createTopic(cluster: SimulatedCluster, name: string): Promise<void> {
  const topics = [{ name, numPartitions: 3, replicationFactor: 3, assignments: [], configs: [] }];
  const created = await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
  expect(created.topics[0]?.errorCode).toBe(ErrorCode.NONE);
  for (const id of cluster.ids) await cluster.waitForPartitions(id, name, (partitions) => partitions.length === 3);
}

describe('nodes that authenticate to each other with SASL', () => {
  it.each([1, 2])(
    'lose no acknowledged records when the controller dies and sessions expire (seed %i)',
    async (seed) => {
      const cluster = new SimulatedCluster(seed, 3, saslProperties, alice);
      await cluster.startAll();
      await createTopic(cluster, 'orders');
      const writer = cluster.writer('orders', 3);
      writer.start();
      await cluster.world.runFor(8000);
      const victim = cluster.controllerId;
      const [witness = 1] = cluster.ids.filter((id) => id !== victim);
      cluster.world.kill(victim);
      const moved = await cluster.waitForPartitions(witness, 'orders', (partitions) =>
        partitions.every((each) => each.leaderId !== victim && each.leaderId >= 0),
      );
      expect(moved.tookMs).toBeLessThan(4000);
      await cluster.start(victim);
      await cluster.waitForPartitions(witness, 'orders', (partitions) =>
        partitions.every((each) => each.isrNodes.length === 3),
      );
      await cluster.world.settle(writer.stop(), 20_000);
      for (const [partition, written] of writer.acknowledged.entries()) {
        expect(written.length).toBeGreaterThan(50);
        const read = new Set(await cluster.world.settle(writer.readAll(partition), 20_000));
        expect(written.filter((value) => !read.has(value))).toEqual([]);
      }
      expect(cluster.events.filter(({ entry }) => entry.kind === 'node.refused')).toEqual([]);
    },
  );

  it('reject a node with the wrong password and record the reason in the journal', async () => {
    const cluster = new SimulatedCluster(3, 3, saslProperties, alice);
    await cluster.start(1, 2);
    const wrongPasswordJaas = `${plainLoginModule} required username="node" password="guessed" user_node="inside";`;
    const late = cluster.launch(3, { 'listener.name.controller.plain.sasl.jaas.config': wrongPasswordJaas });
    late.catch(() => undefined);
    await cluster.world.runFor(3000);
    const refused = cluster.events.flatMap(({ source, entry }) =>
      entry.kind === 'node.refused' && entry.peer !== null ? [{ source, ...entry }] : [],
    );
    expect(refused.length).toBeGreaterThan(0);
    expect(refused).toEqual(
      refused.map(({ peer }) => ({
        source: 'broker-3',
        kind: 'node.refused',
        listener: 'CONTROLLER',
        peer,
        reason: expect.stringMatching(
          /rejected the login: Authentication failed: Invalid username or password/,
        ) as string,
      })),
    );
    // One event per peer, regardless of the number of attempts.
    expect(refused).toHaveLength(2);
  });
});

it('brokers can authenticate at first startup with credentials from `kafka-storage format --add-scram`', async () => {
  const [, mechanism] = scramMechanisms;
  if (mechanism === undefined) throw new Error('there is no SCRAM-SHA-512');
  const byScram = {
    'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    'sasl.mechanism.inter.broker.protocol': 'SCRAM-SHA-512',
    'listener.name.plaintext.scram-sha-512.sasl.jaas.config': `${scramLoginModule} required username="broker" password="inside";`,
  };
  const credentials: SaslCredentials = { mechanism: 'SCRAM-SHA-512', user: 'broker', password: 'inside' };
  const cluster = new SimulatedCluster(4, 3, byScram, credentials);
  for (const id of cluster.ids) {
    const { disk } = cluster.world.runtimeFor(id);
    const keys = deriveScramCredential(mechanism, 'inside', Buffer.from('salt of the earth'));
    const user: MetadataRecord = {
      name: 'UserScramCredentialRecord',
      version: 0,
      value: { name: 'broker', mechanism: mechanism.type, ...keys },
    };
    const bootstrapCheckpoint = encodeSnapshot(
      0,
      {
        timestampMs: 1,
        lastContainedLogTimestampMs: 0,
        records: [...bootstrapRecords(), user],
        dynamicVoters: null,
        batchBytesMax: 1 << 20,
      },
      { encode: encodeMetadataRecord, decode: () => user },
    );
    const meta = { nodeId: id, clusterId: 'simulated-cluster-id-1', directoryId: `AAAAAAAAAAAAAAAAAAAA${id}A` };
    formatLogDirectory({ disk, path: '/data', ...meta, bootstrapCheckpoint });
  }
  await cluster.startAll();
  await createTopic(cluster, 'orders');
  await cluster.waitForPartitions(2, 'orders', (partitions) => partitions.every((each) => each.isrNodes.length === 3));
});
