# yaml-language-server: $schema=../../../docs/drill.schema.json
name: outage-reassignment
title: A reassignment holds up ingestion
question: What does an unthrottled move do to live writes?
teaches: A reassignment shares its links with replication. Without a throttle, the live topics fall behind, and their writes wait.
situation: An operator moves partitions and expects no effect. An archive is copied without a throttle over the link that replicates a live topic.
story: >
  Moving partitions is meant to have no effect on clients. Here, the eight partitions of an archive are copied over
  the link that also replicates a live topic. Each partition gets an equal part of every fetch, which is less than the live
  one needs. Its high watermark falls behind, so writes with acks=all wait, and consumers get their records late. A
  throttle makes the move slower and leaves room for the live topic.
outage:
  source: https://status.rollbar.com/incidents/j8lv6pbks1j9
  leavesOut: >-
    Only the reassignment comes from the report. There, a coordinator hung, and consuming failed while key topics still took
    writes. The saturated link, the slow writes and the fix are this drill's own, and its fetches are scaled down.
level: advanced
tags: [outage, reassignment, network]
cluster:
  controllers: 1
  brokers: 2
  configs: { replica.fetch.max.bytes: 10000, replica.lag.time.max.ms: 30000, replication.quota.window.num: 2 }
topics:
  archive: { partitions: 8, replicationFactor: 1, leadBy: broker 1, configs: { min.insync.replicas: 1 } }
  items: { replicationFactor: 2, leadBy: broker 1, configs: { min.insync.replicas: 2 } }
producers:
  ingest:
    {
      topic: items,
      timeouts: preset,
      rate: 50,
      valueBytes: 2000,
      settings: { compression.type: none, batch.size: 8000 },
    }
  backfill:
    { topic: archive, rate: 100, valueBytes: 9000, keys: 5000, settings: { compression.type: none, batch.size: 8000 } }
predict:
  - ask: For how long are the live topic's writes slow?
    measure: writesUnavailableMs.ingest
    answers: [{ say: about a second at most, upTo: 1500 }, { say: for most of the move }]
steps:
  - wait: { acknowledged: { by: backfill, more: 250 } }
  - stopProducer: backfill
  - wait: 1s
  - bandwidth: { of: broker 1, from: broker 2, direction: out, bytesPerSecond: 500000 }
  - reassign: { of: archive, to: [broker 1, broker 2] }
  - wait: { reassigned: archive, within: 90s }
  - wait: { answered: { by: ingest, within: 1s } }
expect:
  lost: 0
  writesUnavailableMs.ingest: { atLeast: 3s }
remedy:
  say: a throttle of 150,000 bytes/s
  change: { steps: { reassign: { bytesPerSecond: 150000 } } }
  expect: { lost: 0, writesUnavailableMs.ingest: { atMost: 1500ms } }
