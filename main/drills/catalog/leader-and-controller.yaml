# yaml-language-server: $schema=../../../docs/drill.schema.json
name: leader-and-controller
title: The leader was also the controller
question: How long do writes pause when two elections are needed?
teaches: 'The partition waits twice: until there is a new controller, and until that controller elects a new leader.'
situation: One broker leads the partition and is the active controller. It is killed.
story: >
  The broker that leads payments-0 is also the active controller. When it dies, no new leader can be elected until the
  quorum has elected a new controller. The new controller must first wait until the session of the dead broker expires.
level: basic
tags: [leader, quorum, availability]
topics:
  payments: { leadBy: active controller, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
predict:
  - ask: How long are writes unavailable?
    measure: writesUnavailableMs
    answers: [{ say: less than 1 s, upTo: 1000 }, { say: 1 to 5 s, upTo: 5000 }, { say: longer }]
steps:
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - kill: active controller
    as: victim
  - wait: { newController: true }
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  failed: 0
  elections: { atLeast: 1 }
  controllerElections: { atLeast: 1 }
  writesUnavailableMs: { atMost: 20000 }
