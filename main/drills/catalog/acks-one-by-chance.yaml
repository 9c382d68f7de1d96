# yaml-language-server: $schema=../../../docs/drill.schema.json
name: acks-one-by-chance
title: acks=1 under a plain crash
question: Does acks=1 lose records in every crash?
teaches: With acks=1, a crash loses the records that no follower has fetched yet. In many runs there are none.
situation: The leader is killed under load, while one producer writes with acks=1 and one with acks=all.
story: >
  The leader is killed under load. Whether its last records had reached a follower is a matter of chance. acks=1 can
  lose some of them. acks=all never does.
level: basic
tags: [durability, acks, loss]
topics:
  payments: { configs: { min.insync.replicas: 2 } }
producers:
  quick: { topic: payments, preset: leader-only, rate: 4000, settings: { linger.ms: 0, batch.size: 1024 } }
  safe: { topic: payments, preset: durable, rate: 100 }
predict:
  - ask: How many records does acks=1 lose this time?
    measure: lost.quick
    answers: [{ say: none, upTo: 0 }, { say: up to 20, upTo: 20 }, { say: more }]
steps:
  - wait: { acknowledged: { by: quick, more: 4000 } }
  - kill: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: safe }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost.quick: { atLeast: 0 }
  lost.safe: 0
  duplicated.safe: 0
  elections: { atLeast: 1 }
