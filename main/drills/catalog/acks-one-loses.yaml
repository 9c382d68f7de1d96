# yaml-language-server: $schema=../../../docs/drill.schema.json
name: acks-one-loses
title: acks=1 and acks=all, side by side
question: Which producer keeps its records through the same failure?
teaches: With acks=1, the producer gets its acknowledgement while only the leader has the record.
situation: Two producers keep writing while both followers are frozen. Then the leader dies.
story: >
  Both followers freeze for a moment. The leader keeps acknowledging acks=1 records that only it has. acks=all waits.
  Then the leader dies, the followers resume and one of them takes over. Records that only the dead leader had are lost,
  although they were acknowledged to the producer. When the old leader returns, it truncates them.
level: basic
tags: [durability, acks, loss]
topics:
  payments: { configs: { min.insync.replicas: 2 } }
# Uncompressed, so that any client can read and count the surviving records.
producers:
  quick: { topic: payments, preset: leader-only, rate: 300, settings: { compression.type: none } }
  safe: { topic: payments, preset: durable, rate: 100, settings: { compression.type: none } }
predict:
  - ask: Does the producer with acks=1 lose acknowledged records?
    measure: lost.quick
    answers: [{ say: 'No', upTo: 0 }, { say: A few, upTo: 20 }, { say: Many }]
  - ask: Does the producer with acks=all lose any?
    measure: lost.safe
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: quick, more: 200 } }
  - freeze: follower of payments-0
    as: first
  - freeze: other follower of payments-0
    as: second
  - wait: { acknowledged: { by: quick, more: 40 } }
  - kill: leader of payments-0
    as: victim
  - resume: first
  - resume: second
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: safe }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost.quick: { atLeast: 1 }
  lost.safe: 0
  duplicated.safe: 0
  reordered.safe: 0
  elections: { atLeast: 1 }
