// Describes the metadata quorum, and reads the metadata log from the leader's controller listener without being a
// replica. Entries are cached, so a refresh of the screen fetches only the new ones.

import type { EndpointHandlers } from '../../contract/host.ts';
import type { MetadataLogEntry, MetadataLogPage, QuorumDescription } from '../../contract/quorum-views.ts';
import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { RpcClient } from '../../wire/net/rpc-client.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';
import { MetadataLogDecoder } from './metadata-log-entries.ts';
import { describeQuorum } from './quorum-admin.ts';

type QuorumHandlers = Pick<EndpointHandlers, 'quorum.describe' | 'quorum.log'>;

/** Maximum number of cached entries. */
const entriesMax = 2000;
/**
 * The first read of the metadata log starts this many offsets before the high watermark. On a quiet cluster, most
 * records in that range are NoOpRecords.
 */
const offsetsBackMax = 100_000;
const fetchBytesMax = 1_048_576;
const fetchesMax = 64;
const requestTimeoutMs = 3000;

type Position = { offset: number; epoch: number };

export class QuorumReader {
  readonly #client: ClusterClient;
  readonly #runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly #controllerOf: (nodeId: number) => NodeEndpoint;
  readonly #decoder = new MetadataLogDecoder();
  #entries: MetadataLogEntry[] = [];
  #nextOffset: number | null = null;
  #logStartOffset = 0;
  #highWatermark = 0;
  #connection: { readonly nodeId: number; readonly client: RpcClient } | null = null;
  #pendingCatchUp: Promise<void> | null = null;

  constructor(
    client: ClusterClient,
    runtime: Pick<Runtime, 'clock' | 'network'>,
    controllerOf: (nodeId: number) => NodeEndpoint,
  ) {
    this.#client = client;
    this.#runtime = runtime;
    this.#controllerOf = controllerOf;
  }

  handlers(): QuorumHandlers {
    return {
      'quorum.describe': () => this.describe(),
      'quorum.log': ({ after }) => this.readPage(after),
    };
  }

  describe(): Promise<QuorumDescription> {
    return describeQuorum(this.#client);
  }

  async readPage(after: number | null): Promise<MetadataLogPage> {
    this.#pendingCatchUp ??= this.#catchUp().finally(() => {
      this.#pendingCatchUp = null;
    });
    await this.#pendingCatchUp;
    return {
      entries: after === null ? this.#entries : this.#entries.filter((entry) => entry.offset > after),
      logStartOffset: this.#logStartOffset,
      highWatermark: this.#highWatermark,
      noOpCount: this.#decoder.noOpCount,
    };
  }

  close(): void {
    this.#connection?.client.close();
    this.#connection = null;
  }

  async #catchUp(): Promise<void> {
    const { leaderId, epoch, highWatermark } = await this.describe();
    if (this.#nextOffset === null) {
      await this.#client.refresh(null);
      for (const { topicId, name } of this.#client.topics()) this.#decoder.registerTopicName(topicId, name);
    }
    this.#highWatermark = highWatermark;
    let position: Position = { offset: this.#nextOffset ?? Math.max(0, highWatermark - offsetsBackMax), epoch };
    for (let fetches = 0; position.offset < highWatermark && fetches < fetchesMax; fetches++) {
      const next = await this.#fetch(leaderId, epoch, position);
      if (next.offset === position.offset && next.epoch === position.epoch) break;
      position = next;
    }
    this.#nextOffset = position.offset;
  }

  async #fetch(leaderId: number, leaderEpoch: number, position: Position): Promise<Position> {
    const client = await this.#connectToController(leaderId);
    const partition = {
      partition: 0,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: position.offset,
      lastFetchedEpoch: position.epoch,
      partitionMaxBytes: fetchBytesMax,
    };
    const response = await client.send(fetchApi, {
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes: fetchBytesMax,
      topics: [{ topic: metadataTopicName, topicId: metadataTopicId, partitions: [partition] }],
    });
    const fetched = response.responses[0]?.partitions[0];
    const errorCode = response.errorCode === ErrorCode.NONE ? (fetched?.errorCode ?? -1) : response.errorCode;
    if (fetched === undefined || errorCode !== ErrorCode.NONE) {
      throw new ClusterError(errorName(errorCode), `the metadata log cannot be read: ${errorName(errorCode)}`);
    }
    this.#logStartOffset = fetched.logStartOffset;
    // If the response names a snapshot, the requested offset is no longer in the log, so continue from the snapshot's
    // end.
    const { snapshotId } = fetched;
    if (snapshotId.endOffset >= 0) return { offset: snapshotId.endOffset, epoch: snapshotId.epoch };
    const next = this.#decoder.read(fetched.records ?? Buffer.alloc(0), position.offset, this.#highWatermark, (entry) =>
      this.#entries.push(entry),
    );
    if (this.#entries.length > entriesMax) this.#entries = this.#entries.slice(-entriesMax);
    return { offset: next, epoch: leaderEpoch };
  }

  async #connectToController(nodeId: number): Promise<RpcClient> {
    const known = this.#connection;
    if (known?.nodeId === nodeId && known.client.isOpen) return known.client;
    this.close();
    const client = await RpcClient.connect({
      ...this.#runtime,
      ...this.#controllerOf(nodeId),
      clientId: 'highwater-quorum-reader',
      connectTimeoutMs: requestTimeoutMs,
      requestTimeoutMs,
      negotiate: true,
    });
    this.#connection = { nodeId, client };
    return client;
  }
}
