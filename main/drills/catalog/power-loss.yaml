# yaml-language-server: $schema=../../../docs/drill.schema.json
name: power-loss
title: Power loss with and without flush
question: Is an acknowledged record already on disk?
teaches: Kafka acknowledges records before they are flushed to disk. With a single replica, a power loss loses them. flush.messages=1 prevents that and makes writes slower.
situation: A broker loses power. It holds the only replica of ledger, which flushes every batch, and of clicks, which does not.
story: >
  Two topics have a single replica on the same broker. ledger is flushed to disk after every batch (flush.messages=1).
  clicks is not flushed, which is Kafka's default. The machine loses power, and everything that was not flushed is lost.
  Kafka's usual protection is replication, not flushing: see the drill "Power loss with replicas".
level: advanced
tags: [disk, durability, loss]
topics:
  ledger: { replicationFactor: 1, leadBy: other voter, configs: { min.insync.replicas: 1, flush.messages: 1 } }
  clicks: { replicationFactor: 1, leadBy: other voter, configs: { min.insync.replicas: 1 } }
producers:
  bookkeeper: { topic: ledger, preset: durable, rate: 100 }
  tracker: { topic: clicks, preset: durable, rate: 300 }
predict:
  - ask: Does the topic without flush lose acknowledged records?
    measure: lost.tracker
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
  - ask: Does the topic with flush.messages=1 lose any?
    measure: lost.bookkeeper
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: tracker, more: 400 } }
  - wait: { acknowledged: { by: bookkeeper, more: 50 } }
  - powerOff: leader of clicks-0
    as: victim
  - start: victim
  - wait: { writesResume: tracker }
  - wait: { writesResume: bookkeeper }
expect:
  lost.tracker: { atLeast: 1 }
  lost.bookkeeper: 0
  # Violations are allowed: the idempotent producer's sequence continues after records that the broker has lost.
  violations: { atLeast: 0 }
