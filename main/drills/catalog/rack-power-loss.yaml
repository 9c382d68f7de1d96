# yaml-language-server: $schema=../../../docs/drill.schema.json
name: rack-power-loss
title: All replicas lose power together
question: Is acks=all enough in a single rack?
teaches: Replicas protect unflushed records only while one of them has power. Replicas in the same rack lose power together.
situation: Both replicas of a partition are in the same rack, and the rack loses power.
story: >
  Both replicas of payments are in the same rack, and the rack loses power. Kafka acknowledges a record when all in-sync
  replicas have it in memory. Neither had flushed the last records to disk, so they are lost, despite acks=all and
  min.insync.replicas=2. Put the replicas into different racks or zones and set broker.rack. Kafka then spreads the
  replicas of each partition over them.
level: advanced
tags: [disk, durability, loss]
topics:
  payments: { replicationFactor: 2, without: active controller, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
predict:
  - ask: Two replicas in sync, acks=all. Are acknowledged records lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 600 } }
  - powerOff: leader of payments-0
    as: first
  - powerOff: follower of payments-0
    as: second
  - start: first
  - start: second
  - wait: { writesResume: checkout }
  - wait: { inSync: { of: payments, size: 2 } }
expect:
  lost: { atLeast: 1 }
  # Violations are allowed: the idempotent producer's sequence continues after records that the brokers have lost.
  violations: { atLeast: 0 }
