# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-broker-gone
title: One broker is down, and all writes fail
teaches: If min.insync.replicas equals the replication factor, the loss of any broker stops writes.
story: >
  payments needs three in-sync replicas and has three. The process of one broker ends, and every write is rejected until
  it is back.
level: first
tags: [incident, replication]
topics:
  payments: { partitions: 2, configs: { min.insync.replicas: 3 } }
producers:
  checkout: { topic: payments, rate: 150 }
groups:
  billing: { topic: payments }
steps:
  - kill: plain follower of payments-0
    as: victim
incident:
  cause: { kind: broker-gone, at: victim }
  why: >
    The process of a broker ended. Its partitions got new leaders when the broker's session expired: after 1 s here,
    after 9 s with Kafka's defaults. payments needs all three replicas in sync (min.insync.replicas=3), so the leaders
    rejected every write with NOT_ENOUGH_REPLICAS.
  well:
    - answered: { by: checkout, within: 1s }
  signals:
    - when: { event: { kind: process.exited } }
      sees: one broker has crashed
      screen: Cluster, Brokers
      metric: kafka_controller_kafkacontroller_fencedbrokercount
      command: kafka-broker-api-versions.sh lists one broker fewer
    - when: { refused: { by: checkout, error: NOT_ENOUGH_REPLICAS } }
      sees: writes are rejected with NOT_ENOUGH_REPLICAS
      screen: Requests, errors only
      metric: kafka_cluster_partition_underminisr
      command: kafka-topics.sh --describe --under-min-isr-partitions
  cure:
    - start: victim
