// Observes the metadata quorum for one node: the leader that the node knows, and the committed metadata log.
//
// All requests are Fetch requests with replica id -1, which Kafka does not register as an observer. Only the leader
// serves records, but every controller names the leader and epoch in its response.

import type { QuorumReport } from '../../../broker/contract.ts';
import type { MetadataLoader } from '../../../broker/metadata/metadata-loader.ts';
import { readControlBatch } from '../../../broker/raft/control-batches.ts';
import { metadataTopicId, metadataTopicName } from '../../../core/ids.ts';
import { pause } from '../../../runtime/pause.ts';
import { NetworkError, type Runtime } from '../../../runtime/runtime.ts';
import { NodeConnections } from '../../../wire/net/node-connections.ts';
import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';
import { ControlRecordType, leaderChangeMessage } from '../../../wire/protocol/messages/control-records.ts';
import { describeQuorumApi } from '../../../wire/protocol/messages/describe-quorum.ts';
import { fetchSnapshotApi } from '../../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../../wire/protocol/messages/fetch.ts';
import { decodeMetadataRecord, type MetadataRecord } from '../../../wire/protocol/metadata-record-frame.ts';
import { readControlRecordType } from '../../../wire/records/control-records.ts';
import { iterateBatches, type RecordBatch } from '../../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../../wire/records/record.ts';
import { CommitTimes } from './commit-times.ts';
import type { NodeLayout } from './node-layout.ts';
import { observerClientId, pollForever } from './poll-loop.ts';

export type QuorumObserverOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'network' | 'random'>;
  readonly layout: Pick<NodeLayout, 'nodeId' | 'controller' | 'voters'>;
  /** Receives the committed batches. */
  readonly loader: MetadataLoader;
  /** Called when the first batch of an epoch is committed, before the loader receives it. */
  readonly onLeaderElected: (leader: number, epoch: number, appendWallMs: number) => void;
  readonly onChange: () => void;
};

const statePollMs = 100;
const progressPollMs = 500;
/** The pause before the next fetch. The leader responds at once while it has uncommitted records. */
const fetchPauseMs = 15;
const fetchWaitMs = 500;
const fetchBytesMax = 4 * 1024 * 1024;
const requestTimeoutMs = 2000;

export class QuorumObserver {
  readonly #options: QuorumObserverOptions;
  readonly #stateConnections: NodeConnections;
  readonly #progressConnections: NodeConnections;
  readonly #logConnections: NodeConnections;
  readonly #commitTimes = new CommitTimes();
  #commitWallMs = -Infinity;
  #known: { readonly leaderId: number | null; readonly epoch: number } | null = null;
  #roleWithoutLeader: QuorumReport['role'] = 'unattached';
  #voterIds: readonly number[];
  #logEndOffset = 0;
  #highWatermark: number | null = null;
  /** The epoch of the last batch that the loader has received. */
  #appliedEpoch = 0;
  #polls = 0;

  constructor(options: QuorumObserverOptions) {
    const { runtime, layout } = options;
    this.#options = options;
    this.#voterIds = [...layout.voters.keys()];
    const openPool = (): NodeConnections =>
      new NodeConnections({
        ...runtime,
        clientId: observerClientId,
        negotiate: true,
        connectTimeoutMs: requestTimeoutMs,
        requestTimeoutMs,
        reconnectBackoffMsMax: 200,
        endpointOf: (id) => (id === layout.nodeId ? layout.controller : null) ?? layout.voters.get(id) ?? null,
      });
    [this.#stateConnections, this.#progressConnections, this.#logConnections] = [openPool(), openPool(), openPool()];
  }

  /** Rejects if the metadata log cannot be decoded. */
  run(): Promise<never> {
    const { clock } = this.#options.runtime;
    return Promise.race([
      pollForever(clock, statePollMs, () => this.#pollLeader()),
      pollForever(clock, progressPollMs, () => this.#pollProgress()),
      pollForever(clock, fetchPauseMs, () => this.#followLog()),
    ]);
  }

  /** Whether this node leads the quorum, and the loader has everything that earlier leaders committed. */
  get isActiveController(): boolean {
    return this.#known?.leaderId === this.#options.layout.nodeId && this.#appliedEpoch >= this.#known.epoch;
  }

  /** The estimated time at which the batch that the loader has received last was committed. */
  get commitWallMs(): number {
    return this.#commitWallMs;
  }

  /** Sets the role to report while the node knows no leader. Kafka reveals that role only in its log. */
  setRoleWithoutLeader(role: QuorumReport['role']): void {
    this.#roleWithoutLeader = role;
  }

  report(): QuorumReport | null {
    if (this.#known === null) return null;
    const { leaderId, epoch } = this.#known;
    return {
      role: this.#role(leaderId),
      leaderId,
      epoch,
      votedFor: null,
      voterIds: this.#voterIds,
      logEndOffset: this.#logEndOffset,
      highWatermark: this.#highWatermark,
      deadlineMs: null,
    };
  }

  #role(leaderId: number | null): QuorumReport['role'] {
    const { nodeId } = this.#options.layout;
    if (!this.#voterIds.includes(nodeId)) return 'observer';
    if (leaderId === null) return this.#roleWithoutLeader;
    return leaderId === nodeId ? 'leader' : 'follower';
  }

  /** A node without the controller role has no listener that reveals its view, so the voters are polled in turn. */
  async #pollLeader(): Promise<void> {
    const { layout, onChange } = this.#options;
    const voters = [...layout.voters.keys()];
    const target = layout.controller === null ? (voters[this.#polls++ % voters.length] ?? -1) : layout.nodeId;
    const { currentLeader } = await this.#fetch(this.#stateConnections, target, -1, 0);
    const before = this.#known;
    const [leaderId, epoch] = [currentLeader.leaderId < 0 ? null : currentLeader.leaderId, currentLeader.leaderEpoch];
    if (epoch < (before?.epoch ?? 0) || (epoch === before?.epoch && leaderId === before.leaderId)) return;
    this.#known = { leaderId, epoch };
    // End a fetch that still waits for the previous leader, which may be frozen.
    if (before !== null && before.leaderId !== null) this.#logConnections.close(before.leaderId);
    onChange();
  }

  /** Reads this node's log end from the leader, which tracks it for every voter and observer. */
  async #pollProgress(): Promise<void> {
    const leaderId = this.#known?.leaderId ?? null;
    if (leaderId === null) return;
    const topics = [{ topicName: metadataTopicName, partitions: [{ partitionIndex: 0 }] }];
    const response = await this.#progressConnections.send(leaderId, describeQuorumApi, { topics });
    const quorum = response.topics[0]?.partitions[0];
    if (quorum?.errorCode !== ErrorCode.NONE) return;
    const own = [...quorum.currentVoters, ...quorum.observers].find(
      ({ replicaId }) => replicaId === this.#options.layout.nodeId,
    );
    this.#voterIds = quorum.currentVoters.map(({ replicaId }) => replicaId);
    if (own === undefined || own.logEndOffset < 0) return;
    this.#logEndOffset = own.logEndOffset;
    this.#highWatermark = quorum.highWatermark < 0 ? null : Math.min(quorum.highWatermark, own.logEndOffset);
  }

  async #followLog(): Promise<void> {
    const { leaderId = null, epoch = 0 } = this.#known ?? {};
    const sentWallMs = this.#options.runtime.clock.wallMs();
    const fetched = leaderId === null ? null : await this.#fetch(this.#logConnections, leaderId, epoch, fetchWaitMs);
    if (leaderId === null || fetched?.errorCode !== ErrorCode.NONE) {
      return pause(this.#options.runtime.clock, statePollMs);
    }
    if (fetched.snapshotId.endOffset > 0) return this.#loadSnapshot(leaderId, epoch, fetched.snapshotId);
    const batches = [...iterateBatches(Buffer.concat([fetched.records ?? []].flat()))];
    for (const [batch, commitWallMs] of this.#commitTimes.takeCommitted(batches, fetched.highWatermark, sentWallMs)) {
      this.#commitWallMs = Math.max(this.#commitWallMs, commitWallMs);
      if (batch.lastOffset > this.#options.loader.lastOffset) this.#apply(batch);
    }
  }

  #apply(batch: RecordBatch): void {
    const { loader, onLeaderElected, onChange } = this.#options;
    const { baseOffset, lastOffset, partitionLeaderEpoch: epoch, maxTimestamp: appendTimeMs } = batch;
    const leader = batch.isControl ? electedLeaderOf(batch) : null;
    if (leader !== null) onLeaderElected(leader, epoch, appendTimeMs);
    loader.onCommit({ baseOffset, lastOffset, epoch, appendTimeMs, records: metadataRecordsOf(batch) });
    if (epoch !== this.#appliedEpoch) onChange();
    this.#appliedEpoch = epoch;
  }

  async #loadSnapshot(
    leaderId: number,
    currentLeaderEpoch: number,
    snapshotId: { readonly endOffset: number; readonly epoch: number },
  ): Promise<void> {
    const chunks: Buffer[] = [];
    for (let position = 0, size = 1; position < size;) {
      const partitions = [{ partition: 0, currentLeaderEpoch, snapshotId, position }];
      const request = { maxBytes: fetchBytesMax, topics: [{ name: metadataTopicName, partitions }] };
      const part = (await this.#logConnections.send(leaderId, fetchSnapshotApi, request)).topics[0]?.partitions[0];
      if (part?.errorCode !== ErrorCode.NONE) return;
      const chunk = Buffer.concat([part.unalignedRecords ?? []].flat());
      chunks.push(chunk);
      [position, size] = [position + chunk.length, part.size];
    }
    const records: MetadataRecord[][] = [];
    let lastContainedLogTimestampMs = -1;
    for (const batch of iterateBatches(Buffer.concat(chunks))) {
      const header = batch.isControl ? readControlBatch(batch).lastContainedLogTimestampMs : null;
      lastContainedLogTimestampMs = header ?? lastContainedLogTimestampMs;
      records.push(metadataRecordsOf(batch));
    }
    const { endOffset: offset, epoch } = snapshotId;
    this.#options.loader.onSnapshot({
      snapshotId: { offset, epoch },
      lastContainedLogTimestampMs,
      batches: () => records,
    });
    this.#appliedEpoch = epoch;
  }

  async #fetch(connections: NodeConnections, nodeId: number, currentLeaderEpoch: number, maxWaitMs: number) {
    const fetchOffset = this.#options.loader.lastOffset + 1;
    const lastFetchedEpoch = this.#appliedEpoch;
    const partitions = [
      { partition: 0, currentLeaderEpoch, fetchOffset, lastFetchedEpoch, partitionMaxBytes: fetchBytesMax },
    ];
    const topics = [{ topic: metadataTopicName, topicId: metadataTopicId, partitions }];
    const response = await connections.send(nodeId, fetchApi, {
      maxWaitMs,
      minBytes: 1,
      maxBytes: fetchBytesMax,
      topics,
    });
    const partition = response.responses[0]?.partitions[0];
    if (partition !== undefined) return partition;
    throw new NetworkError(
      'damaged',
      `node ${nodeId} refused to serve its metadata log: ${errorName(response.errorCode)}`,
    );
  }
}

function metadataRecordsOf(batch: RecordBatch): MetadataRecord[] {
  if (batch.isControl) return [];
  return [...readBatchRecords(batch)].flatMap(({ value }) => (value === null ? [] : [decodeMetadataRecord(value)]));
}

function electedLeaderOf(batch: RecordBatch): number | null {
  for (const { key, value } of readBatchRecords(batch)) {
    if (value === null || readControlRecordType(key) !== ControlRecordType.LEADER_CHANGE) continue;
    return leaderChangeMessage.decodeFrom(value, value.readInt16BE(0)).leaderId;
  }
  return null;
}
