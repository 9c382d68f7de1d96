# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-topic-setting
title: A topic setting was changed
teaches: A changed topic setting affects all its producers at once. The event log and kafka-configs show the change.
story: >
  max.message.bytes of payments is set so low that no batch fits. refunds is not affected.
level: first
tags: [incident, configs]
topics:
  payments: { partitions: 2 }
  refunds: { partitions: 2 }
producers:
  checkout: { topic: payments, rate: 100 }
  support: { topic: refunds, rate: 50 }
steps:
  - config: { topic: payments, set: { max.message.bytes: 70 } }
incident:
  cause: { kind: topic-setting, at: payments }
  why: >
    max.message.bytes of the topic was set to 70. The leaders rejected every batch with MESSAGE_TOO_LARGE. Retries do
    not help with that error, so the records failed permanently.
  well:
    - answered: { by: checkout, within: 1s }
  signals:
    - when: { event: { kind: config.changed } }
      sees: max.message.bytes was changed
      screen: Events; the topic's Configs tab, where it is shown as an override
      command: kafka-configs.sh --describe --entity-type topics
    - when: { refused: { by: checkout, error: MESSAGE_TOO_LARGE } }
      sees: records fail with MESSAGE_TOO_LARGE
      screen: Requests, errors only
      metric: kafka_server_brokertopicmetrics_bytesrejected_total
  cure:
    - config: { topic: payments, set: { max.message.bytes: 1048588 } }
