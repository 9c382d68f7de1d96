// Notes how a service used the brokers when some of them failed, and decides when it works again. No clock is read.

import { listServiceWrites, nameWriter } from '../contract/service-views.ts';
import type { ClusterView } from '../contract/views.ts';
import { listCoordinators } from './plan-failures.ts';
import type { WatchedService } from './watched-service.ts';

export class ServiceExposure {
  readonly service: WatchedService;
  /** The groups whose coordinators failed. Null represents its transactions. */
  readonly #lostCoordinators: readonly (string | null)[];
  readonly #partitions: Readonly<Record<'reads' | 'writes', readonly string[]>>;
  readonly #wasCommitting: boolean;
  /** Whether the brokers could measure its waits for records, which needs members and their fetches. */
  readonly areReadsMeasured: boolean;

  /** Only the partitions in which it has made progress since `activeSinceMs` count. */
  constructor(service: WatchedService, brokerIds: readonly number[], view: ClusterView, activeSinceMs: number) {
    const { reads, writes, commits, groups } = service;
    this.service = service;
    this.#lostCoordinators = listCoordinators(service, view)
      .filter(({ brokerId }) => brokerIds.includes(brokerId))
      .map(({ groupId }) => groupId);
    this.#partitions = { reads: reads.listActive(activeSinceMs), writes: writes.listActive(activeSinceMs) };
    this.#wasCommitting = commits.lastMs > -Infinity && this.#partitions.reads.length > 0;
    const joined = [...groups.values()].filter(({ members }) => members.length > 0);
    const hasFetches = joined.map(({ partitions }) => partitions.some((each) => each.fetchedOffset !== undefined));
    this.areReadsMeasured = reads.lastMs === -Infinity || (joined.length > 0 && hasFetches.every(Boolean));
  }

  /** Whether the coordinator of this group failed. Null selects the transactions of the service. */
  hasLostCoordinator(groupId: string | null): boolean {
    return this.#lostCoordinators.includes(groupId);
  }

  /** Whether it has written and read in all its partitions since `sinceMs`, and its members have reached their coordinator. */
  worksAgain(sinceMs: number, view: ClusterView, isMemberAt: (memberId: string, brokerId: number) => boolean): boolean {
    const { name, reads, writes, commits, groups, endedMs } = this.service;
    const { reads: read, writes: written } = this.#partitions;
    // A rare client must get the chance to meet the failure.
    if (read.length + written.length === 0) return endedMs !== null || !this.service.hadTraffic;
    const isHeldUp = listServiceWrites(view).some(
      (each) => nameWriter(each) === name && (each.blockedMs > 0 || each.staleLeaders !== undefined),
    );
    return (
      !isHeldUp &&
      written.every((each) => writes.lastMsIn(each) > sinceMs) &&
      read.every((each) => reads.lastMsIn(each) > sinceMs) &&
      (!this.#wasCommitting || commits.lastMs > sinceMs) &&
      groups
        .values()
        .every(({ members, coordinator }) => members.every((each) => isMemberAt(each.memberId, coordinator)))
    );
  }
}
