// Runs the app's actions against the demo workload. After each one, the demo must write, read and commit again.

import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { EndpointHandlers } from '../../../main/contract/host.ts';
import type { Fault } from '../../../main/core/faults/faults.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

const topic = 'orders';

class Demo {
  readonly engine: Engine;
  readonly handlers: EndpointHandlers;

  constructor(engine: Engine) {
    this.engine = engine;
    this.handlers = engine.api().handlers;
  }

  static async start(): Promise<Demo> {
    const directory = createTemporaryDirectory();
    const dataDir = join(directory.path, 'data');
    const engine = await Engine.prepare({ dataDir, ephemeral: true, port: 0, brokers: 3, brokerScript });
    onTestFinished(() => engine.stop().finally(directory.remove));
    await engine.start();
    const demo = new Demo(engine);
    // The demo adopts a topic that holds its own orders. With one partition, most of its fetchers are idle.
    await demo.handlers['topic.create']({ topic, partitions: 1, replicationFactor: 3, configs: {} });
    const order = { order: 0, customer: 'customer-0', items: 1, totalCents: 1, placedMs: 0 };
    await demo.produce(JSON.stringify(order));
    await engine.startDemo(50);
    expect(engine.view().workload.topic).toBe(topic);
    await demo.expectProgress('the start');
    return demo;
  }

  get group() {
    return this.engine.view().groups.find(({ groupId }) => groupId === 'billing');
  }

  get partitions() {
    return this.engine.view().partitions.filter((each) => each.topic === topic);
  }

  get leader(): number {
    return this.partitions[0]?.leader ?? -1;
  }

  async produce(value: string | null): Promise<void> {
    const record = { key: null, value: value && btoa(value), headers: [] };
    await this.handlers['messages.produce']({ topic, partition: 0, ...record, compression: 'lz4', acks: -1, count: 1 });
  }

  untilInSync(): Promise<void> {
    return eventually('all replicas are in sync', () =>
      this.engine.view().partitions.every((each) => each.inSyncReplicas.length === each.replicas.length),
    );
  }

  /** Keeps a fault on every broker until `hasEffect` holds. */
  async during(fault: (brokerId: number) => Fault, hasEffect: () => boolean): Promise<void> {
    for (const brokerId of [1, 2, 3]) await this.handlers['fault.add']({ fault: fault(brokerId) });
    await eventually('the fault has an effect', hasEffect);
    await this.handlers['fault.clearAll']({});
  }

  /** Waits until the group has committed, in every partition, records that were written after this call. */
  async expectProgress(action: string): Promise<void> {
    const describeState = () => JSON.stringify({ workload: this.engine.view().workload, group: this.group });
    const { acknowledged } = this.engine.view().workload;
    try {
      await eventually('writes', () => this.engine.view().workload.acknowledged > acknowledged + 50);
      const ends = this.partitions.map(({ partition, logEndOffset }) => ({ partition, end: logEndOffset ?? 0 }));
      await eventually('commits', () =>
        ends.every(({ partition, end }) => {
          const row = this.group?.partitions.find((each) => each.partition === partition);
          return (row?.committedOffset ?? 0) > end && row?.lag !== null;
        }),
      );
    } catch (error) {
      throw new Error(`the demo did not recover after ${action}: ${describeState()}`, { cause: error });
    }
  }
}

const failRequests = (api: string, code: string) => (demo: Demo) =>
  demo.during(
    (brokerId) => ({ kind: 'error', brokerId, api, code, clientId: 'highwater-demo', topic: null, count: null }),
    () => demo.engine.view().faults.reduce((sum, { failedRequests = 0 }) => sum + failedRequests, 0) >= 8,
  );

const actions: Record<string, Record<string, (demo: Demo) => unknown>> = {
  'changes of its coordinator and leader': {
    'the coordinator moves away and back': async (demo) => {
      const brokerId = demo.group?.coordinator ?? -1;
      await demo.handlers['broker.kill']({ brokerId });
      await demo.expectProgress('the kill');
      await demo.handlers['broker.start']({ brokerId });
      await demo.untilInSync();
      await demo.expectProgress('the start');
      // A fetch error makes kafkajs rejoin. If that join fails, its heartbeats go to the new coordinator and succeed,
      // while its commits still go to the old one.
      const { leader, handlers, engine } = demo;
      const clientId = 'highwater-demo';
      const failOnce = (id: number, api: string, code: string) =>
        handlers['fault.add']({ fault: { kind: 'error', brokerId: id, clientId, api, code, count: 1 } });
      await failOnce(brokerId, 'JoinGroup', 'COORDINATOR_LOAD_IN_PROGRESS');
      const holds: string[] = [];
      for (const id of [1, 2, 3]) {
        const hold = {
          kind: 'hold',
          peer: 'clients',
          api: 'FindCoordinator',
          message: 'request',
          forMs: 60_000,
        } as const;
        holds.push((await handlers['fault.add']({ fault: { ...hold, brokerId: id, clientId } })).id);
      }
      await failOnce(leader, 'Fetch', 'NOT_LEADER_OR_FOLLOWER');
      await eventually('the demo rejoins', () => engine.view().faults.some(({ held }) => held !== undefined));
      await handlers['topic.electLeaders']({ topic: '__consumer_offsets', partitions: null, unclean: false });
      await eventually('the coordinator has moved back', () => demo.group?.coordinator === brokerId);
      await engine.supervisor.replaceFaults(holds, []);
    },
    'the leader restarts': (demo) => demo.handlers['broker.restart']({ brokerId: demo.leader }),
    'every broker loses power': async ({ handlers }) => {
      for (const brokerId of [1, 2, 3]) await handlers['broker.powerLoss']({ brokerId, torn: true });
      await Promise.all([1, 2, 3].map((brokerId) => handlers['broker.start']({ brokerId })));
    },
  },
  'changes of its topic': {
    'a tombstone is written': (demo) => demo.produce(null),
    'its records are deleted': ({ handlers }) =>
      handlers['topic.deleteRecords']({ topic, before: [{ partition: 0, offset: -1 }] }),
    'the partition moves to a new broker': async (demo) => {
      await demo.handlers['broker.add']({});
      await demo.handlers['partitions.move']({ moves: [{ topic, partition: 0, replicas: [4] }], bytesPerSecond: null });
      await eventually('the partition has moved', () => demo.partitions[0]?.replicas.length === 1 && demo.leader === 4);
    },
    'that broker is removed': ({ handlers }) => handlers['broker.remove']({ brokerId: 4 }),
    'partitions are added': async (demo) => {
      await demo.handlers['topic.addPartitions']({ topic, count: 3, validateOnly: false });
      await eventually('the partitions exist', () => demo.partitions.length === 3);
    },
    'batches are too large for a while': async ({ handlers, engine }) => {
      const change = { topic, validateOnly: false };
      await handlers['topic.alterConfigs']({ ...change, set: { 'max.message.bytes': '70' }, unset: [] });
      await eventually('writes fail', () => engine.view().workload.failed > 0);
      await handlers['topic.alterConfigs']({ ...change, set: {}, unset: ['max.message.bytes'] });
    },
    'the topic is deleted': async (demo) => {
      await demo.handlers['topics.delete']({ topics: [topic] });
      await eventually('the demo has created its topic again', () => demo.partitions.length === 6);
    },
  },
  'failed requests': {
    'commits fail': failRequests('OffsetCommit', 'NOT_COORDINATOR'),
    'commits are denied': failRequests('OffsetCommit', 'GROUP_AUTHORIZATION_FAILED'),
    'heartbeats fail': failRequests('Heartbeat', 'UNKNOWN_MEMBER_ID'),
    'fetches are out of range': failRequests('Fetch', 'OFFSET_OUT_OF_RANGE'),
    'fetches are denied': failRequests('Fetch', 'TOPIC_AUTHORIZATION_FAILED'),
    'writes have an unknown producer id': failRequests('Produce', 'UNKNOWN_PRODUCER_ID'),
    'writes are denied': failRequests('Produce', 'TOPIC_AUTHORIZATION_FAILED'),
    'the topic is reported as unknown': failRequests('Metadata', 'UNKNOWN_TOPIC_OR_PARTITION'),
  },
};

describe('the demo survives', () => {
  test.each(Object.entries(actions))(
    '%s',
    async (_, steps) => {
      const demo = await Demo.start();
      for (const [name, act] of Object.entries(steps)) {
        await act(demo);
        await demo.expectProgress(name);
      }
    },
    300_000,
  );
});
