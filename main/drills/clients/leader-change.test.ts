// A leader that steps down returns NOT_LEADER_OR_FOLLOWER for new batches, and also for batches that it has already
// appended. `BatchingProducer` and `RecordProducer` must distinguish these cases by the base offset in the response.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { RecordProducer } from '../../records/io/record-producer.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { BatchingProducer, type SendOutcome } from './client-producer.ts';
import { findProducerPreset, type ProducerSettings } from './producer-presets.ts';
import { scriptedBrokerAddress, startScriptedBroker } from './scripted-broker.test-kit.ts';

/** Starts a broker that returns NOT_LEADER_OR_FOLLOWER for the first batch only. */
async function start(failsAfterAppend: boolean) {
  const world = new SimulatedWorld({ seed: 5 });
  const script = (number: number) => (number === 0 ? ErrorCode.NOT_LEADER_OR_FOLLOWER : null);
  const { log } = await startScriptedBroker(world, { node: 1, nodes: [1], script, failsAfterAppend });
  return {
    world,
    log,
    options: { runtime: world.runtimeFor(2), bootstrap: [scriptedBrokerAddress(1)], clientId: 'test' },
  };
}

test.each([false, true])(
  'BatchingProducer sets mayBeWritten only if the leader appended the batch (appended: %s)',
  async (appended) => {
    const { world, options } = await start(appended);
    const durable = findProducerPreset('durable')?.settings as ProducerSettings;
    const settings: ProducerSettings = { ...durable, compressionType: 'none', retries: 0, enableIdempotence: false };
    const producer = new BatchingProducer({ ...options, settings });
    await world.settle(producer.start(['orders']));
    const outcomes: SendOutcome[] = [];
    producer.send({ topic: 'orders', partition: 0, key: null, value: Buffer.from('a') }, (each) => outcomes.push(each));
    await world.settle(producer.flush());
    expect(outcomes).toMatchObject([{ type: 'failed', mayBeWritten: appended }]);
  },
);

test.each([
  [false, { baseOffset: 100 }],
  [true, { code: 'REQUEST_TIMED_OUT' }],
])(
  'RecordProducer writes a record only once across a leader change (old leader appended it: %s)',
  async (appended, outcome) => {
    const { world, log, options } = await start(appended);
    const client = new ClusterClient(options);
    await world.settle(client.refresh(['orders']));
    const record = { topic: 'orders', partition: 0, key: null, value: 'YQ==', headers: [], count: 1 };
    const producing = new RecordProducer(client, options.runtime).produceOne(
      { ...record, acks: -1, compression: 'none' },
      [0],
    );
    expect(await world.settle(producing.catch((error: unknown) => error))).toMatchObject(outcome);
    expect(log).toHaveLength(1);
  },
);
