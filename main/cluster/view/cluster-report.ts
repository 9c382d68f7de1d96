// The input of the cluster view: a local broker's telemetry, or the subset of it that a client can observe on an
// external broker. Values that were not reported are null or absent.

import type { BrokerCounters, BrokerReport, GroupReport, ReplicaReport } from '../../broker/contract.ts';

type Telemetry = Extract<BrokerReport, { type: 'telemetry' }>;
type Registration = NonNullable<Telemetry['controllerBrokers']>[number];
/** `T` with the given fields made nullable. */
type WithNullable<T, Names extends keyof T> = Omit<T, Names> & { readonly [Name in Names]: T[Name] | null };

export type ObservedReplica = WithNullable<
  ReplicaReport,
  'logStartOffset' | 'logEndOffset' | 'highWatermark' | 'sizeBytes'
>;
export type SharePartitionOffsets = {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number | null;
  readonly lag: number | null;
};
export type ObservedGroup = WithNullable<GroupReport, 'generation'> & {
  readonly shareOffsets?: readonly SharePartitionOffsets[];
};
export type ClusterReport = Omit<Telemetry, 'type' | 'counters' | 'replicas' | 'groups' | 'controllerBrokers'> & {
  readonly counters: Readonly<Partial<BrokerCounters>>;
  readonly replicas: readonly ObservedReplica[];
  readonly groups: readonly ObservedGroup[];
  readonly controllerBrokers: readonly WithNullable<Registration, 'brokerEpoch'>[] | null;
};
