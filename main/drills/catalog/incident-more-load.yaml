# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-more-load
title: More records than the group can read
teaches: Lag that grows in all partitions at once means that the whole group is overloaded.
story: >
  A producer sends three times as many records as before, more than the consumers can process.
level: first
tags: [incident, consumers, load]
topics:
  payments: { partitions: 4 }
producers:
  checkout: { topic: payments, rate: 40 }
groups:
  billing: { topic: payments, members: 2, workPerRecord: 20ms }
steps:
  - wait: { groupStable: { of: billing, members: 2 } }
  - rate: { of: checkout, perSecond: 130 }
incident:
  cause: { kind: more-load, at: checkout }
  why: >
    A new release of checkout sent 130 records/s instead of 40. Two consumers that need 20 ms per record process 100.
    Lag grew in all partitions.
  well:
    - lag: { of: billing, atMost: 300 }
  signals:
    - when: { lag: { of: billing, atLeast: 300 } }
      sees: lag grows in all partitions, and the topic receives three times as much as before
      screen: Groups, beside the topic's rate on Topics
      metric: kafka_server_brokertopicmetrics_messagesin_total
      command: kafka-consumer-groups.sh --describe --all-groups
  cure:
    - rollBackClient: checkout
