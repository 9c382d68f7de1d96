# yaml-language-server: $schema=../../../docs/drill.schema.json
name: leader-crash
title: A leader dies
question: Is a record lost, and how long do writes pause?
teaches: With acks=all, no acknowledged record is lost. Writes pause until a follower takes over and the producer retries.
situation: The leader of a partition with three replicas is killed while a producer writes with acks=all.
story: >
  One broker leads payments-0 and two others follow it. The leader's process is killed with SIGKILL, so it can't shut
  down cleanly. The active controller detects this when the broker's session expires (after 1 s here, 9 s with Kafka's
  defaults). It makes an in-sync follower the leader and raises the leader epoch. The producer refreshes its metadata,
  finds the new leader and resends unacknowledged records.
level: first
tags: [leader, availability]
topics:
  payments:
    partitions: 1
    # Not the active controller: its successor would have to be elected first.
    leadBy: other voter
    configs: { min.insync.replicas: 2 }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
groups:
  billing: { topic: payments }
predict:
  - ask: Is an acknowledged record lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
  - ask: How long are writes paused?
    measure: writesUnavailableMs
    answers:
      - { say: less than 0.5 s, upTo: 500 }
      - { say: 0.5 to 3 s, upTo: 3000 }
      - { say: 3 to 10 s, upTo: 10000 }
      - { say: longer }
steps:
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - kill: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - wait: { consumed: { by: billing, more: 100 } }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  reordered: 0
  failed: 0
  elections: { atLeast: 1 }
  writesUnavailableMs: { atMost: 15000 }
  consumed: { atLeast: 600 }
  readsUnavailableMs: { atMost: 15000 }
