# yaml-language-server: $schema=../../../docs/drill.schema.json
name: consumer-crash-cooperative
title: A consumer crashes, cooperative
question: Do the healthy members keep their partitions?
teaches: With a cooperative assignor, only the partitions of the crashed member pause.
situation: One of three members crashes in a group with the cooperative-sticky assignor.
story: >
  One of three members crashes in a group with the cooperative-sticky assignor. The other members keep their partitions
  during the rebalance and continue reading. Only the partitions of the crashed member are unassigned until its session
  expires.
level: basic
tags: [consumer, rebalance]
topics:
  payments: { partitions: 6, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
groups:
  billing: { topic: payments, members: 3, assignor: cooperative-sticky }
predict:
  - ask: How long are the crashed member's partitions unassigned?
    measure: unownedMs
    answers:
      [
        { say: less than 1 s, upTo: 1000 },
        { say: about the session timeout (6 s; Kafka’s default is 45 s), upTo: 9000 },
        { say: longer },
      ]
  - ask: How many of the six partitions move to another member?
    measure: partitionsMoved
    answers: [{ say: two, upTo: 2 }, { say: more than two }]
steps:
  - wait: { groupStable: { of: billing, members: 3 } }
  - wait: { consumed: { by: billing, more: 300 } }
  - crashMember: billing
  - wait: { groupStable: { of: billing, members: 2 } }
  - wait: { lag: { of: billing, atMost: 30 } }
  - wait: { consumed: { by: billing, more: 200 } }
expect:
  lost: 0
  rebalances: { atLeast: 1 }
  unownedMs: { atLeast: 1000, atMost: 15000 }
  partitionsMoved: { atLeast: 2 }
  partitionsUnowned: { atLeast: 2, atMost: 4 }
