# yaml-language-server: $schema=../../../docs/drill.schema.json
name: clean-election-waits
title: Only a stale replica is left
question: Does a replica that missed records become the leader?
teaches: Without unclean elections, a partition stays offline until a replica with all acknowledged records is back.
situation: A follower misses records while it is down. It returns after the leader has shut down.
story: >
  One follower is down while the leader continues alone. Then the leader shuts down too, and the follower comes back.
  The follower lacks records, so it can't become the leader. The partition stays offline until the last in-sync replica
  returns. (If the leader had been killed, Kafka 4 would treat its return as an unclean recovery, because its disk may
  have lost records.)
level: advanced
tags: [isr, unclean, availability]
topics:
  payments: { replicationFactor: 2, without: active controller, configs: { min.insync.replicas: 1 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: The follower that missed records is the only one alive. Does it become the leader?
    measure: uncleanElections
    answers: [{ say: 'No, the partition waits', upTo: 0 }, { say: 'Yes' }]
  - ask: Is anything lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - kill: follower of payments-0
    as: behind
  - wait: { inSync: { of: payments, size: 1 } }
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - stop: leader of payments-0
    as: last
  - start: behind
  - wait: { offline: payments-0 }
  - wait: 1s
  - start: last
  - wait: { leader: { of: payments-0, is: last } }
  - wait: { writesResume: checkout }
  - wait: { inSync: { of: payments, size: 2 } }
expect:
  lost: 0
  duplicated: 0
  uncleanElections: 0
  offlineMs: { atLeast: 500 }
