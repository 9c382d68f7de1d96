# yaml-language-server: $schema=../../../docs/drill.schema.json
name: slow-disk
title: A disk with slow fsync
question: Do producers wait for the disk?
teaches: Producers do not wait for fsync, because replicas keep the records. The metadata quorum does wait for it.
situation: Every fsync on the partition’s leader takes 300 ms longer.
story: >
  Every fsync on the leader of payments takes 300 ms longer. Records are acknowledged from the page caches of the
  replicas and are hardly affected. The metadata log must be synced before a change is committed, so metadata changes
  become slower.
chart: latency
level: advanced
tags: [disk, latency]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: What happens to the producer's worst latency?
    measure: latencyP99Ms
    answers: [{ say: stays below 100 ms, upTo: 100 }, { say: below 1 s, upTo: 1000 }, { say: seconds }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - slowDisk: { of: leader of payments-0, by: 300ms }
    as: slow
  - wait: { acknowledged: { by: checkout, more: 600 } }
  - heal: slow
  - wait: { acknowledged: { by: checkout, more: 200 } }
expect:
  lost: 0
  duplicated: 0
  failed: 0
