// Follows one instance from its stop until it works again, and measures its pause. No clock is read.

import type { GroupPartitionView } from '../../contract/views.ts';
import { withEstimate, type Wait } from '../../contract/waits.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, between } from '../../core/interval.ts';
import type { ServiceControl } from '../service-drill-environment.ts';
import type { WatchedGroup, WatchedService } from '../watched-service.ts';

/** A view shows progress up to this much later than it was made. */
const viewLagMs = 1500;

type OwnPartition = { readonly group: WatchedGroup; readonly name: string };
export type Downtime = { readonly askedMs: number; readonly exitedMs: number; readonly startedMs: number };

const nameOf = ({ topic, partition }: GroupPartitionView): string => partitionName(topic, partition);

export class InstanceReturn {
  readonly #service: WatchedService;
  readonly #isMember: (memberId: string | null) => boolean;
  readonly #hasConnected: () => boolean;
  /** Whether other instances of the service keep running. */
  readonly #hasPeers: boolean;
  readonly #joinedGroups: readonly WatchedGroup[];
  /** The partitions that it was reading. */
  readonly #partitions: readonly OwnPartition[];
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
    const groups = [...service.groups.values()];
    this.#joinedGroups = groups.filter((group) => this.#isIn(group));
    const read = groups.flatMap((group) =>
      group.view.partitions
        .filter((each) => group.reads.partitions.has(nameOf(each)))
        .map((each) => ({ group, name: nameOf(each), isOwn: this.#isMember(each.memberId) })),
    );
    this.#partitions = read.some(({ isOwn }) => isOwn) ? read.filter(({ isOwn }) => isOwn) : read;
  }

  /** The current views of the partitions that it was reading. */
  get partitions(): GroupPartitionView[] {
    return this.#partitions.flatMap(({ group, name }) => group.view.partitions.filter((each) => nameOf(each) === name));
  }

  /** Call this for each poll after the new start. Returns true once the instance has rejoined, and the service works. */
  observe({ exitedMs }: Downtime, nowMs: number): boolean {
    if (this.#hasConnected()) this.#connectedMs = Math.min(this.#connectedMs, nowMs);
    const logEndSum = this.partitions.reduce((sum, { logEndOffset }) => sum + (logEndOffset ?? 0), 0);
    this.#logEndSum ??= logEndSum;
    if (logEndSum > this.#logEndSum) this.#waitingSinceMs = Math.min(this.#waitingSinceMs, nowMs);
    const sinceMs = Math.max(exitedMs + viewLagMs, this.#hasPeers ? 0 : this.#connectedMs);
    if (this.#lastProgressMs >= sinceMs) this.#progressMs = Math.min(this.#progressMs, nowMs);
    const hasJoined = this.#joinedGroups.every((group) => this.#isIn(group) && group.view.state === 'Stable');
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
    const isReader = this.#partitions.length > 0;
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
    if (this.#partitions.length === 0) return this.#service.writes.lastMs;
    return Math.max(...this.#partitions.map(({ group, name }) => group.reads.lastMsIn(name)));
  }

  #isIn({ view }: WatchedGroup): boolean {
    return view.members.some(({ memberId }) => this.#isMember(memberId));
  }
}
