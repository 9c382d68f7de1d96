# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-brokers-cut-off
title: All brokers are active, and writes fail
teaches: A broker that reaches the controller counts as active, even if it can't reach another broker.
story: >
  A follower of payments can't reach its leader any more. Both still reach the controller, so all brokers are active,
  but the ISR lacks a replica.
level: advanced
tags: [incident, network, replication]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 3 } }
producers:
  checkout: { topic: payments, rate: 150 }
groups:
  billing: { topic: payments }
steps:
  - cutOff: { of: plain follower of payments-0, from: leader of payments-0 }
    as: victim
incident:
  cause: { kind: brokers-cut-off, at: [victim, leader of payments-0] }
  why: >
    The link between two brokers was cut. Both still reached the controller and clients, so both were active. But
    neither could fetch from the other, so each left the ISR of the partitions that the other leads. payments needs
    three in-sync replicas.
  well:
    - answered: { by: checkout, within: 1s }
  signals:
    - when: { event: { kind: partition.isrShrunk } }
      sees: two brokers are missing only from the ISR of each other's partitions
      screen: Cluster, Partitions and replicas
      metric: kafka_server_replicamanager_underreplicatedpartitions
      command: kafka-topics.sh --describe --under-replicated-partitions
  cure:
    - heal: victim
