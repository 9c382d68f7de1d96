// Records the traffic of a drill's clients from the simulated network. It uses the protocol's codecs,
// but no code of the clients or the verdict.

import type { SimulatedConnection } from '../../../../main/runtime/simulated/simulated-connection.ts';
import type { SimulatedWorld } from '../../../../main/runtime/simulated/simulated-world.ts';
import { ErrorCode } from '../../../../main/wire/protocol/errors.ts';
import { readRequestHeader, readResponseHeader } from '../../../../main/wire/protocol/headers.ts';
import { fetchApi } from '../../../../main/wire/protocol/messages/fetch.ts';
import { joinGroupApi } from '../../../../main/wire/protocol/messages/join-group.ts';
import { metadataApi } from '../../../../main/wire/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../../main/wire/protocol/messages/offset-commit.ts';
import { listOffsetsApi } from '../../../../main/wire/protocol/messages/list-offsets.ts';
import { produceApi } from '../../../../main/wire/protocol/messages/produce.ts';
import { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';
import { parseBatches, parseKeys } from './disk-witness.ts';
import type { OffsetWitness } from './offset-witness.ts';

/** One partition's share of a Produce request. It ends with the response, or when the client closes the connection. */
export type Write = {
  readonly client: string;
  readonly brokerId: number;
  readonly partition: number;
  readonly ids: readonly string[];
  /** The key of each record in `ids`. */
  readonly keys: readonly string[];
  readonly acks: number;
  /** The timestamp of the first record, from which the batch's delivery timeout counts. */
  readonly createdWallMs: number;
  readonly sentMs: number;
  endMs: number;
  isAcknowledged: boolean;
  offset: number;
  errorCode: number | null;
};

/** A record that a consumer received. `passedMs` is when that consumer first fetched a later offset. */
export type Delivery = {
  readonly client: string;
  readonly partition: number;
  readonly offset: number;
  readonly id: string;
  readonly atMs: number;
  passedMs: number | null;
};

/** A response that named a partition's leader to a client. */
export type LeaderReport = {
  readonly client: string;
  readonly partition: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly atMs: number;
};

/** A JoinGroup response to a group's leader, which lists the members of the new generation. */
export type Generation = { readonly group: string; readonly memberCount: number; readonly atMs: number };

/** A successful OffsetCommit response. */
export type Commit = { readonly group: string; readonly acceptedMs: number };

type Tap = { readonly onSent: (bytes: Buffer) => void; readonly pending: Map<number, Exchange> };
type Exchange = { readonly writes: readonly Write[]; onResponse(reader: WireReader): void };

export const isRefusal = ({ errorCode }: Write): boolean =>
  errorCode === ErrorCode.NOT_ENOUGH_REPLICAS || errorCode === ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;

const baseTimestampPosition = 27;

export class WireWitness {
  readonly writes: Write[] = [];
  readonly deliveries: Delivery[] = [];
  readonly leaderReports: LeaderReport[] = [];
  readonly generations: Generation[] = [];
  readonly commits: Commit[] = [];
  readonly #world: SimulatedWorld;
  readonly #offsets: OffsetWitness | undefined;
  readonly #taps = new Map<SimulatedConnection, Tap>();
  readonly #unpassed = new Map<string, Delivery[]>();

  /** `ports` maps each broker's client port to its id. If `offsets` is given, it gets the fetches instead. */
  constructor(world: SimulatedWorld, ports: ReadonlyMap<number, number>, offsets?: OffsetWitness) {
    this.#offsets = offsets;
    this.#world = world;
    const { network } = world;
    const [send, forget] = [network.send.bind(network), network.forget.bind(network)];
    network.send = (from, segment) => {
      const brokerId = ports.get(from.remotePort);
      if (brokerId !== undefined && segment.kind === 'data') this.#tap(from, brokerId).onSent(segment.bytes);
      send(from, segment);
    };
    network.forget = (connection) => {
      for (const { writes } of this.#taps.get(connection)?.pending.values() ?? [])
        for (const write of writes) write.endMs = world.nowMs;
      this.#taps.delete(connection);
      forget(connection);
    };
  }

  #tap(connection: SimulatedConnection, brokerId: number): Tap {
    const known = this.#taps.get(connection);
    if (known !== undefined) return known;
    const pending = new Map<number, Exchange>();
    const onSent = splitFrames((frame) => {
      const reader = new WireReader(frame);
      const { api, apiVersion, correlationId, clientId } = readRequestHeader(reader);
      const onResponse = this.#offsets?.onRequest(api.key, apiVersion, clientId, reader);
      if (onResponse) pending.set(correlationId, { writes: [], onResponse });
      else if (api.key === produceApi.key)
        pending.set(correlationId, this.#onProduce(reader, apiVersion, clientId, brokerId));
      else if (api.key === fetchApi.key && clientId.startsWith('billing'))
        pending.set(correlationId, this.#onFetch(reader, apiVersion, clientId));
      else if (api.key === metadataApi.key) pending.set(correlationId, this.#onMetadata(apiVersion, clientId));
      else if (api.key === joinGroupApi.key) pending.set(correlationId, this.#onJoinGroup(reader, apiVersion));
      else if (api.key === offsetCommitApi.key) pending.set(correlationId, this.#onOffsetCommit(reader, apiVersion));
      else if (api.key === listOffsetsApi.key) this.#onListOffsets(reader, apiVersion, clientId);
    });
    const onReceived = splitFrames((frame) => {
      pending.get(frame.readInt32BE(0))?.onResponse(new WireReader(frame));
      pending.delete(frame.readInt32BE(0));
    });
    const receive = connection.receiveSegment.bind(connection);
    connection.receiveSegment = (segment) => {
      if (segment.kind === 'data' && !connection.isClosed) onReceived(segment.bytes);
      receive(segment);
    };
    this.#taps.set(connection, { onSent, pending });
    return { onSent, pending };
  }

  #onProduce(request: WireReader, version: number, client: string, brokerId: number): Exchange {
    const { acks, topicData } = produceApi.request.decode(request, version);
    const sentMs = this.#world.nowMs;
    const writes = (topicData[0]?.partitionData ?? []).map(({ index, records }): Write => {
      const batch = Buffer.from(records ?? []);
      const ids = parseBatches(batch).map(({ id }) => id);
      const createdWallMs = Number(batch.readBigInt64BE(baseTimestampPosition));
      const endMs = acks === 0 ? sentMs : Infinity;
      const outcome = { endMs, isAcknowledged: acks === 0, offset: -1, errorCode: null };
      return {
        client,
        brokerId,
        partition: index,
        ids,
        keys: parseKeys(batch),
        acks,
        createdWallMs,
        sentMs,
        ...outcome,
      };
    });
    this.writes.push(...writes);
    const onResponse = (reader: WireReader): void => {
      readResponseHeader(reader, produceApi, version);
      const parts = produceApi.response.decode(reader, version).responses[0]?.partitionResponses ?? [];
      for (const write of writes) {
        const part = parts.find(({ index }) => index === write.partition);
        Object.assign(write, {
          endMs: this.#world.nowMs,
          isAcknowledged: part?.errorCode === 0,
          offset: part?.baseOffset,
          errorCode: part?.errorCode ?? null,
        });
        const { leaderId: leader = -1, leaderEpoch = -1 } = part?.currentLeader ?? {};
        if (leader >= 0)
          this.leaderReports.push({ client, partition: write.partition, leader, leaderEpoch, atMs: write.endMs });
      }
    };
    return { writes: acks === 0 ? [] : writes, onResponse };
  }

  #onMetadata(version: number, client: string): Exchange {
    const onResponse = (reader: WireReader): void => {
      readResponseHeader(reader, metadataApi, version);
      const reported = metadataApi.response.decode(reader, version).topics[0]?.partitions ?? [];
      for (const { partitionIndex: partition, leaderId: leader, leaderEpoch } of reported)
        this.leaderReports.push({ client, partition, leader, leaderEpoch, atMs: this.#world.nowMs });
    };
    return { writes: [], onResponse };
  }

  #onJoinGroup(request: WireReader, version: number): Exchange {
    const { groupId: group } = joinGroupApi.request.decode(request, version);
    const onResponse = (reader: WireReader): void => {
      readResponseHeader(reader, joinGroupApi, version);
      const memberCount = joinGroupApi.response.decode(reader, version).members.length;
      if (memberCount > 0) this.generations.push({ group, memberCount, atMs: this.#world.nowMs });
    };
    return { writes: [], onResponse };
  }

  #onOffsetCommit(request: WireReader, version: number): Exchange {
    const { groupId: group } = offsetCommitApi.request.decode(request, version);
    const onResponse = (reader: WireReader): void => {
      readResponseHeader(reader, offsetCommitApi, version);
      const results = offsetCommitApi.response.decode(reader, version).topics[0]?.partitions ?? [];
      if (results.every(({ errorCode }) => errorCode === 0))
        this.commits.push({ group, acceptedMs: this.#world.nowMs });
    };
    return { writes: [], onResponse };
  }

  /** The consumer takes its next position from the response, so that position does not prove what it has processed. */
  #onListOffsets(request: WireReader, version: number, client: string): void {
    for (const { partitionIndex } of listOffsetsApi.request.decode(request, version).topics[0]?.partitions ?? [])
      this.#unpassed.delete(`${client} ${partitionIndex}`);
  }

  #onFetch(request: WireReader, version: number, client: string): Exchange {
    const requested = fetchApi.request.decode(request, version).topics[0]?.partitions ?? [];
    for (const { partition, fetchOffset } of requested) {
      const unpassed = this.#unpassed.get(`${client} ${partition}`) ?? [];
      // A consumer that jumps further ahead has reset its position, and may have dropped what it had received.
      const isContinued = fetchOffset <= (unpassed.at(-1)?.offset ?? 0) + 1;
      for (const each of unpassed) if (isContinued && each.offset < fetchOffset) each.passedMs = this.#world.nowMs;
      this.#unpassed.delete(`${client} ${partition}`);
    }
    const onResponse = (reader: WireReader): void => {
      readResponseHeader(reader, fetchApi, version);
      const parts = fetchApi.response.decode(reader, version).responses[0]?.partitions ?? [];
      for (const { partitionIndex: partition, records } of parts) {
        const fromOffset = requested.find((each) => each.partition === partition)?.fetchOffset ?? 0;
        const received = parseBatches(Buffer.from(records ?? []))
          .filter(({ offset }) => offset >= fromOffset)
          .map(({ offset, id }) => ({ client, partition, offset, id, atMs: this.#world.nowMs, passedMs: null }));
        this.deliveries.push(...received);
        this.#unpassed.set(`${client} ${partition}`, received);
      }
    };
    return { writes: [], onResponse };
  }
}

function splitFrames(onFrame: (frame: Buffer) => void): (bytes: Buffer) => void {
  let rest = Buffer.alloc(0);
  return (bytes) => {
    rest = Buffer.concat([rest, bytes]);
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
      const end = 4 + rest.readInt32BE(0);
      onFrame(rest.subarray(4, end));
      rest = rest.subarray(end);
    }
  };
}
