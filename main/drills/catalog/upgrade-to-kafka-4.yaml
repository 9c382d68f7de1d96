# yaml-language-server: $schema=../../../docs/drill.schema.json
name: upgrade-to-kafka-4
title: An upgrade from Kafka 3.9 to 4.3
question: Do the clients keep working through a rolling upgrade?
teaches: A rolling upgrade loses no records. New features stay off until the feature versions are raised, which cannot be undone.
situation: Three brokers of Apache Kafka 3.9 are restarted one at a time as 4.3, under load. This drill needs Java 17.
story: >
  This drill runs Apache Kafka itself, and downloads both versions the first time. Each broker restarts as 4.3 on its
  own data, and the next one waits until all replicas are in sync. The feature versions are raised last, because a broker
  cannot return to 3.9 afterwards. Add your service under `programs` to see whether it survives the upgrade.
level: advanced
tags: [operations, availability]
cluster: { engine: apache-kafka@3.9, profile: kafka }
topics:
  payments: { partitions: 3, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 100 }
groups:
  billing: { topic: payments }
predict:
  - ask: Is an acknowledged record lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { consumed: { by: billing, more: 300 }, within: 60s }
  - rollingRestart: { to: apache-kafka@4.3, between: { inSync: { of: payments, size: 3 }, within: 60s } }
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - upgradeFeatures: true
  - wait: { consumed: { by: billing, more: 500 }, within: 60s }
expect:
  lost: 0
  duplicated: 0
  reordered: 0
  failed: 0
  uncleanElections: 0
