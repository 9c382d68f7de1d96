// Passes each report of a broker process to the part of the supervisor that needs it.

import { controllerIdsOf } from '../../core/nodes.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import type { EventId, JournalEntry } from '../../core/journal.ts';
import type { FaultControl } from '../faults/fault-control.ts';
import type { BrokerRequestObserver } from './broker-process.ts';
import type { ClusterViewBuilder } from '../live-state/cluster-view.ts';
import type { ProcessResolver } from '../services/process-resolver.ts';
import type { ForwardedBrokerReport } from './supervised-broker.ts';
import type { IndexWrites } from './index-writes.ts';
import type { ServiceAddresses } from './service-addresses.ts';
import type { Topology } from './topology.ts';
import type { SupervisorOptions } from './supervisor-options.ts';

type ReportReceiver = {
  readonly topology: Topology;
  readonly indexWrites: IndexWrites;
  readonly serviceAddresses: ServiceAddresses;
  readonly view: ClusterViewBuilder;
  readonly processResolver: ProcessResolver;
  readonly consumerSignals: Map<number, readonly ConsumerSignal[]>;
  readonly reportedMs: Map<number, number>;
  readonly brokersWithClients: Set<number>;
  readonly requestListener: BrokerRequestObserver | null;
  record(entry: JournalEntry): EventId;
};

export function routeBrokerReport(
  receiver: ReportReceiver,
  faults: FaultControl,
  { runtime, onChange }: SupervisorOptions,
  brokerId: number,
  report: ForwardedBrokerReport,
): void {
  switch (report.type) {
    case 'faultsApplied':
      return faults.onBrokerConfirmed(brokerId, report.number);
    case 'indexes-written':
      return receiver.indexWrites.onConfirmed(report.number);
    case 'service-ports-opened':
      return receiver.serviceAddresses.onConfirmed(brokerId, report.number, report.takenPorts);
    case 'message-held':
      return faults.onMessageHeld(report);
    case 'message-given-up':
      return faults.onSenderDisconnected(report.faultId);
    case 'requests-failed':
      return faults.onRequestsFailed(report.faultId, report.failedRequests);
    case 'disk-error-matched':
      return faults.onDiskErrorMatched(report.faultId);
    case 'client-seen':
      return void receiver.brokersWithClients.add(brokerId);
    case 'client-connected':
      return receiver.processResolver.add(brokerId, report);
    case 'requests':
      return receiver.requestListener?.report(brokerId, report);
    case 'telemetry': {
      receiver.reportedMs.set(brokerId, report.monotonicMs);
      if (report.consumerSignals) receiver.consumerSignals.set(brokerId, report.consumerSignals);
      const controllerIds = controllerIdsOf(receiver.topology);
      const events = controllerIds.includes(brokerId)
        ? report.events.map((event) => ({ ...event, controllerIds }))
        : report.events;
      receiver.view.applyTelemetry(brokerId, { ...report, events }, runtime.clock.wallMs());
      for (const entry of receiver.view.producers.ledger.takeDiscards()) receiver.record(entry);
      return onChange?.();
    }
  }
}
