// The KRaft controller. It handles one request at a time: a pure decision function turns the request into records,
// which are appended to the metadata log and immediately replayed on the controller's own image. The response is sent
// once the records are committed.
//
// The controller becomes active when this node is the Raft leader and has replayed the log. When the node loses
// leadership, the controller becomes inactive and discards its image, which may contain uncommitted records. Pending
// requests get their response once the log shows whether their records were committed.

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
import { firstMetadataVersionWithTransactions } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { QuotaClientIdentity } from '../metadata/client-quota-limits.ts';
import { elrFeature, metadataVersionFeature } from '../metadata/settings-image.ts';
import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { BrokerHeartbeats } from './broker-heartbeats.ts';
import { processBrokerHeartbeat, registerBroker, type BrokerState } from './cluster-control.ts';
import { generateClusterMinIsrRecords } from './configuration-control.ts';
import { addMetadataChangeToJournal, sessionTimeoutCause, type CommittedMetadataChange } from './controller-journal.ts';
import {
  ApiError,
  notControllerError,
  recordsPerPeriodicTaskMax,
  type ControllerDecisionContext,
  type ControllerResult,
} from './decision.ts';
import { BrokerFencingQueue } from './broker-fencing-queue.ts';
import { removeExpiredTokens } from './delegation-token-control.ts';
import { balanceLeaders, electUncleanLeaders } from './leadership-control.ts';
import { MutationQuotas } from './mutation-quotas.ts';
import { PendingResponses } from './pending-responses.ts';
import { PeriodicTasks } from './periodic-tasks.ts';
import { StarvationWatch, type StarvationPolicy } from './starvation-watch.ts';

/** The maximum number of requests that may wait for a commit. Further requests are rejected. */
const pendingRequestsMax = 10_000;

/** The part of RaftNode that the controller uses. */
export type ControllerRaftClient = {
  readonly logEndOffset: number;
  leaderAndEpoch(): LeaderAndEpoch;
  /** Appends the records atomically and returns the offset of the last one. */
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
  /** Returns the first records of a new cluster's metadata log. */
  readonly bootstrapRecords: () => readonly MetadataRecord[];
  readonly raft: ControllerRaftClient;
  /**
   * The metadata loader. Register the loader as a Raft listener before the controller, so that the loader's image is up
   * to date when the controller becomes active.
   */
  readonly loader: MetadataLoader;
  /** The maximum number of replicas that one broker has memory for. */
  readonly replicasMax: number;
  readonly firstLeaderEpochOf?: ((topic: string) => number) | undefined;
  /** Absent in a simulation, whose nodes never wait for a core. */
  readonly starvation?: StarvationPolicy | undefined;
  /**
   * Terminates the process after an unrecoverable error, such as a failed assertion while the controller handles a
   * request.
   */
  readonly fatal: (error: unknown) => void;
};

type ActiveState = {
  readonly epoch: LeaderEpoch;
  readonly heartbeats: BrokerHeartbeats;
  readonly tasks: PeriodicTasks;
  readonly starvation: StarvationWatch | null;
  readonly departing: BrokerFencingQueue;
  /** The controller's metadata image, including records that are appended but not yet committed. */
  image: MetadataImage;
};

/**
 * Callback that runs right after an operation's metadata records, if any, are appended, and before they are committed.
 * It may update the heartbeat state.
 */
type AfterAppend = (heartbeats: BrokerHeartbeats, lastOffset: number) => void;

export class QuorumController {
  readonly #options: QuorumControllerOptions;
  readonly #mutationQuotas: MutationQuotas;
  #active: ActiveState | null = null;
  /** The responses that are waiting for a commit. They keep waiting after this node loses leadership. */
  readonly #pending = new PendingResponses();

  constructor(options: QuorumControllerOptions) {
    this.#options = options;
    this.#mutationQuotas = new MutationQuotas(options.clock, options.settings);
  }

  get isActive(): boolean {
    return this.#active !== null;
  }

  /** The latest metadata, including uncommitted changes, or null if this node is not the active controller. */
  get activeImage(): MetadataImage | null {
    return this.#active?.image ?? null;
  }

  // ── Raft listener ──────────────────────────────────────────────────────────────────────────────────────────

  onCommit(batch: { readonly lastOffset: number; readonly epoch: LeaderEpoch }): void {
    const { journal } = this.#options;
    this.#pending.onCommit(
      batch,
      (change) => addMetadataChangeToJournal(journal, change),
      () => this.#notControllerError(),
    );
  }

  /**
   * Called when Raft loads a snapshot. A snapshot does not show whether the records of pending requests were committed,
   * so those requests fail with REQUEST_TIMED_OUT.
   */
  onSnapshot(): void {
    assert(this.#active === null, 'an active controller must not load a snapshot from another leader');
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
   * Runs `decide` synchronously and appends its records. Resolves once all records that the response depends on are
   * committed. Rejects with an ApiError, such as NOT_CONTROLLER, if the request fails as a whole. `cause` names the
   * request in the journal.
   */
  perform<Response>(
    cause: string,
    decide: (view: ControllerDecisionContext) => ControllerResult<Response>,
    afterAppend?: AfterAppend,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const active = this.#active;
      if (active === null) throw this.#notControllerError();
      if (this.#pending.count >= pendingRequestsMax) {
        throw new ApiError(ErrorCode.REQUEST_TIMED_OUT, 'The controller has too many requests waiting.');
      }
      const { records, response, kraftVersion = null } = this.#decide(active, decide);
      if (kraftVersion !== null) {
        this.#asLeader(() => this.#options.raft.upgradeKraftVersion(active.epoch, kraftVersion));
      }
      const change = records.length === 0 ? null : this.#append(active, records, cause);
      const lastOffset = change?.after.provenance.lastContainedOffset ?? this.#pending.lastOffset;
      afterAppend?.(active.heartbeats, lastOffset);
      active.tasks.scheduleSessionCheck(active.heartbeats.deadlineMs);
      // Respond immediately if the request wrote no records and no earlier write is pending. In that case the response
      // is based only on committed metadata.
      if (change === null && this.#pending.count === 0) resolve(response);
      else this.#pending.add({ lastOffset, epoch: active.epoch, change, resolve: () => resolve(response), reject });
    });
  }

  registerBroker(request: BrokerRegistrationRequest): Promise<BrokerRegistrationResponse> {
    const { brokerId, incarnationId } = request;
    let isNewIncarnation = false;
    const decide = (view: ControllerDecisionContext): ControllerResult<BrokerRegistrationResponse> => {
      isNewIncarnation = view.image.cluster.brokers.get(brokerId)?.incarnationId !== incarnationId;
      return registerBroker(view, request);
    };
    return this.perform(`BrokerRegistration of broker ${brokerId}`, decide, (heartbeats) => {
      // A restarted broker (a new incarnation) must not inherit the heartbeat session of its previous process.
      if (isNewIncarnation) heartbeats.remove(brokerId);
      const isFenced = this.#active?.image.cluster.brokers.get(brokerId)?.isFenced ?? true;
      heartbeats.register(brokerId, isFenced, this.#options.clock.monotonicMs());
    });
  }

  /**
   * Like `perform`, but charges partition mutations to the client's quota and sets the throttle time in the response.
   */
  async performWithinQuota<Response extends { readonly throttleTimeMs: number }>(
    cause: string,
    client: { readonly quota: QuotaClientIdentity; readonly isStrict: boolean },
    decide: (view: ControllerDecisionContext) => ControllerResult<Response>,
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
    const decide = (view: ControllerDecisionContext): ControllerResult<BrokerHeartbeatResponse> => {
      const decision = processBrokerHeartbeat(view, request);
      next = decision.next;
      isStopping = view.heartbeats.stateOf(brokerId)?.controlledShutdownOffset !== null;
      return decision;
    };
    return this.perform(heartbeatCause(request), decide, (heartbeats, lastOffset) => {
      const isFenced = next === 'fenced' || next === 'shutdownNow';
      if (!isFenced && heartbeats.stateOf(brokerId)?.isFenced !== false) this.#active?.starvation?.identify(brokerId);
      heartbeats.touch(brokerId, isFenced, currentMetadataOffset, this.#options.clock.monotonicMs());
      if (next === 'controlledShutdown' && !isStopping) heartbeats.beginControlledShutdown(brokerId, lastOffset);
      // The broker is shutting down. Drop its session, so that it can register again without waiting for the session to
      // expire.
      if (next === 'shutdownNow') heartbeats.remove(brokerId);
    });
  }

  #decisionContext(active: ActiveState): ControllerDecisionContext {
    const { clock, random, clusterId, settings, raft, replicasMax, firstLeaderEpochOf } = this.#options;
    return {
      replicasMax,
      firstLeaderEpochOf,
      image: active.image,
      settings,
      clusterId,
      random,
      heartbeats: active.heartbeats,
      nowMs: clock.monotonicMs(),
      wallMs: clock.wallMs(),
      nextOffset: raft.logEndOffset,
      kraftVersion: raft.kraftVersion,
      kraftUpgradeRefusal: (version) => this.#asLeader(() => raft.kraftUpgradeRefusal(active.epoch, version)),
    };
  }

  #decide<Response>(
    active: ActiveState,
    decide: (view: ControllerDecisionContext) => ControllerResult<Response>,
  ): ControllerResult<Response> {
    try {
      return decide(this.#decisionContext(active));
    } catch (error) {
      if (error instanceof AssertionFailure) this.#options.fatal(error);
      throw error;
    }
  }

  #append(active: ActiveState, records: readonly MetadataRecord[], cause: string): CommittedMetadataChange {
    const { raft, clock } = this.#options;
    const delta = new MetadataDelta(active.image).replayAll(records);
    const lastOffset = this.#write(active, records);
    const after = delta.apply({
      lastContainedOffset: lastOffset,
      lastContainedEpoch: active.epoch,
      lastContainedLogTimeMs: clock.wallMs(),
    });
    assert(raft.logEndOffset === lastOffset + 1, 'another writer appended to the metadata log');
    active.image = after;
    return { delta, after, cause, starvationOf: (brokerId) => active.starvation?.starvationOf(brokerId) ?? null };
  }

  #write(active: ActiveState, records: readonly MetadataRecord[]): number {
    try {
      return this.#asLeader(() => this.#options.raft.append(active.epoch, records));
    } catch (error) {
      if (error instanceof BatchTooLargeError) {
        throw new ApiError(ErrorCode.POLICY_VIOLATION, 'Unable to perform excessively large batch operation.');
      }
      throw error;
    }
  }

  /** Runs a leader-only Raft operation and translates NotLeaderError to NOT_CONTROLLER. */
  #asLeader<T>(action: () => T): T {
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
    this.#pending.rejectAll(this.#notControllerError());
    const heartbeats = new BrokerHeartbeats(settings.number('broker.session.timeout.ms'));
    const nowMs = clock.monotonicMs();
    for (const broker of loader.image.cluster.brokers.values()) heartbeats.register(broker.id, broker.isFenced, nowMs);
    const tasks = new PeriodicTasks(clock, settings, {
      checkSessions: (lateMs) => this.#checkSessions(lateMs),
      writeNoOp: () => void this.#runInBackground('idle', () => [{ name: 'NoOpRecord', version: 0, value: {} }]),
      balanceLeaders: () => this.#runBatchedTask('leader rebalance', balanceLeaders),
      electUncleanLeaders: () => this.#runBatchedTask('unclean leader election check', electUncleanLeaders),
      removeExpiredTokens: () => this.#runBatchedTask('token expiry', removeExpiredTokens),
    });
    const departing = new BrokerFencingQueue({
      clock,
      image: () => (this.#active?.epoch === epoch ? this.#active.image : null),
      hasSession: (brokerId) => heartbeats.hasSession(brokerId, clock.monotonicMs()),
      decide: (decision, onWritten) => this.#runInBackground(sessionTimeoutCause, decision, onWritten),
      onFenced: (brokerId) => heartbeats.fence(brokerId),
      onFinished: (brokerId) => heartbeats.renewUnlessFenced(brokerId, clock.monotonicMs()),
    });
    const { starvation: policy, nodeId } = this.#options;
    const heartbeatIntervalMs = settings.number('broker.heartbeat.interval.ms');
    const starvation =
      policy === undefined ? null : new StarvationWatch({ policy, clock, nodeId, heartbeats, heartbeatIntervalMs });
    this.#active = { epoch, heartbeats, tasks, starvation, departing, image: loader.image };
    journal.record({ kind: 'controller.active', epoch });
    void this.#runInBackground('activation', (view) =>
      activationRecords(view, loader.isInTransaction, this.#options.bootstrapRecords),
    );
    tasks.start(heartbeats.deadlineMs);
  }

  #deactivate(): void {
    const active = this.#active;
    if (active === null) return;
    this.#active = null;
    active.tasks.stop();
    active.starvation?.stop();
    this.#options.journal.record({ kind: 'controller.inactive', epoch: active.epoch });
  }

  #notControllerError(): ApiError {
    return notControllerError(this.#options.raft.leaderAndEpoch().leaderId);
  }

  /**
   * Runs a write operation that the controller initiates itself. ApiErrors, such as lost leadership, are ignored; any
   * other error is fatal.
   */
  #runInBackground(
    cause: string,
    decide: (view: ControllerDecisionContext) => readonly MetadataRecord[],
    afterAppend?: AfterAppend,
  ): Promise<void> {
    const done = this.perform(cause, (view) => ({ records: decide(view), response: undefined }), afterAppend);
    return done.catch((error: unknown) => {
      if (!(error instanceof ApiError)) this.#options.fatal(error);
    });
  }

  /**
   * Performs one run of a batched background task. Returns true if the run reached `recordsPerPeriodicTaskMax`, so more
   * work may remain.
   */
  #runBatchedTask(cause: string, decide: (view: ControllerDecisionContext) => readonly MetadataRecord[]): boolean {
    let count = 0;
    let isWritten = false;
    const decideAndCount = (view: ControllerDecisionContext): readonly MetadataRecord[] => {
      const records = decide(view);
      count = records.length;
      return records;
    };
    void this.#runInBackground(cause, decideAndCount, () => {
      isWritten = true;
    });
    return isWritten && count >= recordsPerPeriodicTaskMax;
  }

  /** Starts fencing every broker whose session has expired. */
  #checkSessions(lateMs: number): void {
    const active = this.#active;
    if (active === null) return;
    const { heartbeats, departing } = active;
    const nowMs = this.#options.clock.monotonicMs();
    // A very late timer means that this process was stalled (laptop sleep, SIGSTOP). The missing heartbeats are then
    // not the brokers' fault, so restart their sessions.
    if (lateMs > heartbeats.sessionTimeoutMs / 2) heartbeats.renewAll(nowMs);
    for (const brokerId of heartbeats.expiredBrokerIds(nowMs)) {
      const extendedMs = active.starvation?.extendedDeadlineMs(brokerId, nowMs) ?? null;
      if (extendedMs !== null) {
        heartbeats.extendSession(brokerId, extendedMs);
        continue;
      }
      heartbeats.endSession(brokerId);
      departing.add(brokerId);
    }
    active.tasks.scheduleSessionCheck(heartbeats.deadlineMs);
  }
}

function heartbeatCause(request: BrokerHeartbeatRequest): string {
  const suffix = request.wantShutDown
    ? ' that wants to shut down'
    : request.wantFence
      ? ' that wants to be fenced'
      : '';
  return `BrokerHeartbeat of broker ${request.brokerId}${suffix}`;
}

/**
 * Returns the records, if any, that a newly active controller writes first. In a new cluster, these are the bootstrap
 * records. If the previous controller left a metadata transaction open, a single record aborts it.
 */
function activationRecords(
  view: ControllerDecisionContext,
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
    const all = [...first, ...(levelOf(elrFeature) > 0 ? generateClusterMinIsrRecords(view) : [])];
    if (levelOf(metadataVersionFeature) < firstMetadataVersionWithTransactions) return all;
    return [
      { name: 'BeginTransactionRecord', version: 0, value: { name: 'Bootstrap records' } },
      ...all,
      { name: 'EndTransactionRecord', version: 0, value: {} },
    ];
  }
  if (!isInTransaction) return [];
  return [{ name: 'AbortTransactionRecord', version: 0, value: { reason: 'there was a leader change' } }];
}
