// The manual's descriptions, in Markdown, of names that the code lists without help text. A key holds the names that
// share a row, separated by spaces. The generator fails if a name in the code is missing here, or the reverse.

export const steps = {
  'kill stop start restart freeze resume': 'SIGKILL, controlled shutdown, start, stop and start, SIGSTOP, SIGCONT',
  powerOff: 'kills the process and discards its unsynced data',
  wipe: 'kills the process if it runs, and starts it with an [empty disk](#replacing-a-disk)',
  'cutOff refuse flap delay loss bandwidth':
    'network [faults](#faults): `{ of, from, direction }`; `from` is `brokers` (the default), `clients` or roles',
  'cutClientsOff slowDown':
    '`cutOff` from `clients`; a `delay` on all links, by default of 200 ms with 50 ms of jitter',
  'hold dropMessages':
    '`hold: { api, from, to, message, for }` holds the next matching message; `dropMessages` drops the held ones. If `from` names producers, only the first counts',
  'failRequests diskFull slowDisk diskError clockSkew': 'other [faults](#faults): `of` and their settings',
  heal: 'ends the faults on one broker or rack, or with `all` every fault of the drill',
  rollingRestart:
    'restarts each dedicated controller and then each broker in turn; `downtime` keeps each down for a duration such as `5m`, and `between` is a condition to wait for after each',
  'upgrade upgradeFeatures':
    '`{ broker, to }` restarts a broker on [another version of Apache Kafka](guides/local-clusters.md#apache-kafka), as `rollingRestart` does with `to`; raises the feature versions',
  'startProducer stopProducer rate keys': 'control the load',
  crashProducer:
    'kills a producer without a flush. Its unacknowledged records count as `abandoned`. It stays down until `startProducer` or `restartClient`',
  restartMembers:
    'restarts a group’s members one at a time, oldest first. Each stays down for `downtime`, and the next one stops once the partitions are evenly divided again',
  addMember:
    'adds a consumer. With `{ of, topic, assignor, instanceId }`, it [differs from its group](#consumers-that-differ-or-fail)',
  'stopMember crashMember': 'remove a consumer; the oldest member leaves first',
  'hangMember work':
    "`hangMember` makes a member stop reading while it still sends heartbeats; `work: { of, perRecord }` sets a group's processing time per record",
  'poison sendDeadLetters':
    "`poison` makes a group's next record crash every member that reads it; after `sendDeadLetters`, members send it to the dead letter topic instead",
  'restartClient rollBackClient':
    "restart a client's processes; restore its rate, keys and processing time to the values in the file",
  quota: "`{ of, bytesPerSecond }` sets a producer's quota, and `null` removes it",
  'startCopier crashCopier': 'start another process of a copier; kill the current one between its write and its commit',
  'freezeCopier thawCopier': 'pause a copier between its write and its commit; resume it from that point',
  disturb:
    '`{ program, by, when, request }` disturbs a program at a [moment](#moments). `tries: 8, until: recordsLost` repeats it until that measure is not zero',
  'killProgram programWorks': 'kill and restart a program; wait until it processes new records from every partition',
  'config electPreferred electUnclean': "change a topic's configs; request a preferred or unclean leader election",
  addBroker:
    'starts a broker with the next id, in the next of the `racks`, and waits until it serves clients. It does not vote, and gets no replica by itself. Later steps can name it as `broker N` or through `as`. The drill runs on a temporary cluster',
  reassign:
    '`{ of, to, bytesPerSecond }` starts to move a topic or partition to a list of roles, with an optional throttle that ends with the move',
  resetOffsets:
    '`{ of, to: earliest | latest }` or `{ of, shiftBy }` changes the offset of each partition. It stops the group meanwhile, because Kafka refuses to reset a running one',
  addPartitions: '`{ of, to }` raises a topic’s partition count. Clients notice it when they refresh their metadata',
  recreateTopic:
    'deletes a topic and creates it as the file declares it. If it cannot be read just before, `lost`, `deleted` and `skipped` are unknown. No copier or program may use it, and Kafka’s guarantees about reading it are not checked',
  wait: 'waits for a duration such as `10s`, or for a [condition](#conditions)',
};

export const conditions = {
  'acknowledged failed consumed copied registered':
    '`{ by, more }`: that many more records or schemas since the step began',
  refused: '`{ by, error, more }`',
  answered: '`{ by, within }`: every record of the last second got its response in time',
  clientsWork: '`true`: no partition is offline, and every client has written, read and committed since the step began',
  'writesResume writesStall': 'a producer; `{ by, for }`',
  'newLeader offline': 'a partition',
  'leader inSync': '`{ of, is }`; `{ of, size }`',
  reassigned: 'a topic with no move in progress',
  newController: '`true`',
  'fenced unfenced ended': 'a role',
  'lag groupStable': '`{ of, atLeast, atMost }`; `{ of, members }`, where no member has crashed or stopped',
  copierFenced: 'a copier',
  event: 'fields of a journal event since the last fault or repair',
  within: 'the time after which an unmet condition ends the run; 30 s by default',
  orAfter: 'instead of `within`: the time after which the run continues although the condition is unmet',
};

export const moments = {
  kill: 'SIGKILL before the broker gets the request, or before the program gets the response; then a restart. Before Produce, writes are first held for 12 s or more',
  term: 'SIGTERM while the request is in flight, and SIGKILL after 30 s; then a restart',
  drop: 'the request or the response is dropped and its connection closed',
  refuse: 'every write fails for 12 s',
  'error fatal':
    'the next request, and any that reaches another broker at the same time, gets a retriable or a fatal error code, such as `TOPIC_AUTHORIZATION_FAILED`; `code` names the retriable one',
  unreplicated: 'the leader acknowledges a write and dies before its followers have it; tried only without `acks=all`',
  freeze: 'SIGSTOP; a second instance takes over; the first one resumes',
  join: 'a second instance starts a rebalance in the middle of the step',
  broker:
    'the broker dies before it gets the request, or before it responds; it is restarted once the program works again',
  move: 'the leader or coordinator moves to another broker while the request is in flight',
  rolling:
    "each broker is shut down and restarted in turn, the group's coordinator first; the report gives the longest pause",
  late: 'the request arrives after 3 s',
  poison: 'the program reads a record that it cannot parse, amid valid ones',
  leaderless:
    'one input and one output partition are reduced to one replica, whose broker stops for 5 s; the replicas are then restored',
  marker: 'a transaction is committed, and no record follows its marker until the program has handled it',
  aborted: 'a transaction of three valid records is aborted',
  gap: 'a partition is compacted while the program is down, so that its position and the end of a batch have no record',
  'null-key null-value':
    'the program reads a record without a key or without a value; `verify` is not run from then on',
};

export const checks = {
  'unsafe-to-stop':
    'a partition is offline, is below its minimum, or has lost replicas and is exactly at it. Replicas that a reassignment is adding are left out',
  'single-replica': 'a topic has one replica, or automatically created topics would. Not on a cluster of one broker',
  'restart-stops-writes': 'a topic has several replicas and needs all of them in sync',
  'weak-internal-topic':
    'either of the last two holds for the actual replicas of `__consumer_offsets`, `__transaction_state` or `__share_group_state`, or one of them cannot be created, because its replication factor exceeds the number of brokers',
  'rack-loss': 'fewer replicas than the minimum are outside a rack, only some brokers have a rack, or all share one',
  'fragile-quorum':
    'the voters that are caught up lose their majority with one node or one rack, or no controller responds',
  'single-copy-acks': 'a replicated topic has a minimum of 1. Critical if it also allows unclean elections',
  'unsafe-producer':
    'a producer of a local cluster writes with `acks=0` or `acks=1`. It never affects `--fail-on`, and is not listed as passed unless a producer was seen',
  'retention-overtakes-group':
    'a committed offset is outside the log, or unread records have used 80 % of `retention.ms` or `retention.bytes`, or the log start gains on the group',
  'disk-filling':
    'a log directory has failed, is 80 % full (critical from 95 %) or would fill within a day, or a topic has neither retention nor compaction',
  'stuck-client':
    'the brokers of a local cluster [refuse a client](../guides/lag.md#refused-clients). It never affects `--fail-on`, and is not listed as passed on other clusters',
  'stalled-group':
    'a group has unread records and no members, an offset stays put while records wait for over a minute, local brokers see a [consumer’s mistake](../guides/lag.md#consumer-mistakes), an open transaction holds a group back, or a partition has no member or no committed offset. It also lists groups that keep rebalancing or have another diagnosis, which never affects `--fail-on`',
  'offsets-expire':
    'no member subscribes to a topic with offsets, or a KIP-848 group reads a partition that has been idle for `offsets.retention.minutes`',
  'hanging-transaction': 'a transaction is older than `transaction.max.timeout.ms` and unknown to its coordinator',
  'state-topic-cleanup':
    "retention applies to `_schemas`, Kafka Connect's topics, or the offsets or transaction log, or a partition of `__consumer_offsets` exceeds 1 GB",
  'producer-ids': 'a partition has 1,000 producer ids. A warning if their number is growing',
  'timestamps-defeat-retention': 'the largest timestamp of a partition is over an hour ahead, or looks like seconds',
  'lag-skew':
    "in both samples, one partition has a lag of 1,000, over half of a group's lag on the topic, and five times the average of the others",
  'leader-skew':
    'one of several running brokers leads 80 % of the partitions, with or without internal topics. Not below six partitions. Otherwise, a note that never affects `--fail-on` counts the partitions that are away from their preferred leader',
};
