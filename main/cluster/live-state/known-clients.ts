// The brokers' observations of the user's clients, which the directory of services attributes to processes.

import type { ServiceView } from '../../contract/service-views.ts';
import { partitionName } from '../../core/ids.ts';
import type { DeclaredServices } from '../services/declared-services.ts';
import { GroupFetches } from '../services/group-fetches.ts';
import { ServiceDirectory } from '../services/service-directory.ts';
import type { ObservedBrokerTelemetry } from './cluster-report.ts';
import { KnownConsumers } from './known-consumers.ts';

export class KnownClients {
  readonly services = new ServiceDirectory();
  /** Only a local cluster has declared services. */
  declared: DeclaredServices | null = null;
  readonly fetches = new GroupFetches(this.services);
  readonly consumers = new KnownConsumers((brokerId, socketId, clientId) =>
    this.services.findSender(brokerId, socketId, clientId),
  );

  /** Call this before the report's writes are counted, so that their connections have their services. */
  apply(brokerId: number, report: ObservedBrokerTelemetry): void {
    const { clientConnections = [], deliveries = [], replicas, monotonicMs } = report;
    this.services.apply(brokerId, clientConnections, monotonicMs);
    this.services.updateNames();
    this.fetches.release();
    for (const delivery of deliveries) this.fetches.add(brokerId, delivery, monotonicMs);
    for (const { topic, partition, role, highWatermark } of replicas)
      if (role === 'leader' && highWatermark !== null)
        this.fetches.reads.noteHighWatermark(partitionName(topic, partition), highWatermark, monotonicMs);
  }

  /** Returns the services if they have changed since the last call, and otherwise null. */
  takeServices(nowMs: number): readonly ServiceView[] | null {
    this.fetches.release();
    return this.services.takeViews(nowMs);
  }

  endConnectionsOf(brokerId: number, nowMs: number): void {
    this.consumers.endRunsOf(brokerId, nowMs);
    this.services.closeConnectionsOf(brokerId);
  }
}
