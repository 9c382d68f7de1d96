// The state that the cluster view keeps for one broker: its address, process state, registration, replicas and metrics.

import type { QuorumReport } from '../../broker/contract.ts';
import type { BrokerView } from '../../contract/views.ts';
import type { ObservedBrokerTelemetry, ObservedReplica } from './cluster-report.ts';
import { CounterRates } from './counter-rates.ts';
import type { ReplicaCounts } from './replica-counts.ts';

export type BrokerIdentity = Pick<
  BrokerView,
  | 'id'
  | 'host'
  | 'port'
  | 'controllerPort'
  | 'metricsPort'
  | 'logDir'
  | 'rack'
  | 'isAdded'
  | 'lastSeenWallMs'
  | 'isDedicatedController'
>;
/** The state of a broker's process. It comes from the supervisor, or from polling if the cluster is external. */
export type BrokerProcessStatus = Pick<BrokerView, 'process' | 'hasLostPower' | 'pid' | 'startedWallMs' | 'problem'>;
type Registration = NonNullable<ObservedBrokerTelemetry['controllerBrokers']>[number];

export class KnownBroker {
  /** The last known state of each replica, keyed by `topic-partition`. */
  readonly replicas = new Map<string, ObservedReplica>();
  #identity: BrokerIdentity;
  #status: BrokerProcessStatus;
  #registration: BrokerView['registration'] = null;
  #brokerEpoch: number | null = null;
  #quorum: QuorumReport | null = null;
  #residentBytes: number | null = 0;
  #longestPauseMs: number | null = null;
  #rates = new CounterRates();
  /** The time of the latest report whose replicas have been applied. */
  replicasReportedMs = -Infinity;

  constructor(facts: BrokerIdentity, status: BrokerProcessStatus) {
    this.#identity = facts;
    this.#status = status;
  }

  get facts(): BrokerIdentity {
    return this.#identity;
  }

  /** The broker's last quorum report. Null if there is none or its process has exited. */
  get quorum(): QuorumReport | null {
    return this.#quorum;
  }

  /** Whether the broker's process is alive, even if it is paused. False for an unreachable external broker. */
  get isAlive(): boolean {
    return ['starting', 'running', 'paused', 'stopping'].includes(this.#status.process);
  }

  /** Whether the broker is alive and not paused. While this is false, the broker's last reported rates do not apply. */
  get isWorking(): boolean {
    return this.isAlive && this.#status.process !== 'paused';
  }

  get isStopping(): boolean {
    return this.#status.process === 'stopping';
  }

  get isServing(): boolean {
    return this.#status.process === 'running' && !this.isOffline;
  }

  /** Whether this is an external broker that does not respond. It may be dead, frozen or busy. */
  get isUnreachable(): boolean {
    return this.#status.process === 'unreachable';
  }

  /** Whether the broker's replicas count as offline, because it is down, unreachable or fenced. */
  get isOffline(): boolean {
    return !this.isAlive || this.#registration === 'fenced';
  }

  /**
   * Returns the last known state of this broker's replica of `partition`. Ignores a replica whose topic id is not
   * `topicId`, because it belongs to another topic of the same name.
   */
  replica(partition: string, topicId: string): ObservedReplica | undefined {
    const replica = this.replicas.get(partition);
    return replica?.topicId === topicId ? replica : undefined;
  }

  setProcess(facts: BrokerIdentity, status: BrokerProcessStatus): void {
    if (status.pid !== this.#status.pid) this.#rates = new CounterRates();
    this.#identity = facts;
    this.#status = status;
    if (!this.isAlive) this.#quorum = null;
  }

  /** Stores the broker's registration and returns whether it changed. */
  setRegistration({ brokerEpoch, fenced, inControlledShutdown }: Registration): boolean {
    const registration = inControlledShutdown ? 'controlled-shutdown' : fenced ? 'fenced' : 'active';
    if (this.#registration === registration && this.#brokerEpoch === brokerEpoch) return false;
    this.#registration = registration;
    this.#brokerEpoch = brokerEpoch;
    return true;
  }

  /** Stores the broker's quorum report and returns whether it changed. */
  setQuorum(quorum: QuorumReport | null): boolean {
    if (JSON.stringify(this.#quorum) === JSON.stringify(quorum)) return false;
    this.#quorum = quorum;
    return true;
  }

  recordCounters(monotonicMs: number, counters: ObservedBrokerTelemetry['counters']): void {
    const { residentBytes = null, longestTurnMs = null, bytesIn, bytesOut, messagesIn, cpuMs } = counters;
    this.#residentBytes = residentBytes;
    this.#longestPauseMs = longestTurnMs;
    this.#rates.add(monotonicMs, { bytesIn, bytesOut, messagesIn, cpuMs });
  }

  view(isController: boolean, counts: ReplicaCounts | undefined): BrokerView {
    const idle = this.isUnreachable ? null : 0;
    const rate = (name: string) => (this.isWorking ? this.#rates.perSecond(name) : idle);
    const cpuMs = rate('cpuMs');
    return {
      ...this.#identity,
      ...this.#status,
      registration: this.#registration,
      isController,
      brokerEpoch: this.#brokerEpoch,
      residentBytes: this.isAlive ? this.#residentBytes : idle,
      longestPauseMs: this.isAlive ? this.#longestPauseMs : null,
      cpuShare: cpuMs === null ? null : cpuMs / 1000,
      bytesInPerSecond: rate('bytesIn'),
      bytesOutPerSecond: rate('bytesOut'),
      messagesInPerSecond: rate('messagesIn'),
      leaderCount: counts?.leaders ?? 0,
      replicaCount: counts?.replicas ?? 0,
    };
  }
}
