# yaml-language-server: $schema=../../../docs/drill.schema.json
name: outage-destroyed-brokers
title: A runbook destroys brokers in every zone
question: Do three zones protect records when every disk is replaced?
teaches: Records survive the loss of a disk only if another in-sync replica still has them. Replace the brokers of one zone at a time.
situation: At Honeycomb in 2025, a runbook destroyed brokers. Here it replaces the disks in all three zones at once, while a producer writes with acks=all.
story: >
  In December 2025, Honeycomb cleaned up after a successful test of a zone failure. The runbook destroyed brokers on
  purpose, several partitions were left without a leader, and some could not be repaired. Here, each partition has one
  replica in each of three zones, and the runbook replaces the disks in all three before any has been filled again. The
  brokers return and look healthy, but the partitions start again at offset 0. acks=all does not help, because no copy
  is left.
outage:
  source: https://www.honeycomb.io/blog/incident-report-exercises-cleanups-and-evacuations
  leavesOut: >-
    Honeycomb's partitions stayed offline for hours, its ingestion went into overload, and the recovery took days. Here the
    brokers return at once with their old ids. The cluster's size, its settings and the fix are this drill's own.
level: advanced
tags: [outage, racks, durability, loss]
cluster: { controllers: 1, racks: [a, b, c] }
topics:
  events: { partitions: 3, configs: { min.insync.replicas: 2 } }
producers:
  ingest: { topic: events, preset: durable, timeouts: preset, rate: 100 }
predict:
  - ask: Are acknowledged records lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: ingest, more: 200 } }
  - wipe: [rack a, rack b, rack c]
  - wait: { inSync: { of: events, size: 3 }, within: 90s }
  - wait: { acknowledged: { by: ingest, more: 100 }, within: 60s }
expect:
  lost: { atLeast: 200 }
remedy:
  say: the brokers of only one zone replaced
  change: { steps: { wipe: rack a } }
  expect: { lost: 0, duplicated: 0 }
