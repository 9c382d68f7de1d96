# yaml-language-server: $schema=../../../docs/drill.schema.json
name: quorum-lost
title: The quorum is lost
question: Can the last of three brokers accept writes?
teaches: Without a majority of the voters, the controller can neither elect a leader nor shrink an ISR, so writes with acks=all wait.
situation: Two of the three voters die. The remaining broker leads the partition.
story: >
  Both followers of payments die, and with them two of the three voters. The leader is alive, but the dead replicas are
  still in the ISR, and no controller can remove them. No record is acknowledged until one of them returns. None is lost.
level: advanced
tags: [quorum, availability]
topics:
  payments: { configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: One of three brokers is alive and leads. Can the producer write?
    measure: writesUnavailableMs
    answers: [{ say: 'Yes', upTo: 500 }, { say: 'No' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - kill: follower of payments-0
    as: first
  - kill: other follower of payments-0
    as: second
  - wait: { writesStall: { by: checkout, for: 2s } }
  - start: first
  - wait: { writesResume: checkout }
  - start: second
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  failed: 0
  writesUnavailableMs: { atLeast: 2000 }
