# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-clients-cut-off
title: The cluster is healthy, and a third of the writes hang
teaches: Brokers don't know whether clients can reach them. Only clients see it.
story: >
  Clients can't reach one broker. The other brokers can, so it keeps its partitions, and writes to them time out.
level: advanced
tags: [incident, network]
topics:
  payments: { partitions: 3 }
producers:
  checkout: { topic: payments, rate: 150 }
groups:
  billing: { topic: payments, members: 2 }
steps:
  - cutOff: { of: leader of payments-0, from: clients }
    as: victim
incident:
  cause: { kind: clients-cut-off, at: victim }
  why: >
    Clients could not reach one broker, but all brokers could. That alone causes neither an election nor an ISR
    change, so the partitions of that broker could be neither written nor read.
  well:
    - answered: { by: checkout, within: 1s }
  signals:
    - when: { writesStall: { by: checkout, for: 1s } }
      sees: some partitions get no more records, and all of them have the same leader
      screen: the topic's Partitions, rate by partition; Requests, where that broker has none
      metric: kafka_server_brokertopicmetrics_messagesin_total of one broker stops increasing
      command: kafka-broker-api-versions.sh --bootstrap-server with each broker's address
  cure:
    - heal: victim
