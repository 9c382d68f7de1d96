// A member of a share group (KIP-932). It heartbeats, fetches from the leaders of its partitions, accepts most records
// and releases or rejects the rest, and reports deliveries and acknowledgements to the ShareDeliveryTracker. Some
// members stop without leaving the group.

import { ErrorCode, errorName } from '../../../main/wire/protocol/errors.ts';
import { shareAcknowledgeApi } from '../../../main/wire/protocol/messages/share-acknowledge.ts';
import { shareFetchApi, type ShareFetchResponse } from '../../../main/wire/protocol/messages/share-fetch.ts';
import { shareGroupHeartbeatApi } from '../../../main/wire/protocol/messages/share-group-heartbeat.ts';
import { randomUuid } from '../../../main/wire/protocol/uuid.ts';
import { iterateBatches } from '../../../main/wire/records/record-batch.ts';
import { extractDataRecords } from '../history-recorder.ts';
import type { ShareGroupRecord, ShareDeliveryTracker } from '../share-ledger.ts';
import type { SimulatedClient } from './simulated-client.ts';

export type ShareMemberOptions = {
  readonly group: string;
  readonly topic: string;
  readonly pauseMs: number;
  readonly note: (text: string) => void;
};

type Outcome = 'accept' | 'release' | 'reject';
type AcquiredRecord = { readonly record: ShareGroupRecord; readonly outcome: Outcome };
/** The share session with one leader. `held` lists the acquired records that have not been acknowledged yet. */
type Session = { epoch: number; held: readonly AcquiredRecord[] };
type Rows = ShareFetchResponse['responses'][number]['partitions'];

const typeCodes: Readonly<Record<Outcome, number>> = { accept: 1, release: 2, reject: 3 };
const releaseOneIn = 10;
const rejectOneIn = 25;
const separatelyOneIn = 4;
const silentOneIn = 2;
const recordsMax = 30;
const maxWaitMs = 150;
const retryMs = 60;
const initialEpoch = 0;
const finalEpoch = -1;

export class SimulatedShareGroupMember {
  readonly #client: SimulatedClient;
  readonly #options: ShareMemberOptions;
  readonly #ledger: ShareDeliveryTracker;
  readonly #memberId: string;
  readonly #sessions = new Map<number, Session>();
  #memberEpoch = 0;
  #coordinator: number | null = null;
  #topicId = '';
  #assigned: readonly number[] = [];

  constructor(client: SimulatedClient, options: ShareMemberOptions, ledger: ShareDeliveryTracker) {
    this.#client = client;
    this.#options = options;
    this.#ledger = ledger;
    this.#memberId = randomUuid(client.random);
  }

  async run(): Promise<void> {
    while (!this.#client.isStopped) {
      const isMember = await this.#heartbeat();
      if (isMember) await this.#fetchAll();
      await this.#client.sleep(isMember ? this.#options.pauseMs : retryMs);
    }
    // Some members stop without leaving the group. Their records become available again when the acquisition locks
    // expire.
    if (this.#client.random.below(silentOneIn) === 0) return;
    await Promise.all([...this.#sessions].map(([leader, session]) => this.#acknowledge(leader, session, finalEpoch)));
    this.#memberEpoch = finalEpoch;
    await this.#heartbeat();
  }

  /** Sends a heartbeat, and returns false if it failed. */
  async #heartbeat(): Promise<boolean> {
    const { group: groupId, topic } = this.#options;
    this.#coordinator ??= await this.#client.findCoordinator(0, this.#options.group);
    if (this.#coordinator === null) return false;
    const member = { groupId, memberId: this.#memberId, memberEpoch: this.#memberEpoch };
    const request = { ...member, subscribedTopicNames: [topic] };
    const response = await this.#client.request(this.#coordinator, shareGroupHeartbeatApi, request);
    if (response?.errorCode !== ErrorCode.NONE) {
      this.#coordinator = null;
      const code = response?.errorCode;
      if (code === ErrorCode.FENCED_MEMBER_EPOCH || code === ErrorCode.UNKNOWN_MEMBER_ID) this.#memberEpoch = 0;
      return false;
    }
    this.#memberEpoch = response.memberEpoch;
    const [assigned] = response.assignment?.topicPartitions ?? [];
    if (response.assignment !== null) this.#assigned = assigned?.partitions ?? [];
    if (assigned !== undefined) this.#topicId = assigned.topicId;
    return true;
  }

  async #fetchAll(): Promise<void> {
    const { topic } = this.#options;
    const byLeader = new Map<number, number[]>();
    for (const partition of this.#assigned) {
      const leader = this.#client.leaderOf(topic, partition)?.id;
      if (leader !== undefined) byLeader.set(leader, [...(byLeader.get(leader) ?? []), partition]);
    }
    const rounds = [...byLeader].map(async ([leader, partitions]) => this.#fetch(leader, partitions));
    const fetchResults = await Promise.all(rounds);
    if (fetchResults.length > 0 && fetchResults.every((isOk) => isOk)) return;
    await this.#client.refresh(topic);
  }

  async #fetch(leader: number, partitions: readonly number[]): Promise<boolean> {
    const session = this.#sessions.get(leader) ?? { epoch: initialEpoch, held: [] };
    this.#sessions.set(leader, session);
    if (session.held.length > 0 && this.#client.random.below(separatelyOneIn) === 0) {
      await this.#acknowledge(leader, session, session.epoch);
    }
    const { held } = session;
    session.held = [];
    // Also include partitions that are no longer assigned to this member but have unacknowledged records, so that the
    // fetch can acknowledge them.
    const requested = [...new Set([...partitions, ...held.map(({ record }) => record.partition)])];
    const startMs = this.#client.nowMs;
    const response = await this.#client.request(leader, shareFetchApi, {
      groupId: this.#options.group,
      memberId: this.#memberId,
      shareSessionEpoch: session.epoch,
      maxWaitMs,
      minBytes: 1,
      maxRecords: recordsMax,
      batchSize: recordsMax,
      topics: [{ topicId: this.#topicId, partitions: requested.map((each) => rowOf(each, held)) }],
    });
    if (!this.#advanceSession(session, held, response)) return false;
    const rows = response?.responses.flatMap((each) => each.partitions) ?? [];
    this.#confirm(held, (partition) => rows.find((each) => each.partitionIndex === partition)?.acknowledgeErrorCode);
    this.#handleAcquiredRecords(session, rows, { startMs, leader });
    return rows.every(({ errorCode }) => errorCode === ErrorCode.NONE);
  }

  async #acknowledge(leader: number, session: Session, epoch: number): Promise<void> {
    const { held } = session;
    session.held = [];
    if (session.epoch === initialEpoch) return;
    const partitions = [...new Set(held.map(({ record }) => record.partition))].map((each) => rowOf(each, held));
    const response = await this.#client.request(leader, shareAcknowledgeApi, {
      groupId: this.#options.group,
      memberId: this.#memberId,
      shareSessionEpoch: epoch,
      topics: partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }],
    });
    if (!this.#advanceSession(session, held, response)) return;
    const rows = response?.responses.flatMap((each) => each.partitions) ?? [];
    this.#confirm(held, (partition) => rows.find((each) => each.partitionIndex === partition)?.errorCode);
  }

  /**
   * If the request succeeded, advances the share session's epoch and returns true. Otherwise resets the session and
   * returns false.
   */
  #advanceSession(
    session: Session,
    acquired: readonly AcquiredRecord[],
    response: { readonly errorCode: number } | null,
  ): boolean {
    if (response === null)
      for (const each of acquired) if (isFinal(each)) this.#ledger.recordUnconfirmedAck(each.record);
    if (response?.errorCode === ErrorCode.NONE) {
      session.epoch++;
      return true;
    }
    session.epoch = initialEpoch;
    return false;
  }

  #confirm(acquired: readonly AcquiredRecord[], codeOf: (partition: number) => number | undefined): void {
    for (const partition of new Set(acquired.map(({ record }) => record.partition))) {
      const inPartition = acquired.filter(({ record }) => record.partition === partition);
      const outcomes = inPartition.map(({ record, outcome }) => `${record.offset} ${outcome}`).join(', ');
      this.#options.note(`partition ${partition}: ${outcomes}: ${errorName(codeOf(partition) ?? -1)}`);
    }
    for (const each of acquired) {
      if (!isFinal(each)) continue;
      const code = codeOf(each.record.partition);
      if (code === ErrorCode.NONE) this.#ledger.recordConfirmedAck(each.record, this.#client.nowMs);
      // INVALID_RECORD_STATE means that this member's acquisition lock is gone, so the acknowledgement had no effect.
      // After any other error, it may have taken effect.
      else if (code !== ErrorCode.INVALID_RECORD_STATE) this.#ledger.recordUnconfirmedAck(each.record);
    }
  }

  #handleAcquiredRecords(
    session: Session,
    rows: Rows,
    source: { readonly startMs: number; readonly leader: number },
  ): void {
    const { random } = this.#client;
    session.held = rows.flatMap(({ partitionIndex: partition, records, acquiredRecords }) => {
      const isGiven = (offset: number): boolean =>
        acquiredRecords.some(({ firstOffset, lastOffset }) => offset >= firstOffset && offset <= lastOffset);
      const given = extractDataRecords(iterateBatches(records ?? Buffer.alloc(0)), 0).filter(({ offset }) =>
        isGiven(offset),
      );
      const offsets = given.map(({ offset }) => offset).join(' ');
      if (given.length > 0) this.#options.note(`partition ${partition}: ${offsets} from broker ${source.leader}`);
      return given.map(({ producer, number, offset }): AcquiredRecord => {
        const record = { partition, offset, producer, number };
        this.#ledger.recordDelivery(record, source.startMs, source.leader);
        const outcome =
          random.below(releaseOneIn) === 0 ? 'release' : random.below(rejectOneIn) === 0 ? 'reject' : 'accept';
        return { record, outcome };
      });
    });
  }
}

function isFinal({ outcome }: AcquiredRecord): boolean {
  return outcome !== 'release';
}

function rowOf(partitionIndex: number, acquired: readonly AcquiredRecord[]) {
  const inPartition = acquired.filter(({ record }) => record.partition === partitionIndex);
  const acknowledgementBatches = inPartition
    .sort((a, b) => a.record.offset - b.record.offset)
    .map(({ record: { offset }, outcome }) => {
      return { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [typeCodes[outcome]] };
    });
  return { partitionIndex, acknowledgementBatches };
}
