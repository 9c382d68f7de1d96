// A simulated share group member for tests. It sends heartbeats, fetches from its assigned partitions, and acknowledges
// most records with ACCEPT and the others with RELEASE. It stores the results in a ShareDeliveryHistory.

import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { metadataApi, type MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import { shareFetchApi, type ShareFetchResponse } from '../../wire/protocol/messages/share-fetch.ts';
import { shareGroupHeartbeatApi } from '../../wire/protocol/messages/share-group-heartbeat.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock, Random } from '../../runtime/runtime.ts';
import { nullOnNetworkError } from './simulated-acks-all-producer.test-kit.ts';

const attemptTimeoutMs = 3000;
const pauseMs = 30;
const maxWaitMs = 200;
const acceptType = 1;
const releaseType = 2;
/** On average, one in this many records is released instead of accepted. A member releases each record at most once. */
const releaseOneIn = 8;

type AcquiredRecord = {
  readonly key: string;
  readonly offset: number;
  readonly value: string;
  readonly isAccepted: boolean;
};

/** The deliveries and acknowledgement outcomes of all members of a group. */
export class ShareDeliveryHistory {
  /** The records whose ACCEPT the broker confirmed, as `partition:value`. */
  readonly accepted = new Set<string>();
  /**
   * The same records as `accepted`, but as `partition:offset`. Unlike a value, an offset is unique even if a producer
   * retry wrote a duplicate.
   */
  readonly acceptedPositions = new Set<string>();
  /** The records whose ACCEPT got no response because of a network error, as `partition:value`. */
  readonly unknown = new Set<string>();
  /** The records that were delivered again after the broker had confirmed their ACCEPT, as `partition:offset`. */
  readonly redeliveredAfterAccept: string[] = [];
  deliveries = 0;
}

type Session = { epoch: number; held: AcquiredRecord[] };

export class SimulatedShareMember {
  readonly memberId: string;
  readonly #client: NodeConnections;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #ids: readonly number[];
  readonly #group: string;
  readonly #topic: string;
  readonly #ledger: ShareDeliveryHistory;
  readonly #sessions = new Map<number, Session>();
  readonly #released = new Set<string>();
  #memberEpoch = 0;
  #assigned: readonly number[] = [];
  #topicId = '';
  #isStopped = false;
  #requestCount = 0;

  constructor(
    client: NodeConnections,
    { clock, random }: { readonly clock: Clock; readonly random: Random },
    ids: readonly number[],
    options: { readonly group: string; readonly topic: string; readonly ledger: ShareDeliveryHistory },
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#random = random;
    this.#ids = ids;
    this.#group = options.group;
    this.#topic = options.topic;
    this.#ledger = options.ledger;
    this.memberId = randomUuid(random);
  }

  async run(): Promise<void> {
    let nextHeartbeatMs = 0;
    while (!this.#isStopped) {
      if (this.#clock.monotonicMs() >= nextHeartbeatMs) {
        await this.#heartbeat();
        nextHeartbeatMs = this.#clock.monotonicMs() + 200;
      }
      await this.#fetchAll();
      await pause(this.#clock, pauseMs);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #heartbeat(): Promise<void> {
    const found = await this.#send(this.#anyBroker(), findCoordinatorApi, {
      keyType: 0,
      coordinatorKeys: [this.#group],
    });
    const coordinator = found?.coordinators[0];
    if (coordinator?.errorCode !== ErrorCode.NONE) return;
    const response = await this.#send(coordinator.nodeId, shareGroupHeartbeatApi, {
      groupId: this.#group,
      memberId: this.memberId,
      memberEpoch: this.#memberEpoch,
      subscribedTopicNames: [this.#topic],
    });
    if (response === null) return;
    if (response.errorCode === ErrorCode.FENCED_MEMBER_EPOCH || response.errorCode === ErrorCode.UNKNOWN_MEMBER_ID) {
      this.#memberEpoch = 0;
      this.#assigned = [];
    }
    if (response.errorCode !== ErrorCode.NONE) return;
    this.#memberEpoch = response.memberEpoch;
    const [topic] = response.assignment?.topicPartitions ?? [];
    if (response.assignment === null) return;
    this.#topicId = topic?.topicId ?? '';
    this.#assigned = topic?.partitions ?? [];
  }

  async #fetchAll(): Promise<void> {
    if (this.#assigned.length === 0) return;
    const metadata = await this.#send(this.#anyBroker(), metadataApi, {
      topics: [{ name: this.#topic }],
      allowAutoTopicCreation: false,
    });
    const topic: MetadataResponse['topics'][number] | undefined = metadata?.topics[0];
    const byLeader = new Map<number, number[]>();
    for (const { partitionIndex, leaderId } of topic?.partitions ?? []) {
      if (leaderId < 0 || !this.#assigned.includes(partitionIndex)) continue;
      byLeader.set(leaderId, [...(byLeader.get(leaderId) ?? []), partitionIndex]);
    }
    await Promise.all([...byLeader].map(([leader, partitions]) => this.#fetch(leader, partitions)));
  }

  async #fetch(leader: number, partitions: readonly number[]): Promise<void> {
    const session = this.#sessions.get(leader) ?? { epoch: 0, held: [] };
    this.#sessions.set(leader, session);
    const { held } = session;
    const response = await this.#send(leader, shareFetchApi, {
      groupId: this.#group,
      memberId: this.memberId,
      shareSessionEpoch: session.epoch,
      maxWaitMs,
      minBytes: 1,
      maxBytes: 1024 * 1024,
      maxRecords: 20,
      batchSize: 20,
      topics: [
        {
          topicId: this.#topicId,
          partitions: partitions.map((partitionIndex) => ({
            partitionIndex,
            acknowledgementBatches: buildAcknowledgements(held.filter(({ key }) => key === String(partitionIndex))),
          })),
        },
      ],
    });
    session.held = [];
    if (response === null) for (const each of held) if (each.isAccepted) this.#ledger.unknown.add(each.value);
    if (response?.errorCode !== ErrorCode.NONE) {
      session.epoch = 0;
      return;
    }
    session.epoch++;
    this.#recordAcknowledgements(held, response);
    this.#collectAcquiredRecords(session, response);
  }

  #recordAcknowledgements(acquired: readonly AcquiredRecord[], response: ShareFetchResponse): void {
    for (const { partitions } of response.responses) {
      for (const { partitionIndex, acknowledgeErrorCode } of partitions) {
        if (acknowledgeErrorCode !== ErrorCode.NONE) continue;
        for (const each of acquired) {
          if (each.key !== String(partitionIndex) || !each.isAccepted) continue;
          this.#ledger.accepted.add(each.value);
          this.#ledger.acceptedPositions.add(`${partitionIndex}:${each.offset}`);
        }
      }
    }
  }

  #collectAcquiredRecords(session: Session, response: ShareFetchResponse): void {
    for (const { partitions } of response.responses) {
      for (const { partitionIndex, records, acquiredRecords } of partitions) {
        const isGiven = (offset: number): boolean =>
          acquiredRecords.some(({ firstOffset, lastOffset }) => offset >= firstOffset && offset <= lastOffset);
        for (const batch of iterateBatches(records ?? Buffer.alloc(0))) {
          for (const { offset, value } of readBatchRecords(batch)) {
            if (!isGiven(Number(offset))) continue;
            const id = `${partitionIndex}:${value?.toString() ?? ''}`;
            this.#ledger.deliveries++;
            const position = `${partitionIndex}:${offset}`;
            if (this.#ledger.acceptedPositions.has(position)) this.#ledger.redeliveredAfterAccept.push(position);
            const isReleased = !this.#released.has(id) && this.#random.below(releaseOneIn) === 0;
            if (isReleased) this.#released.add(id);
            session.held.push({
              key: String(partitionIndex),
              offset: Number(offset),
              value: id,
              isAccepted: !isReleased,
            });
          }
        }
      }
    }
  }

  #anyBroker(): number {
    return this.#ids[this.#requestCount++ % this.#ids.length] ?? 1;
  }

  #send<Q, P>(brokerId: number, api: Api<Q, P>, request: Encodable<Q>): Promise<P | null> {
    return this.#client.send(brokerId, api, request, { timeoutMs: attemptTimeoutMs }).catch(nullOnNetworkError);
  }
}

function buildAcknowledgements(acquired: readonly AcquiredRecord[]) {
  return [...acquired]
    .sort((a, b) => a.offset - b.offset)
    .map(({ offset, isAccepted }) => ({
      firstOffset: offset,
      lastOffset: offset,
      acknowledgeTypes: [isAccepted ? acceptType : releaseType],
    }));
}
