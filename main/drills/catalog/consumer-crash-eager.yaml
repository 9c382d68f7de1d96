# yaml-language-server: $schema=../../../docs/drill.schema.json
name: consumer-crash-eager
title: A consumer crashes, eager
question: Do the healthy members pause too?
teaches: A crashed member’s partitions wait for its session to expire. An eager assignor then takes all other partitions from their members too, for a moment.
situation: One of three members crashes in a group with the range assignor.
story: >
  One of three members crashes without leaving the group. The coordinator detects this when its session expires and
  starts a rebalance. With the range assignor (eager), all members give up all partitions first. Records that were read
  but not committed are read again by the new owner.
level: basic
tags: [consumer, rebalance]
topics:
  payments: { partitions: 6, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
groups:
  billing: { topic: payments, members: 3, assignor: range }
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
  partitionsUnowned: 6
