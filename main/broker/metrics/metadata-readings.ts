// Metrics of the metadata quorum and the metadata image: the KafkaController, raft-metrics and broker-metadata-metrics
// MBeans. As in Kafka, standby controllers export them too.

import { isBrokerActive } from '../metadata/cluster-image.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { hasPreferredLeader, noLeader } from '../metadata/topics-image.ts';
import type { QuorumReport } from '../contract.ts';
import type { MBeanDomainAndType, MBeanSampleCollector } from './mbean-readings.ts';

const controller: MBeanDomainAndType = ['kafka.controller', 'KafkaController'];
const raft: MBeanDomainAndType = ['kafka.server', 'raft-metrics'];
const brokerMetadata: MBeanDomainAndType = ['kafka.server', 'broker-metadata-metrics'];

export type MetadataMetricSources = {
  readonly nodeId: number;
  readonly isActiveController: boolean;
  readonly image: MetadataImage;
  /** The offset of the last applied metadata record. */
  readonly lastOffset: number;
  readonly quorum: QuorumReport | null;
  readonly voterCount: number;
  readonly wallMs: number;
};

export function collectMetadataMetrics(readings: MBeanSampleCollector, sources: MetadataMetricSources): void {
  const { image, lastOffset, wallMs } = sources;
  const { lastContainedLogTimeMs } = image.provenance;
  const lagMs = sources.isActiveController || lastContainedLogTimeMs < 0 ? 0 : wallMs - lastContainedLogTimeMs;
  readings.gauge(controller, 'ActiveControllerCount', sources.isActiveController ? 1 : 0);
  readBrokers(readings, image);
  readPartitions(readings, image);
  readings.gauge(controller, 'LastAppliedRecordOffset', lastOffset);
  readings.gauge(controller, 'LastCommittedRecordOffset', (sources.quorum?.highWatermark ?? 0) - 1);
  readings.gauge(controller, 'LastAppliedRecordTimestamp', lastContainedLogTimeMs);
  readings.gauge(controller, 'LastAppliedRecordLagMs', lagMs);
  readings.attribute(brokerMetadata, 'last-applied-record-offset', lastOffset);
  readings.attribute(brokerMetadata, 'last-applied-record-timestamp', lastContainedLogTimeMs);
  readings.attribute(brokerMetadata, 'last-applied-record-lag-ms', Math.max(0, wallMs - lastContainedLogTimeMs));
  readQuorum(readings, sources);
}

function readBrokers(readings: MBeanSampleCollector, { cluster }: MetadataImage): void {
  const brokers = [...cluster.brokers.values()];
  const stopping = brokers.filter((each) => each.inControlledShutdown).length;
  readings.gauge(controller, 'FencedBrokerCount', brokers.filter((each) => each.isFenced).length);
  readings.gauge(controller, 'ActiveBrokerCount', brokers.filter(isBrokerActive).length);
  readings.gauge(controller, 'ControlledShutdownBrokerCount', stopping);
}

function readPartitions(readings: MBeanSampleCollector, { topics }: MetadataImage): void {
  let [partitions, offline, imbalanced] = [0, 0, 0];
  for (const topic of topics.byId.values()) {
    for (const partition of topic.partitions.values()) {
      partitions++;
      if (partition.leader === noLeader) offline++;
      if (!hasPreferredLeader(partition)) imbalanced++;
    }
  }
  readings.gauge(controller, 'GlobalTopicCount', topics.byId.size);
  readings.gauge(controller, 'GlobalPartitionCount', partitions);
  readings.gauge(controller, 'OfflinePartitionsCount', offline);
  readings.gauge(controller, 'PreferredReplicaImbalanceCount', imbalanced);
}

function readQuorum(readings: MBeanSampleCollector, { quorum, nodeId, voterCount }: MetadataMetricSources): void {
  if (quorum === null) return;
  const votesForItself = quorum.role === 'leader' || quorum.role === 'candidate';
  readings.attribute(raft, 'current-state-info', 1, { state: quorumState(quorum) });
  readings.attribute(raft, 'current-leader', quorum.leaderId ?? -1);
  readings.attribute(raft, 'current-vote', votesForItself ? nodeId : (quorum.votedFor ?? -1));
  readings.attribute(raft, 'current-epoch', quorum.epoch);
  readings.attribute(raft, 'high-watermark', quorum.highWatermark ?? -1);
  readings.attribute(raft, 'log-end-offset', quorum.logEndOffset);
  readings.attribute(raft, 'number-of-voters', voterCount);
}

/** Maps a raft role to the state name that Kafka's KafkaRaftMetrics reports. */
function quorumState({ role, votedFor }: QuorumReport): string {
  switch (role) {
    case 'voted':
      return 'unattached-voted';
    case 'prospective':
      return votedFor === null ? 'prospective' : 'prospective-voted';
    case 'resigned':
      return 'unattached';
    default:
      return role;
  }
}
