# yaml-language-server: $schema=../../../docs/drill.schema.json
name: consumer-crash-kip848
title: A consumer crashes, KIP-848
question: Which partitions pause when the coordinator assigns them?
teaches: With KIP-848 the coordinator assigns partitions. Only the partitions of the crashed member pause.
situation: One of three members crashes in a group with the new consumer protocol.
story: >
  One of three members crashes in a group with the new consumer protocol. Members only send heartbeats. The coordinator
  computes the assignment and returns each member's part in its heartbeat response, so the other members never stop
  reading. The session timeout is the broker's group.consumer.session.timeout.ms: 45 s by default, 6 s on the cluster of
  this drill.
level: advanced
tags: [consumer, rebalance, kip-848]
cluster:
  configs:
    group.consumer.session.timeout.ms: 6000
    group.consumer.min.session.timeout.ms: 6000
    group.consumer.heartbeat.interval.ms: 500
    group.consumer.min.heartbeat.interval.ms: 500
topics:
  payments: { partitions: 6, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
groups:
  billing: { topic: payments, members: 3, protocol: consumer }
predict:
  - ask: How long are the crashed member's partitions unassigned?
    measure: unownedMs
    answers: [{ say: less than 1 s, upTo: 1000 }, { say: about the session timeout (6 s), upTo: 9000 }, { say: longer }]
  - ask: How many of the six partitions are unassigned at some point?
    measure: partitionsUnowned
    answers: [{ say: 'two, those of the crashed member', upTo: 2 }, { say: more }]
steps:
  - wait: { groupStable: { of: billing, members: 3 } }
  - wait: { consumed: { by: billing, more: 300 } }
  - crashMember: billing
  - wait: { groupStable: { of: billing, members: 2 }, within: 90s }
  - wait: { lag: { of: billing, atMost: 30 } }
  - wait: { consumed: { by: billing, more: 200 } }
expect:
  lost: 0
  partitionsMoved: { atLeast: 2 }
  partitionsUnowned: { atLeast: 2, atMost: 4 }
  unownedMs: { atLeast: 1000, atMost: 60000 }
