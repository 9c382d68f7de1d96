// Traffic counters and state of a broker's replicas: the BrokerTopicMetrics, ReplicaManager, Partition, Log and
// LogManager MBeans.

import type { MetadataImage } from '../metadata/metadata-image.ts';
import { isReassigning } from '../metadata/topics-image.ts';
import type { Partition } from '../replication/partition.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import type { TopicCounters } from '../replication/replication-counters.ts';
import type { MBeanDomainAndType, MetricLabels, MBeanSampleCollector } from './mbean-readings.ts';

const topicMetrics: MBeanDomainAndType = ['kafka.server', 'BrokerTopicMetrics'];
const replicaManagerBean: MBeanDomainAndType = ['kafka.server', 'ReplicaManager'];
const partitionBean: MBeanDomainAndType = ['kafka.cluster', 'Partition'];
const logBean: MBeanDomainAndType = ['kafka.log', 'Log'];

const logManagerBean: MBeanDomainAndType = ['kafka.log', 'LogManager'];

/**
 * Adds all replica metrics to `readings`. The generator yields after each partition, so that the caller can let other
 * work run.
 */
export function* collectReplicaMetrics(
  readings: MBeanSampleCollector,
  replicas: ReplicaManager,
  image: MetadataImage,
): Generator<void> {
  readTopic(readings, replicas.allTopicCounters(), {});
  readings.meter(topicMetrics, 'ReplicationBytesInPerSec', replicas.counters.replicationBytesIn);
  readings.meter(topicMetrics, 'ReplicationBytesOutPerSec', replicas.counters.replicationBytesOut);
  for (const [topic, counters] of replicas.topicCounters) readTopic(readings, counters, { topic });
  yield* readReplicaManager(readings, replicas, image);
  for (const partition of replicas.partitions()) {
    readPartition(readings, partition, image);
    yield;
  }
  const { logs } = replicas.directories;
  readings.gauge(logManagerBean, 'OfflineLogDirectoryCount', logs.offlinePaths.length);
  readings.gauge(logManagerBean, 'CordonedLogDirectoryCount', logs.cordoned.length);
  for (const logDirectory of logs.paths) {
    const directory = logs.byPath(logDirectory);
    const isCordoned = directory !== null && logs.cordoned.includes(directory);
    readings.gauge(logManagerBean, 'LogDirectoryOffline', directory === null ? 1 : 0, { logDirectory });
    readings.gauge(logManagerBean, 'LogDirectoryCordoned', isCordoned ? 1 : 0, { logDirectory });
  }
}

function readTopic(readings: MBeanSampleCollector, counters: TopicCounters, keys: MetricLabels): void {
  const meter = (name: string, count: number): void => readings.meter(topicMetrics, name, count, keys);
  meter('MessagesInPerSec', counters.messagesIn);
  meter('BytesInPerSec', counters.bytesIn);
  meter('BytesOutPerSec', counters.bytesOut);
  meter('BytesRejectedPerSec', counters.bytesRejected);
  meter('TotalProduceRequestsPerSec', counters.produceRequests);
  meter('FailedProduceRequestsPerSec', counters.failedProduceRequests);
  meter('TotalFetchRequestsPerSec', counters.fetchRequests);
  meter('FailedFetchRequestsPerSec', counters.failedFetchRequests);
}

function* readReplicaManager(
  readings: MBeanSampleCollector,
  replicas: ReplicaManager,
  image: MetadataImage,
): Generator<void> {
  const counts = { partitions: 0, leaders: 0, underReplicated: 0, underMinIsr: 0, atMinIsr: 0, reassigning: 0 };
  let producerIds = 0;
  for (const partition of replicas.partitions()) {
    yield;
    counts.partitions++;
    producerIds += partition.log.activeProducers().length;
    const isr = isrStatus(partition, image);
    if (isr === null) continue;
    counts.leaders++;
    if (isr.isUnderReplicated) counts.underReplicated++;
    if (isr.isUnderMinIsr) counts.underMinIsr++;
    if (isr.isAtMinIsr) counts.atMinIsr++;
    if (isr.isReassigning) counts.reassigning++;
  }
  readings.gauge(replicaManagerBean, 'PartitionCount', counts.partitions);
  readings.gauge(replicaManagerBean, 'LeaderCount', counts.leaders);
  readings.gauge(replicaManagerBean, 'UnderReplicatedPartitions', counts.underReplicated);
  readings.gauge(replicaManagerBean, 'UnderMinIsrPartitionCount', counts.underMinIsr);
  readings.gauge(replicaManagerBean, 'AtMinIsrPartitionCount', counts.atMinIsr);
  readings.gauge(replicaManagerBean, 'ReassigningPartitions', counts.reassigning);
  readings.gauge(replicaManagerBean, 'OfflineReplicaCount', replicas.directories.offlineCount);
  readings.gauge(replicaManagerBean, 'ProducerIdCount', producerIds);
  readings.meter(replicaManagerBean, 'IsrExpandsPerSec', replicas.isrCounters.expands);
  readings.meter(replicaManagerBean, 'IsrShrinksPerSec', replicas.isrCounters.shrinks);
  readings.meter(replicaManagerBean, 'FailedIsrUpdatesPerSec', replicas.isrCounters.failedUpdates);
}

function readPartition(readings: MBeanSampleCollector, partition: Partition, image: MetadataImage): void {
  const { log, topic } = partition;
  const keys = { topic, partition: String(partition.partition) };
  const isr = isrStatus(partition, image);
  const flag = (value: boolean | undefined): number => (value === true ? 1 : 0);
  readings.gauge(partitionBean, 'UnderReplicated', flag(isr?.isUnderReplicated), keys);
  readings.gauge(partitionBean, 'UnderMinIsr', flag(isr?.isUnderMinIsr), keys);
  readings.gauge(partitionBean, 'AtMinIsr', flag(isr?.isAtMinIsr), keys);
  readings.gauge(partitionBean, 'InSyncReplicasCount', isr?.inSyncCount ?? 0, keys);
  readings.gauge(partitionBean, 'ReplicasCount', isr?.replicaCount ?? 0, keys);
  readings.gauge(partitionBean, 'LastStableOffsetLag', log.highWatermark - log.lastStableOffset, keys);
  readings.gauge(logBean, 'Size', log.sizeBytes, keys);
  readings.gauge(logBean, 'LogStartOffset', log.logStartOffset, keys);
  readings.gauge(logBean, 'LogEndOffset', log.logEndOffset, keys);
  readings.gauge(logBean, 'NumLogSegments', log.segments.length, keys);
}

/**
 * Returns the ISR status of a partition that this broker leads. Returns null on followers, where Kafka reports zeros.
 */
function isrStatus(partition: Partition, image: MetadataImage) {
  const { role, replicas } = partition;
  if (role.kind !== 'leader') return null;
  const inSyncCount = role.inSync.inSync.length;
  const registration = image.topics.byId.get(partition.topicId)?.partitions.get(partition.partition);
  // Replicas that a reassignment is adding do not count toward the replication factor (KIP-352).
  const adding = registration?.addingReplicas ?? [];
  const replicaCount = replicas.filter((brokerId) => !adding.includes(brokerId)).length;
  const inSyncMin = partition.effectiveMinIsr(role);
  return {
    inSyncCount,
    replicaCount,
    isUnderReplicated: inSyncCount < replicaCount,
    isUnderMinIsr: inSyncCount < inSyncMin,
    isAtMinIsr: inSyncCount === inSyncMin,
    isReassigning: registration !== undefined && isReassigning(registration),
  };
}
