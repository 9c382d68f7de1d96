# yaml-language-server: $schema=../../../docs/drill.schema.json
name: poison-record
title: A record that can’t be parsed
question: Can one record hold up a whole partition?
teaches: A record that a program can't process blocks its whole partition, whichever consumer reads it. A dead letter topic solves this.
situation: A consumer crashes on one record and is restarted. Later the program gets a dead letter topic.
story: >
  billing can't parse one of the payments, and the program crashes. It is restarted. Every consumer that gets the
  partition reads the same record and crashes as well. Kafka does not skip the record, because no consumer has committed
  an offset beyond it. Then the program is fixed: it sends such records to a dead letter topic, with their original
  position, and continues. Those records can be inspected later.
level: basic
tags: [consumer, errors, dead-letters]
topics:
  payments: { partitions: 3, configs: { min.insync.replicas: 2 } }
  payments-dead: { configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, settings: { compression.type: none }, rate: 200 }
groups:
  billing: { topic: payments, members: 3, deadLetters: payments-dead }
predict:
  - ask: There are three consumers. How often does one crash because of this record?
    measure: crashes
    answers: [{ say: once, upTo: 1 }, { say: 'three times, then it is skipped', upTo: 3 }, { say: 'repeatedly' }]
steps:
  - wait: { groupStable: { of: billing, members: 3 } }
  - wait: { consumed: { by: billing, more: 200 } }
  - poison: billing
  - wait: { lag: { of: billing, atLeast: 800 }, within: 60s }
  - sendDeadLetters: billing
  - wait: { lag: { of: billing, atMost: 100 }, within: 60s }
expect:
  lost: 0
  crashes.billing: { atLeast: 2 }
  skipped.billing: 0
