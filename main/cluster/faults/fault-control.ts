// The part of the supervisor that injects and clears faults on running brokers. Each update sends a broker its complete
// set of faults rather than a delta, so a lost or late update cannot leave it with a partial set.

import type { DecodedProtocolMessage } from '../../contract/request-views.ts';
import type { BrokerCommand } from '../../broker/contract.ts';
import { ClusterError } from '../cluster-error.ts';
import type { ActiveFault, Fault, HeldMessage, MessageHold } from '../../core/faults/faults.ts';
import type { EventId, JournalEntry } from '../../core/journal.ts';
import { isNetworkFault } from '../../core/faults/link-conditions.ts';
import type { BrokerFaults } from '../../runtime/faulty/broker-faults.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { ActiveFaults } from './active-faults.ts';
import { decodeHeldMessage, formatHeldMessageResources, type HeldMessageReport } from './held-message.ts';

export type FaultControlOptions = {
  readonly clock: Clock;
  readonly brokerIds: () => readonly number[];
  /**
   * Sends a command to a broker process. Returns false if no confirmation can be expected, for example because the
   * process is stopped.
   */
  readonly send: (brokerId: number, command: BrokerCommand) => boolean;
  readonly record: (entry: JournalEntry, cause: EventId | string | null) => EventId;
  readonly onChange: (active: readonly ActiveFault[]) => void;
  /** Maps topic ids to names. */
  readonly topicNames: () => ReadonlyMap<string, string>;
};

/**
 * How long to wait for a broker to confirm a fault update. A timeout is not an error, because a busy broker still
 * applies the update later.
 */
const confirmTimeoutMs = 2000;
/**
 * A `hold` fault pauses one request or response. If no matching message arrives within this time, the fault is cleared,
 * because the page or command that added the fault may have exited.
 */
const waitForMessageMs = 120_000;
const usedUpFaultsMax = 1000;
const unmatchedFaultsMax = 1000;
/** The kinds of fault whose first match the brokers report. */
const reportingKinds: readonly Fault['kind'][] = ['hold', 'error', 'disk-error'];

/** A hold that aims the kill of a service is no failure of a broker, so it stays out of the view and the journal. */
const isOfCluster = (fault: Fault): boolean => fault.kind !== 'hold' || fault.sockets === undefined;

type PendingConfirmation = { readonly brokerId: number; readonly number: number; readonly done: () => void };

export class FaultControl {
  readonly #options: FaultControlOptions;
  readonly #active: ActiveFaults;
  readonly #pendingConfirmations = new Set<PendingConfirmation>();
  /** Expiry timers of `hold` faults, by fault id. */
  readonly #expiryTimers = new Map<string, Timer>();
  readonly #messages = new Map<string, HeldMessageReport>();
  /**
   * The ids of recent `error` faults that were removed automatically because they reached their `count` of failed
   * requests.
   */
  #exhaustedFaultIds: readonly string[] = [];
  /** An id stays here after its fault has been cleared, because the report of a match can arrive later than that. */
  readonly #unmatchedFaultIds = new Set<string>();
  #sequenceNumber = 0;

  constructor(options: FaultControlOptions) {
    this.#options = options;
    this.#active = new ActiveFaults(options.clock, options.brokerIds);
  }

  get all(): readonly ActiveFault[] {
    return this.#active.all;
  }

  /** Whether a fault is known to have matched no request or file so far. False if that is unknown. */
  isUnmatched(faultId: string): boolean {
    return this.#unmatchedFaultIds.has(faultId);
  }

  /** Returns the faults that a starting broker must apply. */
  faultsFor(brokerId: number): BrokerFaults {
    return this.#active.faultsFor(brokerId);
  }

  async add(fault: Fault): Promise<ActiveFault> {
    const active = this.#activate(fault, 'fault.add');
    await this.#apply([fault]);
    return active;
  }

  /**
   * Resends the faults after a broker was added or removed, because a network fault between one broker and all the
   * others now covers a different set of links.
   */
  async onBrokersChanged(): Promise<void> {
    await this.#apply(this.#active.all.map(({ fault }) => fault));
  }

  async setAmbient(faults: readonly Fault[]): Promise<void> {
    const before = this.#active.ambient;
    this.#active.ambient = faults;
    await this.#apply([...before, ...faults]);
  }

  async clear(faultId: string): Promise<void> {
    // An `error` fault removes itself after `count` failed requests, which can happen at any moment. Clearing it
    // afterwards is therefore not an error.
    if (this.#exhaustedFaultIds.includes(faultId)) return;
    await this.#apply([this.#deactivate(faultId, 'fault.clear').fault]);
  }

  async clearAll(): Promise<number> {
    const removed = this.#active.all.map(({ id }) => this.#deactivate(id, 'fault.clear'));
    await this.#apply(removed.map((each) => each.fault));
    return removed.length;
  }

  /** Clears some faults and adds others in one step, so that no broker sees an intermediate state. */
  async replace(faultIds: readonly string[], faults: readonly Fault[]): Promise<void> {
    // Ignore faults that have already been cleared.
    const known = this.#active.all.filter(({ id }) => faultIds.includes(id));
    this.#active.check(faults, known.length);
    const removed = known.map(({ id }) => this.#deactivate(id, 'fault.replace'));
    for (const fault of faults) this.#activate(fault, 'fault.replace');
    await this.#apply([...removed.map(({ fault }) => fault), ...faults]);
  }

  /**
   * Drops the message that a `hold` fault has paused, breaks that message's connection, and clears the fault. Throws
   * ClusterError if the fault holds no message.
   */
  async dropHeldMessage(faultId: string): Promise<void> {
    const active = this.#active.find(faultId);
    if (active?.held === undefined) throw noHeldMessageError(faultId);
    const { fault } = active;
    this.#options.send(fault.brokerId, { type: 'drop-message', faultId });
    this.#deactivate(faultId, 'fault.drop', 'message.dropped');
    await this.#apply([fault]);
  }

  /**
   * Decodes the message that a `hold` fault has paused. Returns null if the message may contain secrets. Throws
   * ClusterError if the fault holds no message.
   */
  decodeHeldMessage(faultId: string): DecodedProtocolMessage | null {
    const fault = this.#active.find(faultId)?.fault;
    const report = this.#messages.get(faultId);
    if (fault?.kind !== 'hold' || report === undefined) throw noHeldMessageError(faultId);
    return decodeHeldMessage(fault, report, this.#options.topicNames());
  }

  /** Handles a broker's report that a `hold` fault has paused a message. */
  onMessageHeld(report: HeldMessageReport): void {
    const { faultId, from, clientId, apiVersion, bytes } = report;
    this.#unmatchedFaultIds.delete(faultId);
    const fault = this.#active.find(faultId)?.fault;
    // Ignore the report if the `hold` fault has since been cleared. The broker releases the paused request or response
    // when it learns that the fault was cleared.
    if (fault?.kind !== 'hold') return;
    const { clock, topicNames } = this.#options;
    const subject = formatHeldMessageResources(decodeHeldMessage(fault, report, topicNames()));
    const since = { sinceWallMs: clock.wallMs(), sinceMonotonicMs: clock.monotonicMs() };
    const heldMessage: HeldMessage = { ...since, from, clientId, apiVersion, bytes, subject, givenUpAfterMs: null };
    this.#messages.set(faultId, report);
    this.#scheduleExpiry(faultId, fault.forMs);
    this.#setHeldMessage(faultId, heldMessage);
    this.#recordMessageEvent('message.held', faultId, fault, heldMessage, faultId);
  }

  /** Records that the connection was closed while a `hold` fault was pausing a request or response on it. */
  onSenderDisconnected(faultId: string): void {
    const heldMessage = this.#active.find(faultId)?.held;
    if (heldMessage === undefined) return;
    this.#setHeldMessage(faultId, {
      ...heldMessage,
      givenUpAfterMs: this.#options.clock.monotonicMs() - heldMessage.sinceMonotonicMs,
    });
  }

  /**
   * Records how many requests an `error` fault has failed so far, and removes the fault once that number reaches the
   * fault's `count`.
   */
  onRequestsFailed(faultId: string, failedRequests: number): void {
    this.#unmatchedFaultIds.delete(faultId);
    const fault = this.#active.find(faultId)?.fault;
    if (fault?.kind !== 'error') return;
    this.#active.setFailedRequestCount(faultId, failedRequests);
    if (failedRequests < (fault.count ?? Infinity)) return this.#publish();
    this.#exhaustedFaultIds = [...this.#exhaustedFaultIds, faultId].slice(-usedUpFaultsMax);
    void this.#apply([this.#deactivate(faultId, faultId).fault]);
  }

  onDiskErrorMatched(faultId: string): void {
    this.#unmatchedFaultIds.delete(faultId);
  }

  /** Handles a broker's confirmation that it has applied all fault updates up to sequence number `number`. */
  onBrokerConfirmed(brokerId: number, number: number): void {
    for (const each of this.#pendingConfirmations) if (each.brokerId === brokerId && each.number <= number) each.done();
  }

  /** Handles the exit of a broker process, and stops waiting for that broker to confirm fault updates. */
  onBrokerExit(brokerId: number): void {
    this.onBrokerConfirmed(brokerId, Infinity);
    // End any `hold` fault that was pausing a message on this broker, because the message was lost with the process.
    for (const { id, fault, held } of this.#active.all) {
      // A disk error can end the process before its report has been sent.
      if (fault.kind === 'disk-error' && fault.brokerId === brokerId) this.#unmatchedFaultIds.delete(id);
      if (held !== undefined && fault.brokerId === brokerId) this.#deactivate(id, 'process.exited', 'message.dropped');
    }
  }

  /** Clears all `hold` faults before the cluster shuts down, because a held message could block the shutdown. */
  async releaseMessages(): Promise<void> {
    await this.#apply([...this.#expiryTimers.keys()].map((id) => this.#deactivate(id, 'cluster.stop').fault));
  }

  /** Clears the network faults and the slow disks before the cluster shuts down, so that the followers can catch up. */
  async healReplication(): Promise<void> {
    const active = this.#active.all.filter(({ fault }) => isNetworkFault(fault) || fault.kind === 'slow-disk');
    await this.#apply(active.map(({ id }) => this.#deactivate(id, 'cluster.stop').fault));
  }

  #activate(fault: Fault, cause: string): ActiveFault {
    const active = this.#active.add(fault);
    if (reportingKinds.includes(fault.kind)) this.#unmatchedFaultIds.add(active.id);
    const [oldestId = ''] = this.#unmatchedFaultIds;
    if (this.#unmatchedFaultIds.size > unmatchedFaultsMax) this.#unmatchedFaultIds.delete(oldestId);
    this.#recordFaultEvent('fault.added', active, cause);
    if (fault.kind === 'hold') this.#scheduleExpiry(active.id, waitForMessageMs);
    return active;
  }

  /**
   * Removes an active fault and records a `fault.cleared` event. The caller must send the change to the brokers. Throws
   * ClusterError if no active fault has this id.
   */
  #deactivate(
    faultId: string,
    cause: string,
    eventKind: 'message.released' | 'message.dropped' = 'message.released',
  ): ActiveFault {
    const removed = this.#active.remove(faultId);
    const { fault, held } = removed;
    this.#expiryTimers.get(faultId)?.cancel();
    this.#expiryTimers.delete(faultId);
    this.#messages.delete(faultId);
    if (fault.kind === 'hold' && held !== undefined) this.#recordMessageEvent(eventKind, faultId, fault, held, cause);
    this.#recordFaultEvent('fault.cleared', removed, cause);
    return removed;
  }

  #scheduleExpiry(faultId: string, forMs: number): void {
    const { clock } = this.#options;
    this.#expiryTimers.get(faultId)?.cancel();
    const end = (): void => void this.#apply([this.#deactivate(faultId, 'time').fault]);
    this.#expiryTimers.set(faultId, clock.at(clock.monotonicMs() + forMs, end));
  }

  #recordFaultEvent(kind: 'fault.added' | 'fault.cleared', { id, fault }: ActiveFault, cause: string): void {
    if (isOfCluster(fault)) this.#options.record({ kind, faultId: id, fault }, cause);
    this.#publish();
  }

  #publish(): void {
    this.#options.onChange(this.#active.all.filter(({ fault }) => isOfCluster(fault)));
  }

  #setHeldMessage(faultId: string, heldMessage: HeldMessage): void {
    this.#active.setHeldMessage(faultId, heldMessage);
    this.#publish();
  }

  #recordMessageEvent(
    kind: 'message.held' | 'message.released' | 'message.dropped',
    faultId: string,
    fault: MessageHold,
    heldMessage: HeldMessage,
    cause: string,
  ): void {
    const heldMs = this.#options.clock.monotonicMs() - heldMessage.sinceMonotonicMs;
    if (isOfCluster(fault)) this.#options.record({ kind, faultId, fault, held: heldMessage, heldMs }, cause);
  }

  async #apply(changed: readonly Fault[]): Promise<void> {
    const affected = new Set(changed.flatMap((fault) => this.#active.affectedBrokers(fault)));
    await Promise.all([...affected].map((brokerId) => this.#applyTo(brokerId)));
  }

  #applyTo(brokerId: number): Promise<void> {
    const number = ++this.#sequenceNumber;
    const { clock, send } = this.#options;
    if (!send(brokerId, { type: 'faults', number, faults: this.#active.faultsFor(brokerId) })) return Promise.resolve();
    return new Promise((resolve) => {
      const waiting: PendingConfirmation = {
        brokerId,
        number,
        done: () => {
          timer.cancel();
          this.#pendingConfirmations.delete(waiting);
          resolve();
        },
      };
      const timer = clock.at(clock.monotonicMs() + confirmTimeoutMs, waiting.done);
      this.#pendingConfirmations.add(waiting);
    });
  }
}

function noHeldMessageError(faultId: string): ClusterError {
  return new ClusterError(
    'NO_MESSAGE',
    `${faultId} is not holding a message`,
    'it was released, or none has arrived yet',
  );
}
