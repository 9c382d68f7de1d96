// The active controller. It takes one request at a time: a pure decision turns it into records, which are appended,
// replayed on the controller's own image at once, and answered when they are committed. When it loses leadership, it
// drops the image with uncommitted records. Waiting requests are answered once the log shows their outcome.
//
// inactive → active when this node has become the raft leader and has replayed the log; active → inactive when it no
// longer leads.

import type { LeaderEpoch } from '../../core/ids.ts';
import { AssertionFailure, assert } from '../../core/assert.ts';
import type { Journal } from '../../core/journal.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { BrokerHeartbeatRequest, BrokerHeartbeatResponse } from '../../wire/protocol/messages/broker-heartbeat.ts';
import type {
  BrokerRegistrationRequest,
  BrokerRegistrationResponse,
} from '../../wire/protocol/messages/broker-registration.ts';
import { BatchTooLargeError, NotLeaderError, type LeaderAndEpoch } from '../raft/contract.ts';
import type { Clock, Random } from '../../runtime/runtime.ts';
import { metadataTransactionsLevel } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { QuotaClient } from '../metadata/client-quota-limits.ts';
import { elrFeature, metadataVersionFeature } from '../metadata/settings-image.ts';
import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { BrokerHeartbeats } from './broker-heartbeats.ts';
import { brokerHeartbeat, registerBroker, type BrokerState } from './cluster-control.ts';
import { elrSafetyRecords } from './configuration-control.ts';
import { journalChange, type CommittedChange } from './controller-journal.ts';
import { ApiError, notControllerError, recordsPerRunMax, type ControllerView, type Decision } from './decision.ts';
import { DepartingBrokers } from './departing-brokers.ts';
import { removeExpiredTokens } from './delegation-token-control.ts';
import { balanceLeaders, electUncleanLeaders } from './leadership-control.ts';
import { MutationQuotas } from './mutation-quotas.ts';
import { PendingAnswers } from './pending-answers.ts';
import { PeriodicTasks } from './periodic-tasks.ts';

/** Requests that wait for their records to be committed; one more is refused. */
const pendingRequestsMax = 10_000;

/** What the controller needs of raft; a RaftNode fits. */
export type ControllerRaft = {
  readonly logEndOffset: number;
  leaderAndEpoch(): LeaderAndEpoch;
  /** Writes all or nothing; returns the offset of the last record. */
  append(epoch: LeaderEpoch, records: readonly MetadataRecord[]): number;
  readonly kraftVersion: number;
  kraftUpgradeRefusal(epoch: LeaderEpoch, version: number): string | null;
  upgradeKraftVersion(epoch: LeaderEpoch, version: number): void;
};

export type QuorumControllerOptions = {
  readonly clock: Clock;
  readonly random: Random;
  readonly journal: Journal;
  readonly nodeId: number;
  readonly clusterId: string;
  readonly settings: BrokerSettings;
  /** What the log of a new cluster begins with. */
  readonly bootstrapRecords: () => readonly MetadataRecord[];
  readonly raft: ControllerRaft;
  /** Registered with raft before the controller, so that its image is complete when the controller becomes active. */
  readonly loader: MetadataLoader;
  /** How many replicas a broker has memory for. */
  readonly replicasMax: number;
  /** Ends the process: a decision broke an invariant. */
  readonly fatal: (error: unknown) => void;
};

type Active = {
  readonly epoch: LeaderEpoch;
  readonly heartbeats: BrokerHeartbeats;
  readonly tasks: PeriodicTasks;
  readonly departing: DepartingBrokers;
  /** With what is appended and not yet committed. */
  image: MetadataImage;
};

/** Offset and image right after the records were appended, before they are committed. */
type AfterAppend = (heartbeats: BrokerHeartbeats, lastOffset: number) => void;

export class QuorumController {
  readonly #options: QuorumControllerOptions;
  readonly #mutationQuotas: MutationQuotas;
  #active: Active | null = null;
  /** Also of epochs in which this node led before. */
  readonly #pending = new PendingAnswers();

  constructor(options: QuorumControllerOptions) {
    this.#options = options;
    this.#mutationQuotas = new MutationQuotas(options.clock, options.settings);
  }

  get isActive(): boolean {
    return this.#active !== null;
  }

  /** The newest metadata this node decides on; null while another node is the active controller. */
  get activeImage(): MetadataImage | null {
    return this.#active?.image ?? null;
  }

  // ── raft's listener ────────────────────────────────────────────────────────────────────────────────────────

  onCommit(batch: { readonly lastOffset: number; readonly epoch: LeaderEpoch }): void {
    const { journal } = this.#options;
    this.#pending.committed(
      batch,
      (change) => journalChange(journal, change),
      () => this.#notController(),
    );
  }

  /** The loader reads it. */
  onSnapshot(): void {
    assert(this.#active === null, 'an active controller was given a snapshot of another leader');
    this.#pending.abandon();
  }

  onLeaderChange(leader: LeaderAndEpoch): void {
    const leads = leader.leaderId === this.#options.nodeId;
    if (leads && this.#active?.epoch === leader.epoch) return;
    this.#deactivate();
    if (leads) this.#activate(leader.epoch);
  }

  onShutdown(): void {
    this.#deactivate();
    this.#pending.abandon();
  }

  // ── requests ───────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Decides at once, answers when all that the answer rests on is committed. Rejects with ApiError: a refusal of the
   * decision, or NOT_CONTROLLER. `cause` names the request in the journal.
   */
  perform<Response>(
    cause: string,
    decide: (view: ControllerView) => Decision<Response>,
    afterAppend?: AfterAppend,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const active = this.#active;
      if (active === null) throw this.#notController();
      if (this.#pending.count >= pendingRequestsMax) {
        throw new ApiError(ErrorCode.REQUEST_TIMED_OUT, 'The controller has too many requests waiting.');
      }
      const { records, response, kraftVersion = null } = this.#decide(active, decide);
      if (kraftVersion !== null) {
        this.#ofLeader(() => this.#options.raft.upgradeKraftVersion(active.epoch, kraftVersion));
      }
      const change = records.length === 0 ? null : this.#append(active, records, cause);
      const lastOffset = change?.after.provenance.lastContainedOffset ?? this.#pending.lastOffset;
      afterAppend?.(active.heartbeats, lastOffset);
      active.tasks.sessionDeadline(active.heartbeats.deadlineMs);
      // Nothing was written and nothing is on its way: what was read is committed.
      if (change === null && this.#pending.count === 0) resolve(response);
      else this.#pending.add({ lastOffset, epoch: active.epoch, change, resolve: () => resolve(response), reject });
    });
  }

  registerBroker(request: BrokerRegistrationRequest): Promise<BrokerRegistrationResponse> {
    const { brokerId, incarnationId } = request;
    let isNewIncarnation = false;
    const decide = (view: ControllerView): Decision<BrokerRegistrationResponse> => {
      isNewIncarnation = view.image.cluster.brokers.get(brokerId)?.incarnationId !== incarnationId;
      return registerBroker(view, request);
    };
    return this.perform(`BrokerRegistration of broker ${brokerId}`, decide, (heartbeats) => {
      // The session of an earlier incarnation is not this one's.
      if (isNewIncarnation) heartbeats.remove(brokerId);
      const isFenced = this.#active?.image.cluster.brokers.get(brokerId)?.isFenced ?? true;
      heartbeats.register(brokerId, isFenced, this.#options.clock.monotonicMs());
    });
  }

  /** A decision whose partitions count against the client's quota; the response tells how long it has to wait. */
  async performWithinQuota<Response extends { readonly throttleTimeMs: number }>(
    cause: string,
    client: { readonly quota: QuotaClient; readonly isStrict: boolean },
    decide: (view: ControllerView) => Decision<Response>,
  ): Promise<Response> {
    let throttleMs = (): number => 0;
    const response = await this.perform(cause, (view) => {
      const use = this.#mutationQuotas.begin(view.image.clientQuotas, client.quota, client.isStrict);
      throttleMs = () => use.throttleMs();
      return decide({ ...view, useMutations: (count) => use.use(count) });
    });
    return { ...response, throttleTimeMs: throttleMs() };
  }

  brokerHeartbeat(request: BrokerHeartbeatRequest): Promise<BrokerHeartbeatResponse> {
    const { brokerId, currentMetadataOffset } = request;
    let next: BrokerState = 'fenced';
    let isStopping = false;
    const decide = (view: ControllerView): Decision<BrokerHeartbeatResponse> => {
      const decision = brokerHeartbeat(view, request);
      next = decision.next;
      isStopping = view.heartbeats.contact(brokerId)?.controlledShutdownOffset !== null;
      return decision;
    };
    return this.perform(heartbeatCause(request), decide, (heartbeats, lastOffset) => {
      const isFenced = next === 'fenced' || next === 'shutdownNow';
      heartbeats.touch(brokerId, isFenced, currentMetadataOffset, this.#options.clock.monotonicMs());
      if (next === 'controlledShutdown' && !isStopping) heartbeats.beginControlledShutdown(brokerId, lastOffset);
      // It was told to go: its next start need not wait for a session to end.
      if (next === 'shutdownNow') heartbeats.remove(brokerId);
    });
  }

  #view(active: Active): ControllerView {
    const { clock, random, clusterId, settings, raft, replicasMax } = this.#options;
    return {
      replicasMax,
      image: active.image,
      settings,
      clusterId,
      random,
      heartbeats: active.heartbeats,
      nowMs: clock.monotonicMs(),
      wallMs: clock.wallMs(),
      nextOffset: raft.logEndOffset,
      kraftVersion: raft.kraftVersion,
      kraftUpgradeRefusal: (version) => this.#ofLeader(() => raft.kraftUpgradeRefusal(active.epoch, version)),
    };
  }

  #decide<Response>(active: Active, decide: (view: ControllerView) => Decision<Response>): Decision<Response> {
    try {
      return decide(this.#view(active));
    } catch (error) {
      if (error instanceof AssertionFailure) this.#options.fatal(error);
      throw error;
    }
  }

  #append(active: Active, records: readonly MetadataRecord[], cause: string): CommittedChange {
    const { raft, clock } = this.#options;
    const delta = new MetadataDelta(active.image).replayAll(records);
    const lastOffset = this.#write(active, records);
    const after = delta.apply({
      lastContainedOffset: lastOffset,
      lastContainedEpoch: active.epoch,
      lastContainedLogTimeMs: clock.wallMs(),
    });
    assert(raft.logEndOffset === lastOffset + 1, 'somebody else writes to the metadata log');
    active.image = after;
    return { delta, after, cause };
  }

  #write(active: Active, records: readonly MetadataRecord[]): number {
    try {
      return this.#ofLeader(() => this.#options.raft.append(active.epoch, records));
    } catch (error) {
      if (error instanceof BatchTooLargeError) {
        throw new ApiError(ErrorCode.POLICY_VIOLATION, 'Unable to perform excessively large batch operation.');
      }
      throw error;
    }
  }

  /** What raft does only for the leader: who no longer leads is no controller either. */
  #ofLeader<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      if (error instanceof NotLeaderError) throw notControllerError(error.leader.leaderId);
      throw error;
    }
  }

  // ── leadership ─────────────────────────────────────────────────────────────────────────────────────────────

  #activate(epoch: LeaderEpoch): void {
    const { loader, settings, clock, journal } = this.#options;
    this.#pending.replaced(this.#notController());
    const heartbeats = new BrokerHeartbeats(settings.number('broker.session.timeout.ms'));
    const nowMs = clock.monotonicMs();
    for (const broker of loader.image.cluster.brokers.values()) heartbeats.register(broker.id, broker.isFenced, nowMs);
    const tasks = new PeriodicTasks(clock, settings, {
      checkSessions: (lateMs) => this.#checkSessions(lateMs),
      writeNoOp: () => void this.#inBackground('idle', () => [{ name: 'NoOpRecord', version: 0, value: {} }]),
      balanceLeaders: () => this.#inRuns('leader rebalance', balanceLeaders),
      electUncleanLeaders: () => this.#inRuns('unclean leader election check', electUncleanLeaders),
      removeExpiredTokens: () => this.#inRuns('token expiry', removeExpiredTokens),
    });
    const departing = new DepartingBrokers({
      clock,
      image: () => (this.#active?.epoch === epoch ? this.#active.image : null),
      hasSession: (brokerId) => heartbeats.hasSession(brokerId, clock.monotonicMs()),
      decide: (decision, onWritten) => this.#inBackground('session timeout', decision, onWritten),
      onFenced: (brokerId) => heartbeats.fence(brokerId),
      onOver: (brokerId) => heartbeats.renewUnlessFenced(brokerId, clock.monotonicMs()),
    });
    this.#active = { epoch, heartbeats, tasks, departing, image: loader.image };
    journal.record({ kind: 'controller.active', epoch });
    void this.#inBackground('activation', (view) =>
      activationRecords(view, loader.isInTransaction, this.#options.bootstrapRecords),
    );
    tasks.start(heartbeats.deadlineMs);
  }

  #deactivate(): void {
    const active = this.#active;
    if (active === null) return;
    this.#active = null;
    active.tasks.stop();
    this.#options.journal.record({ kind: 'controller.inactive', epoch: active.epoch });
  }

  #notController(): ApiError {
    return notControllerError(this.#options.raft.leaderAndEpoch().leaderId);
  }

  /** Records that nobody asked for. Losing the leadership meanwhile is no failure. */
  #inBackground(
    cause: string,
    decide: (view: ControllerView) => readonly MetadataRecord[],
    afterAppend?: AfterAppend,
  ): Promise<void> {
    const done = this.perform(cause, (view) => ({ records: decide(view), response: undefined }), afterAppend);
    return done.catch((error: unknown) => {
      if (!(error instanceof ApiError)) this.#options.fatal(error);
    });
  }

  /** One run of work that may be too much for one. True: it wrote as much as a run may, so there may be more. */
  #inRuns(cause: string, decide: (view: ControllerView) => readonly MetadataRecord[]): boolean {
    let count = 0;
    let isWritten = false;
    const decideAndCount = (view: ControllerView): readonly MetadataRecord[] => {
      const records = decide(view);
      count = records.length;
      return records;
    };
    void this.#inBackground(cause, decideAndCount, () => {
      isWritten = true;
    });
    return isWritten && count >= recordsPerRunMax;
  }

  /** Fences every broker whose session is over. */
  #checkSessions(lateMs: number): void {
    const active = this.#active;
    if (active === null) return;
    const { heartbeats, departing } = active;
    const nowMs = this.#options.clock.monotonicMs();
    // This process stood still itself (a laptop that slept, SIGSTOP): heartbeats wait in its sockets unread.
    if (lateMs > heartbeats.sessionTimeoutMs / 2) heartbeats.renewAll(nowMs);
    for (const brokerId of heartbeats.stale(nowMs)) {
      heartbeats.endSession(brokerId);
      departing.add(brokerId);
    }
    active.tasks.sessionDeadline(heartbeats.deadlineMs);
  }
}

function heartbeatCause(request: BrokerHeartbeatRequest): string {
  const wish = request.wantShutDown ? ' that wants to shut down' : request.wantFence ? ' that wants to be fenced' : '';
  return `BrokerHeartbeat of broker ${request.brokerId}${wish}`;
}

/** What a new leader writes first: a new cluster's first records, or the end of a transaction that its predecessor began. */
function activationRecords(
  view: ControllerView,
  isInTransaction: boolean,
  bootstrapRecords: () => readonly MetadataRecord[],
): readonly MetadataRecord[] {
  if (view.image.features.metadataVersion === null) {
    const first = bootstrapRecords();
    const levelOf = (feature: string): number =>
      first.reduce(
        (level, each) =>
          each.name === 'FeatureLevelRecord' && each.value.name === feature ? each.value.featureLevel : level,
        0,
      );
    const all = [...first, ...(levelOf(elrFeature) > 0 ? elrSafetyRecords(view) : [])];
    if (levelOf(metadataVersionFeature) < metadataTransactionsLevel) return all;
    return [
      { name: 'BeginTransactionRecord', version: 0, value: { name: 'Bootstrap records' } },
      ...all,
      { name: 'EndTransactionRecord', version: 0, value: {} },
    ];
  }
  if (!isInTransaction) return [];
  return [{ name: 'AbortTransactionRecord', version: 0, value: { reason: 'there was a leader change' } }];
}
