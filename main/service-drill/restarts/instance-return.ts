// Follows one instance from its stop until it works again, and measures its pause. No clock is read.

import type { ClusterView, GroupView } from '../../contract/views.ts';
import { withEstimate, type Wait } from '../../contract/waits.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, between } from '../../core/interval.ts';
import type { ServiceControl } from '../service-drill-environment.ts';
import { viewLagMs } from '../promises/comes-back.ts';
import type { WatchedService } from '../watched-service.ts';

export type Downtime = { readonly askedMs: number; readonly exitedMs: number; readonly startedMs: number };

const nameOf = ({ topic, partition }: { readonly topic: string; readonly partition: number }): string =>
  partitionName(topic, partition);

export class InstanceReturn {
  readonly #service: WatchedService;
  readonly #isMember: (memberId: string | null) => boolean;
  readonly #hasConnected: () => boolean;
  /** Whether other instances of the service keep running. */
  readonly #hasPeers: boolean;
  /** It may come back under other group ids, so only their number is compared. */
  readonly #groupCount: number;
  /** The partitions that it was reading. */
  readonly partitionNames: readonly string[];
  #logEndSum: number | null = null;
  #waitingSinceMs = Infinity;
  #connectedMs = Infinity;
  #joinedMs = Infinity;
  #progressMs = Infinity;

  /** Call this while the instance is still running. */
  constructor(instances: ServiceControl['instances'], service: WatchedService, instance: number, hasPeers: boolean) {
    this.#service = service;
    this.#hasPeers = hasPeers;
    this.#isMember = (memberId) => memberId !== null && instances.findMember(service.name, instance, memberId) !== null;
    this.#hasConnected = () => instances.hasConnected(service.name, instance);
    const groups = this.#listGroups();
    this.#groupCount = groups.length;
    const read = [...service.reads.partitions.keys()];
    const assigned = groups.flatMap(({ partitions }) => partitions.filter((each) => this.#isMember(each.memberId)));
    const own = read.filter((name) => assigned.some((each) => nameOf(each) === name));
    this.partitionNames = own.length > 0 ? own : read;
  }

  /** Call this for each poll after the new start. Returns true once the instance has rejoined, and the service works. */
  observe({ exitedMs }: Downtime, view: ClusterView, nowMs: number): boolean {
    if (this.#hasConnected()) this.#connectedMs = Math.min(this.#connectedMs, nowMs);
    const logEndSum = view.partitions
      .filter((each) => this.partitionNames.includes(nameOf(each)))
      .reduce((sum, { logEndOffset }) => sum + (logEndOffset ?? 0), 0);
    this.#logEndSum ??= logEndSum;
    if (logEndSum > this.#logEndSum) this.#waitingSinceMs = Math.min(this.#waitingSinceMs, nowMs);
    const sinceMs = Math.max(exitedMs + viewLagMs, this.#hasPeers ? 0 : this.#connectedMs);
    if (this.#lastProgressMs >= sinceMs) this.#progressMs = Math.min(this.#progressMs, nowMs);
    const hasJoined = this.#listGroups().filter(({ state }) => state === 'Stable').length >= this.#groupCount;
    if (hasJoined && this.#connectedMs < Infinity) this.#joinedMs = Math.min(this.#joinedMs, nowMs);
    const settledMs = this.#joinedMs + (this.#hasPeers ? viewLagMs : 0);
    return this.#progressMs < Infinity && this.#lastProgressMs >= settledMs;
  }

  /** The time for which the connected instance left records waiting. Its start is not a part of that. */
  get delayMs(): number {
    return Math.max(0, this.#progressMs - Math.max(this.#connectedMs, this.#waitingSinceMs)) || 0;
  }

  /** The drill's own work between the exit and the new start is left out. */
  measurePause({ askedMs, exitedMs, startedMs }: Downtime): Wait {
    if (this.#progressMs === Infinity) return atLeast(0);
    const isReader = this.partitionNames.length > 0;
    const certainMs = isReader
      ? this.#progressMs - this.#waitingSinceMs
      : this.#hasPeers
        ? 0
        : this.#connectedMs - startedMs;
    const least = Math.max(0, Math.round(certainMs - viewLagMs));
    const most = Math.round(this.#progressMs - askedMs - (startedMs - exitedMs));
    const likelyMs = isReader ? certainMs - viewLagMs / 2 : certainMs;
    return withEstimate(between(least, most), Math.min(most, Math.max(least, Math.round(likelyMs))));
  }

  get #lastProgressMs(): number {
    if (this.partitionNames.length === 0) return this.#service.writes.lastMs;
    return Math.max(...this.partitionNames.map((name) => this.#service.reads.lastMsIn(name)));
  }

  #listGroups(): GroupView[] {
    return [...this.#service.groups.values()].filter(({ members }) =>
      members.some((each) => this.#isMember(each.memberId)),
    );
  }
}
