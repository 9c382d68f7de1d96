// Fuzzes a simulated broker with random schema-valid requests, corrupted requests and random bytes over many
// connections. The broker must not crash, no handler may fail, and a well-behaved client must still be served.

import { NodeConnections } from '../../../main/wire/net/node-connections.ts';
import { apis, ApiKey, latestStableVersion } from '../../../main/wire/protocol/api-keys.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { encodeRequest } from '../../../main/wire/protocol/headers.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../main/wire/protocol/messages/embedded-messages.ts';
import { fetchApi } from '../../../main/wire/protocol/messages/fetch.ts';
import { metadataApi } from '../../../main/wire/protocol/messages/metadata.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import { iterateBatches } from '../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../main/wire/records/record.ts';
import type { Connection, Random } from '../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { clientPortOf, controllerPortOf } from '../../simulation/ports.ts';
import { SimulatedBrokers } from '../../simulation/simulated-brokers.ts';
import { singleBrokerSettings } from './answers/single-broker.ts';
import { FuzzFinding, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytes } from './mutate.ts';
import { generateRandomStruct, type RealisticFieldValues } from './schema-values.ts';

const brokerId = 1;
const goodNode = 50;
const hostileNode = 60;
const hostileRounds = 25;
const framesPerRound = 8;
const responseTimeoutMs = 10_000;
const goodTopic = 'good';

/** APIs that are not fuzzed. A valid request to one of them could legitimately disrupt the well-behaved client. */
const disruptiveApis: ReadonlySet<number> = new Set([
  ApiKey.UnregisterBroker,
  ApiKey.UpdateFeatures,
  ApiKey.AlterClientQuotas,
]);

const attackable = apis.filter(({ key, listeners }) => listeners.includes('broker') && !disruptiveApis.has(key));

/** Generates well-formed request frames with random contents for the broker's client listener. */
class RequestFrames {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  next(vocabulary: RealisticFieldValues): Buffer {
    const random = this.#random;
    const api = pickRandom(random, attackable);
    const version = api.versions.min + random.below(latestStableVersion(api) - api.versions.min + 1);
    const value = generateRandomStruct(api.request.fields, version, random, vocabulary);
    const header = { correlationId: random.below(1000), clientId: 'hostile' };
    return Buffer.concat(encodeRequest(api, version, header, value as never).chunks);
  }
}

/** Realistic contents for byte fields: record batches, subscriptions and assignments. */
function sampleBlobs(): Buffer[] {
  const rows = [{ key: Buffer.from('k'), value: Buffer.from('v'), timestamp: 1_767_225_600_000 }];
  const version = Buffer.from([0, 1]);
  return [
    Buffer.from(buildBatch({}, rows)),
    Buffer.from(buildBatch({ compression: 'gzip' }, rows)),
    Buffer.from(buildBatch({ producerId: 1, producerEpoch: 0, baseSequence: 0 }, rows)),
    Buffer.from(buildBatch({ producerId: 1, producerEpoch: 0, baseSequence: 0, isTransactional: true }, rows)),
    Buffer.concat([version, consumerProtocolSubscription.encodeToBuffer(1, { topics: ['fuzzed', 'other'] })]),
    Buffer.concat([
      version,
      consumerProtocolAssignment.encodeToBuffer(1, { assignedPartitions: [{ topic: 'fuzzed', partitions: [0] }] }),
    ]),
  ];
}

class HostileSession {
  readonly #world: SimulatedWorld;
  readonly #random: Random;
  readonly #brokers: SimulatedBrokers;
  readonly #normalClient: NodeConnections;
  readonly #open: Connection[] = [];
  readonly #acknowledged: string[] = [];
  readonly #problems: string[] = [];
  readonly #lastFrames: string[] = [];
  #normalTopicId = '';
  readonly #frames: RequestFrames;
  #sent = 0;
  responseCount = 0;
  vocabulary: RealisticFieldValues = { texts: ['fuzzed', 'group', 'consumer', 'range', 'other'], uuids: [], blobs: [] };

  constructor(random: Random) {
    this.#random = random;
    this.#frames = new RequestFrames(random);
    this.#world = new SimulatedWorld({
      seed: random.below(1e9),
      onFailure: (failure) => {
        if (failure.nodeId === brokerId) this.#brokers.onNodeFailure(failure);
        else this.#problems.push(`node ${failure.nodeId}: ${String(failure.error)}`);
      },
    });
    this.#brokers = new SimulatedBrokers({
      world: this.#world,
      brokerCount: 1,
      // Set the replication factors to 1, so that requests do not fail merely because there is only one broker.
      properties: singleBrokerSettings,
      onTelemetry: () => undefined,
      onRegistered: () => undefined,
      onStart: () => undefined,
      note: (_, text) => {
        if (text.startsWith('handler-failed')) this.#problems.push(text);
      },
      onBrokenBroker: (_, error) => {
        this.#problems.push(
          `the broker died: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
        );
      },
    });
    const { clock, network, random: dice } = this.#world.runtimeFor(goodNode);
    const endpointOf = (id: number) => ({ host: `node-${id}`, port: clientPortOf(id) });
    this.#normalClient = new NodeConnections({
      clock,
      network,
      random: dice,
      clientId: 'good',
      endpointOf,
      negotiate: true,
    });
  }

  async run(): Promise<number> {
    this.#brokers.ensureStarted(brokerId);
    await this.#world.runFor(2000);
    for (const name of [goodTopic, 'fuzzed']) {
      await this.#request(createTopicsApi, {
        topics: [{ name, numPartitions: 1, replicationFactor: 1 }],
        timeoutMs: 5000,
      });
    }
    await this.#world.runFor(500);
    const { topics } = await this.#request(metadataApi, { topics: null });
    this.#normalTopicId = topics.find(({ name }) => name === goodTopic)?.topicId ?? '';
    const fuzzed = topics.find(({ name }) => name === 'fuzzed')?.topicId ?? '';
    this.vocabulary = { ...this.vocabulary, uuids: [fuzzed], blobs: sampleBlobs() };
    for (let round = 0; round < hostileRounds; round++) {
      await this.#attack();
      await this.#checkNormalClient(round);
      if (this.#problems.length > 0) {
        throw new FuzzFinding(`${this.#problems.slice(0, 3).join('\n')}\nafter ${this.#lastFrames.join('\n')}`);
      }
    }
    if (this.responseCount < this.#sent / 4)
      throw new FuzzFinding(`${this.#sent} frames got ${this.responseCount} answers`);
    return this.#sent;
  }

  #request<Q, P>(api: Api<Q, P>, request: Parameters<typeof encodeRequest<Q, P>>[3]): Promise<P> {
    return this.#world.settle(
      this.#normalClient.send(brokerId, api, request, { timeoutMs: responseTimeoutMs }),
      responseTimeoutMs + 1000,
    );
  }

  /** Sends a round of frames over several connections, then gives the broker time to process them. */
  async #attack(): Promise<void> {
    this.#lastFrames.length = 0;
    for (let count = 0; count < framesPerRound; count++) {
      const kind = this.#random.below(10);
      // The controller listener gets only random bytes, because valid quorum requests could legitimately depose the
      // leader.
      const isController = kind === 0;
      const isWellFormed = kind > 2;
      const connection = isWellFormed ? await this.#wellFormedConnection() : await this.#connect(isController);
      const bytes = isWellFormed ? this.#frames.next(this.vocabulary) : this.#corruptedFrame(isController);
      this.#lastFrames.push(`${isController ? 'controller ' : ''}${bytes.toString('hex').slice(0, 600)}`);
      this.#sent++;
      const cut = isWellFormed ? bytes.length : this.#random.below(bytes.length + 1);
      this.#world.runtimeFor(hostileNode).clock.soon(() => {
        connection.write([bytes.subarray(0, cut)]);
        if (cut === bytes.length) return;
        if (this.#random.below(2) === 0) connection.destroy();
        else connection.write([bytes.subarray(cut)]);
      });
    }
    await this.#world.runFor(20 + this.#random.below(200));
  }

  /**
   * Returns a connection that is reserved for well-formed requests. It sometimes opens a new one, because long polls
   * block the existing connections.
   */
  async #wellFormedConnection(): Promise<Connection> {
    const known = this.#open[this.#random.below(30)];
    if (known !== undefined) return known;
    const newConnection = await this.#connect(false);
    this.#open.push(newConnection);
    return newConnection;
  }

  #connect(isController: boolean): Promise<Connection> {
    const { network } = this.#world.runtimeFor(hostileNode);
    const port = isController ? controllerPortOf(brokerId) : clientPortOf(brokerId);
    const connecting = network.connect({ host: 'node-1', port, timeoutMs: 5000 }).then((connection) => {
      connection.handle({
        onData: () => {
          this.responseCount++;
        },
        onClose: () => {
          const index = this.#open.indexOf(connection);
          if (index >= 0) this.#open.splice(index, 1);
        },
        onDrain: () => undefined,
      });
      // Simulate a client that never reads its responses, on one connection in eight.
      if (this.#random.below(8) === 0) connection.pause();
      return connection;
    });
    return this.#world.settle(connecting, 6000);
  }

  #corruptedFrame(isController: boolean): Buffer {
    const random = this.#random;
    if (isController || random.below(3) === 0) return this.#randomBytes();
    const request = this.#frames.next(this.vocabulary);
    if (random.below(2) === 0) return mutateBytes(request, random);
    // Use a correct length prefix, so that the corrupted body reaches the decoder.
    const body = mutateBytes(request.subarray(4), random);
    const length = Buffer.alloc(4);
    length.writeInt32BE(body.length);
    return Buffer.concat([length, body]);
  }

  #randomBytes(): Buffer {
    return Buffer.from(this.#random.bytes(1 + this.#random.below(300)));
  }

  /** Produces and fetches as a normal client would. Both must succeed in time and return the right data. */
  async #checkNormalClient(round: number): Promise<void> {
    const text = `value ${round}`;
    const records = Buffer.from(
      buildBatch({}, [{ key: null, value: Buffer.from(text), timestamp: 1_767_225_600_000 }]),
    );
    const produced = await this.#request(produceApi, {
      acks: -1,
      timeoutMs: 5000,
      topicData: [{ topicId: this.#normalTopicId, name: goodTopic, partitionData: [{ index: 0, records }] }],
    });
    const [partitionResponse] = produced.responses[0]?.partitionResponses ?? [];
    if (partitionResponse?.errorCode !== ErrorCode.NONE || partitionResponse.baseOffset !== this.#acknowledged.length) {
      throw this.#createFinding(`round ${round}: produce was answered ${JSON.stringify(partitionResponse)}`);
    }
    this.#acknowledged.push(text);
    const fetched = await this.#request(fetchApi, {
      maxWaitMs: 100,
      minBytes: 1,
      topics: [
        {
          topicId: this.#normalTopicId,
          topic: goodTopic,
          partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000_000 }],
        },
      ],
    });
    const [partition] = fetched.responses[0]?.partitions ?? [];
    const found = [...iterateBatches(partition?.records ?? Buffer.alloc(0))]
      .flatMap((batch) => [...readBatchRecords(batch)])
      .map(({ value }) => value?.toString());
    if (partition?.errorCode !== ErrorCode.NONE || found.join() !== this.#acknowledged.join()) {
      throw this.#createFinding(`round ${round}: fetch gave ${partition?.errorCode ?? 'nothing'} and ${found.join()}`);
    }
  }

  #createFinding(text: string): FuzzFinding {
    return new FuzzFinding(`${text}; ${this.#problems.join('\n')}\nafter ${this.#lastFrames.join('\n')}`);
  }
}

export const brokerWireFuzzTarget: FuzzTarget = {
  name: 'wire:broker',
  run: (random) => new HostileSession(random).run(),
};
