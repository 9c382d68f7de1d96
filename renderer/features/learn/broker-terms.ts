// The glossary's terms for logs, replication and KRaft. The config defaults that they mention are those of Apache Kafka
// 4.3.1.

import { drillLink, defineEverydayTerm, glossaryLinkTargets, defineTerm, lessonLink } from './glossary-term.ts';

export const logGlossaryTerms = [
  defineEverydayTerm(
    'Cluster',
    glossaryLinkTargets.cluster,
    'A set of brokers and controllers that share one metadata log and serve the same topics.',
  ),
  defineEverydayTerm(
    'Broker',
    glossaryLinkTargets.brokers,
    'A Kafka server, which stores replicas of partitions and handles the requests of clients.',
  ),
  defineEverydayTerm(
    'Topic',
    glossaryLinkTargets.topics,
    'A named stream of records, split into one or more partitions.',
  ),
  defineEverydayTerm(
    'Partition',
    glossaryLinkTargets.cluster,
    'One ordered, append-only log of a topic, and the unit in which Kafka replicates data and divides it among consumers.',
  ),
  defineEverydayTerm(
    'Record|message',
    glossaryLinkTargets.messages,
    'One entry of a partition, with an optional key, a value, headers and a timestamp.',
  ),
  defineEverydayTerm(
    'Key',
    glossaryLinkTargets.keyLab,
    'The optional part of a record that by default selects its partition, and that compaction uses to identify it.',
  ),
  defineEverydayTerm(
    'Header',
    glossaryLinkTargets.messages,
    'A name and a value attached to a record, for data such as a trace id that does not belong in its value.',
  ),
  defineEverydayTerm(
    'Timestamp',
    glossaryLinkTargets.messages,
    'A record’s time, set by the producer (CreateTime, the default) or by the leader when it appends the record (LogAppendTime).',
  ),
  defineTerm(
    'Offset',
    glossaryLinkTargets.messages,
    'A record’s position in its partition, a number that grows with each appended record.',
  ),
  defineTerm(
    'Log start offset|log start',
    glossaryLinkTargets.retentionLab,
    'The lowest offset that can still be read, which rises when retention or a delete request removes records.',
  ),
  defineTerm(
    'Log end offset|log end|LEO',
    glossaryLinkTargets.replicas,
    'The offset that the next record appended to a replica will get.',
  ),
  defineTerm(
    'Batch|record batch',
    glossaryLinkTargets.segments,
    'Records for one partition that are sent, compressed, checksummed and stored together.',
  ),
  defineTerm(
    'Base offset',
    glossaryLinkTargets.segments,
    'The offset at which a batch or a segment starts, which for a segment is also its file name.',
  ),
  defineTerm(
    'CRC',
    glossaryLinkTargets.segments,
    'The CRC-32C checksum in each batch’s header, by which brokers and consumers detect corruption.',
  ),
  defineTerm(
    'Segment|.log|segment.bytes|segment.ms',
    glossaryLinkTargets.segments,
    'A file with a consecutive part of a partition’s log, stored together with its index files.',
  ),
  defineTerm(
    'Active segment',
    glossaryLinkTargets.segments,
    'The newest segment of a replica, which is the only one that is appended to and is never compacted.',
  ),
  defineTerm(
    'Offset index|.index|sparse index|index.interval.bytes',
    lessonLink('inspect-segments'),
    'A sparse file beside each segment that maps some offsets to byte positions, so that a read does not scan the whole segment.',
  ),
  defineTerm(
    'Time index|.timeindex',
    lessonLink('find-time'),
    'A sparse file beside each segment that maps timestamps to offsets, for finding a record by time.',
  ),
  defineTerm(
    'Retention|retention.ms|retention.bytes|log.retention.ms|log.retention.hours|log.retention.bytes',
    glossaryLinkTargets.retentionLab,
    'The deletion of a partition’s oldest segments by age (seven days by default) or by total size, whether or not they were read.',
  ),
  defineTerm(
    'Compaction|compacted|log cleaner|cleaner',
    glossaryLinkTargets.compactionLab,
    'The background removal of records for which a newer record with the same key exists, without changing the offsets of the rest.',
  ),
  defineTerm(
    'Cleanup policy|cleanup.policy',
    glossaryLinkTargets.compactionLab,
    'The topic config that selects retention (delete, the default), compaction (compact) or both.',
  ),
  defineTerm(
    'Tombstone|delete.retention.ms',
    glossaryLinkTargets.compactionLab,
    'A record with a key and a null value, which makes compaction remove the key’s older records and, after delete.retention.ms, the tombstone itself.',
  ),
  defineTerm(
    'Dirty ratio|min.cleanable.dirty.ratio',
    glossaryLinkTargets.compactionLab,
    'The fraction of a log’s cleanable bytes that has not been compacted yet, which normally must exceed min.cleanable.dirty.ratio for the cleaner to start.',
  ),
  defineTerm(
    'Log directory|log directories|log dir',
    glossaryLinkTargets.brokers,
    'A directory in which a broker stores its replicas, usually one per disk.',
  ),
  defineTerm(
    'Flush|fsync|flush.messages',
    drillLink('power-loss'),
    'Forcing written data from memory to the disk, which by default Kafka does not wait for before it acknowledges a record.',
  ),
  defineTerm(
    'Page cache',
    drillLink('power-loss'),
    'The operating system’s memory for file contents, which survives a crash of the broker’s process but not a power loss.',
  ),
  defineTerm(
    'Internal topic|__transaction_state',
    glossaryLinkTargets.topics,
    'A topic in which Kafka keeps its own state, such as committed offsets in __consumer_offsets.',
  ),
];

export const replicationGlossaryTerms = [
  defineEverydayTerm('Replica|replication', glossaryLinkTargets.replicas, 'One broker’s copy of a partition’s log.'),
  defineTerm(
    'Replication factor|RF',
    glossaryLinkTargets.topics,
    'The number of replicas of each partition, each on a different broker.',
  ),
  defineEverydayTerm(
    'Leader',
    glossaryLinkTargets.cluster,
    'The one replica that accepts writes to a partition or, in the quorum, to the metadata log.',
  ),
  defineTerm('Follower', glossaryLinkTargets.replicas, 'A replica that copies the log by fetching from the leader.'),
  defineTerm(
    'ISR|in-sync replica|in-sync|in sync',
    drillLink('slow-follower'),
    'The in-sync replicas: the leader and the followers that have caught up with it within replica.lag.time.max.ms (30 s by default).',
  ),
  defineTerm(
    'replica.lag.time.max.ms',
    drillLink('slow-follower'),
    'How long a follower may fail to catch up with the leader’s log end before it is removed from the ISR (30 s by default).',
  ),
  defineTerm(
    'min.insync.replicas|min ISR',
    drillLink('min-isr-refuses'),
    'The smallest ISR with which a partition accepts acks=all writes and advances its high watermark (a value above the replication factor counts as the replication factor).',
  ),
  defineTerm(
    'High watermark|HW|HWM',
    glossaryLinkTargets.replicas,
    'The offset below which every in-sync replica has the log, and so the limit up to which consumers can read.',
  ),
  defineTerm(
    'Committed|uncommitted',
    glossaryLinkTargets.groups,
    'A record is committed once it is below the high watermark, a group’s offset once the coordinator has stored it, and a transaction once its outcome is a commit.',
  ),
  defineTerm(
    'Leader epoch',
    drillLink('frozen-leader'),
    'A number that rises with each change of a partition’s leader, by which brokers reject outdated requests and find where two logs diverge.',
  ),
  defineTerm(
    'Epoch',
    glossaryLinkTargets.quorum,
    'A number that rises when a role gets a new holder or a new term, so that requests from an earlier one can be rejected.',
  ),
  defineTerm(
    'Truncation|truncate|truncated|diverged',
    drillLink('acks-one-loses'),
    'A follower’s removal of the records at the end of its log that the current leader does not have.',
  ),
  defineTerm(
    'Under-replicated|URP',
    glossaryLinkTargets.cluster,
    'The state of a partition whose ISR is smaller than its set of replicas.',
  ),
  defineTerm(
    'Offline partition|offline',
    drillLink('clean-election-waits'),
    'A partition without a leader, which can be neither written nor read (a replica is offline when its broker or log directory is down).',
  ),
  defineTerm(
    'Election|failover',
    drillLink('leader-crash'),
    'The choice of a new leader, which the active controller makes for a partition and the voters make for the quorum.',
  ),
  defineTerm(
    'Preferred leader|preferred replica',
    glossaryLinkTargets.cluster,
    'The first broker in a partition’s replica list, to which Kafka by default returns leadership when it is in sync, to balance the load.',
  ),
  defineTerm(
    'Unclean election|unclean leader election|unclean.leader.election.enable|uncleanly',
    drillLink('unclean-election-loses'),
    'The election of a replica that may lack committed records, which restores availability at the risk of losing them.',
  ),
  defineTerm(
    'Eligible leader replica|ELR',
    drillLink('clean-election-waits'),
    'A former in-sync replica that still has all committed records and can be elected safely, because the ISR has been below min.insync.replicas ever since it left.',
  ),
  defineTerm(
    'Reassignment',
    glossaryLinkTargets.topics,
    'A change of the brokers that hold a partition, in which the new replicas catch up before the old ones are removed.',
  ),
  defineTerm(
    'Rack|broker.rack',
    drillLink('rack-power-loss'),
    'A broker’s failure zone, which Kafka uses to spread each partition’s replicas over as many zones as possible.',
  ),
  defineTerm(
    'Controlled shutdown|rolling restart',
    drillLink('rolling-restart'),
    'A clean stop, in which the controller moves leadership away before the broker exits, so that brokers can be restarted one by one.',
  ),
  defineTerm(
    'Network partition',
    drillLink('minority-partition'),
    'A network failure that leaves nodes running but unable to reach each other, unrelated to a topic’s partitions.',
  ),
  defineTerm(
    'Split brain|split-brain',
    drillLink('minority-partition'),
    'Two nodes acting as leader at once, which Kafka contains with majority votes and epochs, so that the replaced leader can’t commit records (though it may still acknowledge acks=1 writes).',
  ),
];

export const kraftGlossaryTerms = [
  defineTerm(
    'KRaft|Raft',
    glossaryLinkTargets.quorum,
    'Kafka’s variant of the Raft consensus protocol, with which the controllers replicate the cluster’s metadata.',
  ),
  defineTerm(
    'Controller|active controller',
    drillLink('controller-crash'),
    'A node of the metadata quorum, of which only the leader, the active controller, registers and fences brokers and elects partition leaders.',
  ),
  defineTerm(
    'Quorum|metadata quorum',
    glossaryLinkTargets.quorum,
    'The controllers that replicate the metadata log, of which a majority must be reachable for any metadata change.',
  ),
  defineTerm(
    'Voter',
    glossaryLinkTargets.quorum,
    'A controller that votes in the quorum’s elections and counts towards its majority.',
  ),
  defineTerm(
    'Observer',
    glossaryLinkTargets.quorum,
    'A node that fetches the metadata log without voting, as every broker does that is not also a voter.',
  ),
  defineTerm(
    'Candidate',
    drillLink('controller-crash'),
    'A voter that has raised the epoch and is requesting votes to become the quorum’s leader.',
  ),
  defineTerm(
    'Unattached',
    glossaryLinkTargets.quorum,
    'The state of a quorum node that knows the current epoch but not its leader.',
  ),
  defineTerm(
    'Resigned',
    glossaryLinkTargets.quorum,
    'The state of a quorum leader that has stepped down, because it is shutting down or no longer hears from a majority.',
  ),
  defineTerm(
    'Pre-vote|prospective',
    drillLink('controller-crash'),
    'A trial vote that a voter must win before it raises the epoch, so that an isolated node can’t depose a healthy leader.',
  ),
  defineTerm(
    'Metadata log|__cluster_metadata',
    glossaryLinkTargets.metadataLog,
    'The replicated log of all changes to brokers, topics, leaders, ISRs and configs, from which every node builds its view of the cluster.',
  ),
  defineEverydayTerm(
    'Metadata',
    glossaryLinkTargets.requests,
    'The description of the cluster’s brokers, topics and partition leaders, which clients cache and request again periodically and after errors.',
  ),
  defineTerm(
    'Heartbeat',
    drillLink('leader-crash'),
    'A periodic request that keeps a session alive, sent by a broker to the active controller and by a group member to its coordinator.',
  ),
  defineTerm(
    'Session timeout|broker.session.timeout.ms|session.timeout.ms',
    drillLink('leader-crash'),
    'The time without a heartbeat after which a broker is fenced (9 s by default) or a member is removed from its group (45 s by default).',
  ),
  defineTerm(
    'Fenced|fence|fencing|unfenced',
    drillLink('frozen-leader'),
    'Shut out: a fenced broker can’t be elected or join an ISR and is hidden from clients, and a fenced producer’s epoch is no longer accepted.',
  ),
];
