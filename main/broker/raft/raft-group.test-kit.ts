// Runs a group of RaftNodes in a simulated world, over a transport that delays and drops messages and can be
// partitioned. It continuously checks the consensus invariants: one leader per epoch, one vote per voter and epoch, and
// no committed record lost or changed.

import { assert } from '../../core/assert.ts';
import { toBrokerId, type BrokerId } from '../../core/ids.ts';
import type { JournalEntry } from '../../core/journal.ts';
import { FilePool } from '../log/file-pool.ts';
import { DeferredWriteQueue } from '../log/deferred-writes.ts';
import { TailCache } from '../log/tail-cache.ts';
import { latestStableVersion } from '../../wire/protocol/api-keys.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { uuidFromBytes } from '../../wire/protocol/uuid.ts';
import { NetworkError, type Disk } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import {
  defaultRaftConfig,
  type CommittedBatch,
  type LeaderAndEpoch,
  type OffsetAndEpoch,
  type RaftApiName,
  type RaftConfig,
  type RaftListener,
  type RaftTransport,
  type RecordCodec,
  type Voter,
} from './contract.ts';
import { buildSnapshotFooterBatch, buildSnapshotHeaderBatch } from './control-batches.ts';
import { RaftNode } from './raft-node.ts';
import { toVotersRecord, VoterSet } from './voter-set.ts';
import { raftApis } from './wire-apis.ts';

export type RaftGroupOptions = {
  readonly seed: number | string;
  readonly voterCount: number;
  readonly observerCount?: number;
  /**
   * Enables voter changes (KIP-853). Unless `startsStatic` is set, the group starts at kraft.version 1, with the voters
   * in the bootstrap checkpoint.
   */
  readonly dynamic?: {
    readonly autoJoins?: boolean;
    /** If set, the group starts at kraft.version 0 with configured voters, so that a test can upgrade it. */
    readonly startsStatic?: boolean;
  };
  readonly config?: Partial<RaftConfig>;
  readonly delayMaxMs?: number;
  /** Writes a node's initial files before its first start on a disk. */
  readonly prepareDisk?: (disk: Disk, nodeId: number) => void;
  /** Called when a node stops on a fatal error. If unset, such an error fails the test. */
  readonly onFailure?: (nodeId: number, error: unknown) => void;
  /**
   * True if the nodes start from an existing log, such as one written by Kafka. `checkState` then ignores records below
   * the snapshot that a node loaded.
   */
  readonly isContinued?: boolean;
};

/**
 * Joins the records of a batch into one string. The character is outside Latin-1, so it cannot occur in a decoded
 * record.
 */
const separator = '\u2502';

/** Maps each byte to one character, so that any bytes round-trip as a string. */
export const latin1StringCodec: RecordCodec<string> = {
  encode: (record) => Buffer.from(record, 'latin1'),
  decode: (frame) => frame.toString('latin1'),
};

/** A listener whose state is the list of all committed records that it has received. */
export class RecordingListener implements RaftListener<string> {
  readonly records = new Map<number, string>();
  /** End offset of the last snapshot that was loaded. */
  startOffset = 0;
  nextOffset = 0;
  lastEpoch = 0;
  leader: LeaderAndEpoch | null = null;
  leaderKnewUpTo = 0;
  snapshotsSeen = 0;
  isShutDown = false;
  readonly #group: RaftGroup;
  readonly #nodeId: number;

  constructor(group: RaftGroup, nodeId: number) {
    this.#group = group;
    this.#nodeId = nodeId;
  }

  onCommit(batch: CommittedBatch<string>): void {
    assert(
      batch.baseOffset === this.nextOffset,
      `node ${this.#nodeId}: batch ${batch.baseOffset}, not ${this.nextOffset}`,
    );
    this.#group.checkCommitted(this.#nodeId, batch);
    batch.records.forEach((record, index) => this.records.set(batch.baseOffset + index, record));
    this.nextOffset = batch.lastOffset + 1;
    this.lastEpoch = batch.epoch;
  }

  onSnapshot(reader: { snapshotId: OffsetAndEpoch; batches(): Iterable<readonly string[]> }): void {
    this.records.clear();
    this.snapshotsSeen++;
    for (const batch of reader.batches()) {
      for (const line of batch) {
        const [offset = '', ...rest] = line.split(' ');
        this.records.set(Number(offset), rest.join(' '));
      }
    }
    this.startOffset = reader.snapshotId.offset;
    this.nextOffset = reader.snapshotId.offset;
    this.lastEpoch = reader.snapshotId.epoch;
    this.#group.checkState(this.#nodeId, this);
  }

  onLeaderChange(leader: LeaderAndEpoch): void {
    this.leader = leader;
    this.leaderKnewUpTo = this.nextOffset;
  }

  onShutdown(): void {
    this.isShutDown = true;
  }

  /** Formats each received record as `<offset> <record>`, to be stored in a snapshot. */
  snapshotRecords(): string[] {
    return [...this.records].map(([offset, record]) => `${offset} ${record}`);
  }
}

export type RaftGroupMember = { readonly node: RaftNode<string>; readonly listener: RecordingListener };

export class RaftGroup {
  readonly world: SimulatedWorld;
  readonly config: RaftConfig;
  readonly voters: Voter[];
  readonly nodeIds: number[];
  readonly members = new Map<number, RaftGroupMember>();
  readonly journal: { readonly nodeId: number; readonly atMs: number; readonly entry: JournalEntry }[] = [];
  /** The probability that a request or a response is dropped. */
  lossRate = 0;
  delayMaxMs: number;
  sentCount = 0;
  /** Called before a request is sent. A test may crash the sender here. */
  beforeSend: ((from: number, to: number, api: RaftApiName, request: unknown) => void) | null = null;
  readonly #options: RaftGroupOptions;
  readonly #prepared = new Set<number>();
  readonly #cuts = new Set<string>();
  readonly #replacedDisks = new Map<number, number>();
  readonly #directories = new Map<number, string>();
  readonly #leaderOfEpoch = new Map<number, number>();
  readonly #votes = new Map<string, number>();
  #committedEnd = 0;
  /** Every committed batch as `epoch:records`, keyed by base offset. */
  readonly committed = new Map<number, string>();

  constructor(options: RaftGroupOptions) {
    this.#options = options;
    const { seed, onFailure } = options;
    this.world = new SimulatedWorld({
      seed,
      afterEvent: () => this.#checkLeaders(),
      ...(onFailure === undefined
        ? {}
        : {
            onFailure: ({ nodeId, error }) => {
              this.members.delete(nodeId);
              onFailure(nodeId, error);
            },
          }),
    });
    this.config = { ...defaultRaftConfig, ...options.config };
    this.delayMaxMs = options.delayMaxMs ?? 5;
    const count = options.voterCount + (options.observerCount ?? 0);
    this.nodeIds = Array.from({ length: count }, (_, index) => index + 1);
    this.voters = this.nodeIds
      .slice(0, options.voterCount)
      .map((id) => ({ id: toBrokerId(id), host: `node-${id}`, port: 9093 }));
  }

  startAll(): void {
    for (const id of this.nodeIds) this.start(id);
  }

  start(nodeId: number): RaftGroupMember {
    const runtime = this.world.runtimeFor(nodeId);
    runtime.disk.makeDirectory(this.#directories.get(nodeId) ?? '/data');
    if (!this.#prepared.has(nodeId)) this.#options.prepareDisk?.(runtime.disk, nodeId);
    this.#prepared.add(nodeId);
    const { dynamic } = this.#options;
    const isFormatted = dynamic !== undefined && dynamic.startsStatic !== true;
    if (isFormatted) this.#format(runtime.disk, nodeId);
    const listener = new RecordingListener(this, nodeId);
    const node = RaftNode.open<string>({
      runtime,
      logEnvironment: {
        pool: new FilePool(runtime.disk),
        clock: runtime.clock,
        jitter: () => 0,
        preallocateIndexes: false,
        tailCache: new TailCache(),
        deferredWrites: new DeferredWriteQueue(runtime.clock),
      },
      nodeId: toBrokerId(nodeId),
      clusterId: 'test-cluster',
      directoryId: this.directoryIdOf(nodeId),
      directory: `${this.#directories.get(nodeId) ?? '/data'}/__cluster_metadata-0`,
      voters: isFormatted ? [] : this.voters,
      listenerName: 'CONTROLLER',
      endpoint: { host: `node-${nodeId}`, port: 9093 },
      bootstrapServers:
        dynamic === undefined ? [] : this.nodeIds.slice(0, 3).map((id) => ({ host: `node-${id}`, port: 9093 })),
      autoJoins: dynamic?.autoJoins ?? false,
      config: this.config,
      transport: this.#transport(nodeId),
      codec: latin1StringCodec,
      journal: {
        record: (entry) => {
          this.journal.push({ nodeId, atMs: this.world.nowMs, entry });
          if (entry.kind === 'quorum.voteAnswered') this.#checkVote(entry);
          if (entry.kind === 'quorum.votersChanged' && this.members.get(nodeId)?.node.isLeader === true) {
            const changes = entry.added.length + entry.removed.length;
            assert(changes === 1, `seed ${this.world.seed}: leader ${nodeId} changed ${changes} voters at once`);
          }
          return `broker-${nodeId}:${this.journal.length}`;
        },
      },
    });
    node.register(listener);
    const member = { node, listener };
    this.members.set(nodeId, member);
    return member;
  }

  /** The directory id of the node's current disk. */
  directoryIdOf(nodeId: number): string {
    const disk = this.#replacedDisks.get(nodeId) ?? 0;
    return uuidFromBytes(Buffer.from(`disk ${disk} node ${nodeId}`.padEnd(16, '.')));
  }

  /** Gives a stopped node a new, empty disk for its next start. */
  replaceDisk(nodeId: number): void {
    this.#replacedDisks.set(nodeId, (this.#replacedDisks.get(nodeId) ?? 0) + 1);
    this.#directories.set(nodeId, `/disk-${this.#replacedDisks.get(nodeId)}`);
    this.#prepared.delete(nodeId);
  }

  voterOf(nodeId: number): Voter {
    const host = `node-${nodeId}`;
    return {
      id: toBrokerId(nodeId),
      host,
      port: 9093,
      directoryId: this.directoryIdOf(nodeId),
      endpoints: [{ name: 'CONTROLLER', host, port: 9093 }],
      kraftVersions: { min: 0, max: 1 },
    };
  }

  /**
   * Writes the node's bootstrap checkpoint, like `kafka-storage format --initial-controllers`. Only an initial voter on
   * its original disk gets one.
   */
  #format(disk: Disk, nodeId: number): void {
    const directory = `${this.#directories.get(nodeId) ?? '/data'}/__cluster_metadata-0`;
    if (disk.exists(directory) || nodeId > this.#options.voterCount || this.#replacedDisks.has(nodeId)) return;
    const headerFields = { baseOffset: 0, epoch: 0, timestampMs: 1 };
    const voters = toVotersRecord(new VoterSet(this.voters.map(({ id }) => this.voterOf(id))));
    const header = buildSnapshotHeaderBatch(headerFields, 0, { kraftVersion: 1, voters });
    const bytes = Buffer.concat([header, buildSnapshotFooterBatch({ ...headerFields, baseOffset: 3 })]);
    disk.makeDirectory(directory);
    disk.writeFileAtomic(`${directory}/00000000000000000000-0000000000.checkpoint`, bytes);
  }

  kill(nodeId: number): void {
    this.world.kill(nodeId);
    this.members.delete(nodeId);
  }

  crash(nodeId: number, torn = false): void {
    this.world.crash(nodeId, { torn });
    this.members.delete(nodeId);
  }

  cut(from: number, to: number): void {
    this.#cuts.add(`${from}>${to}`);
  }

  isolate(nodeId: number): void {
    for (const other of this.nodeIds) {
      this.cut(nodeId, other);
      this.cut(other, nodeId);
    }
  }

  heal(): void {
    this.#cuts.clear();
  }

  member(nodeId: number): RaftGroupMember {
    const member = this.members.get(nodeId);
    assert(member !== undefined, `node ${nodeId} is not running`);
    return member;
  }

  /** The running leader with the highest epoch, or null if there is none. */
  get leader(): RaftGroupMember | null {
    let best: RaftGroupMember | null = null;
    for (const member of this.members.values()) {
      if (!member.node.isLeader) continue;
      if (best === null || member.node.report().epoch > best.node.report().epoch) best = member;
    }
    return best;
  }

  /**
   * Waits until all running nodes agree on a leader, and the leader's `RaftListener` has been notified of the election.
   */
  async waitForLeader(timeoutMs = 30_000): Promise<RaftGroupMember> {
    await this.world.runUntil(() => this.#settledLeader() !== null, timeoutMs);
    const leader = this.#settledLeader();
    assert(leader !== null, 'no leader');
    return leader;
  }

  append(member: RaftGroupMember, ...records: string[]): number {
    return member.node.append(member.node.leaderAndEpoch().epoch, records);
  }

  async appendAndCommit(record: string, timeoutMs = 30_000): Promise<number> {
    const leader = await this.waitForLeader(timeoutMs);
    const offset = this.append(leader, record);
    await this.world.runUntil(() => leader.listener.nextOffset > offset, timeoutMs);
    return offset;
  }

  /**
   * Waits until every running node has delivered the leader's whole log to its listener, then checks each listener's
   * state.
   */
  async converge(timeoutMs = 60_000): Promise<void> {
    await this.world.runUntil(() => {
      // Look up the leader on every check, because it may change during the wait.
      const end = this.#settledLeader()?.node.logEndOffset;
      return end !== undefined && [...this.members.values()].every(({ listener }) => listener.nextOffset === end);
    }, timeoutMs);
    for (const [nodeId, { listener }] of this.members) this.checkState(nodeId, listener);
  }

  checkCommitted(nodeId: number, batch: CommittedBatch<string>): void {
    const text = `${batch.epoch}:${batch.records.join(separator)}`;
    const known = this.committed.get(batch.baseOffset);
    assert(
      known === undefined || known === text,
      `seed ${this.world.seed}: node ${nodeId} has ${text} committed at ${batch.baseOffset}, others ${known}`,
    );
    this.committed.set(batch.baseOffset, text);
    this.#committedEnd = Math.max(this.#committedEnd, batch.lastOffset + 1);
  }

  /**
   * Asserts that the listener holds every committed record before `listener.nextOffset`. If the group's `isContinued`
   * option is set, records below the loaded snapshot are not checked.
   */
  checkState(nodeId: number, listener: RecordingListener): void {
    for (const [baseOffset, text] of this.committed) {
      if (baseOffset >= listener.nextOffset) continue;
      if (this.#options.isContinued === true && baseOffset < listener.startOffset) continue;
      const records = text.slice(text.indexOf(':') + 1).split(separator);
      records.forEach((record, index) => {
        if (record === '') return;
        const localRecord = listener.records.get(baseOffset + index);
        assert(
          localRecord === record,
          `seed ${this.world.seed}: node ${nodeId} lost ${record} at ${baseOffset + index}: ${localRecord}`,
        );
      });
    }
  }

  #settledLeader(): RaftGroupMember | null {
    const { leader } = this;
    if (leader === null) return null;
    const { leaderId, epoch } = leader.node.leaderAndEpoch();
    const isListenerNotified = leader.listener.leader?.leaderId === leaderId && leader.listener.leader.epoch === epoch;
    const isFollowed = [...this.members.values()].every(({ node }) => {
      const known = node.leaderAndEpoch();
      return known.leaderId === leaderId && known.epoch === epoch;
    });
    return isListenerNotified && isFollowed ? leader : null;
  }

  #checkLeaders(): void {
    for (const [nodeId, { node }] of this.members) {
      if (!node.isLeader) continue;
      const { epoch } = node.leaderAndEpoch();
      const known = this.#leaderOfEpoch.get(epoch);
      assert(known === undefined || known === nodeId, `seed ${this.world.seed}: epoch ${epoch} has two leaders`);
      this.#leaderOfEpoch.set(epoch, nodeId);
      assert(
        known === nodeId || node.logEndOffset >= this.#committedEnd,
        `seed ${this.world.seed}: node ${nodeId} was elected in epoch ${epoch} although it lacks committed records`,
      );
    }
  }

  #checkVote(entry: JournalEntry & { kind: 'quorum.voteAnswered' }): void {
    if (!entry.granted || entry.preVote) return;
    const key = `${entry.voter}@${entry.epoch}`;
    const known = this.#votes.get(key);
    assert(
      known === undefined || known === entry.candidate,
      `seed ${this.world.seed}: node ${entry.voter} voted twice in epoch ${entry.epoch}`,
    );
    this.#votes.set(key, entry.candidate);
  }

  #delayMs(): number {
    return 0.1 + this.world.random.next() * this.delayMaxMs;
  }

  #isLost(from: number, to: number): boolean {
    return this.#cuts.has(`${from}>${to}`) || (this.lossRate > 0 && this.world.random.next() < this.lossRate);
  }

  #transport(from: number): RaftTransport {
    return {
      send: (to, name, request, timeoutMs) => {
        this.sentCount++;
        const target = toBrokerId(Number(/^node-(\d+)$/.exec(to.host)?.[1]));
        this.beforeSend?.(from, target, name, request);
        const { clock } = this.world.runtimeFor(from);
        const api = raftApis[name];
        const version = latestStableVersion(api as Api);
        const bytes = api.request.encodeToBuffer(version, request);
        return new Promise((resolve, reject) => {
          clock.at(clock.monotonicMs() + timeoutMs, () => reject(new NetworkError('timeout', 'no response')));
          const reply = (response: Buffer): void => {
            if (this.#isLost(target, from)) return;
            clock.at(this.world.nowMs + this.#delayMs(), () => resolve(api.response.decodeFrom(response, version)));
          };
          if (!this.#isLost(from, target)) this.#deliver(from, target, name, bytes, reply, reject);
        });
      },
    };
  }

  #deliver(
    from: number,
    to: BrokerId,
    name: RaftApiName,
    request: Buffer,
    reply: (response: Buffer) => void,
    reject: (error: Error) => void,
  ): void {
    const refuse = (): void => {
      this.world.runtimeFor(from).clock.at(this.world.nowMs + this.#delayMs(), () => {
        reject(new NetworkError('refused', `node ${to} is not running`));
      });
    };
    if (!this.members.has(to)) return refuse();
    const api = raftApis[name];
    const version = latestStableVersion(api as Api);
    const { clock } = this.world.runtimeFor(to);
    clock.at(this.world.nowMs + this.#delayMs(), () => {
      const member = this.members.get(to);
      if (member === undefined) return;
      if (name === 'apiVersions') {
        const supportedFeatures = [{ name: 'kraft.version', minVersion: 0, maxVersion: 1 }];
        return reply(raftApis.apiVersions.response.encodeToBuffer(version, { supportedFeatures }));
      }
      const handle = member.node.requests[name].bind(member.node.requests) as (request: unknown) => unknown;
      const response = handle(api.request.decodeFrom(request, version));
      const respond = (body: unknown): void => reply(api.response.encodeToBuffer(version, body as object));
      if (response instanceof Promise) void response.then(respond);
      else respond(response);
    });
  }
}

/** Encodes and decodes a request, which fills in the defaults of omitted fields. */
export function withRequestDefaults<Q, P>(api: Api<Q, P>, body: Encodable<Q>, version = api.versions.max): Q {
  return api.request.decodeFrom(api.request.encodeToBuffer(version, body), version);
}

/**
 * Makes a Raft node write a snapshot of the committed records that it has delivered so far. Does nothing while its
 * listener is still at offset 0.
 */
export function writeRaftNodeSnapshot({ node, listener }: RaftGroupMember): void {
  if (listener.nextOffset === 0) return;
  node.createSnapshot({ offset: listener.nextOffset, epoch: listener.lastEpoch }, 1, listener.snapshotRecords());
}
