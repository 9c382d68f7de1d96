# yaml-language-server: $schema=../../../docs/drill.schema.json
name: controllers-down
title: All controllers are down
question: What still works without a controller?
teaches: Brokers keep serving clients without a controller. If a leader then fails, there is no controller to elect a new one.
situation: All three dedicated controllers die. Later, the leader of a partition dies too.
story: >
  All three controllers are killed. The brokers keep their last metadata, so writes with acks=all, reads and transactions
  continue for longer than a broker session lasts. Then the leader of payments dies. No controller can fence it or elect
  a follower, so writes pause although two in-sync replicas are alive. They resume once two controllers have returned.
level: advanced
tags: [quorum, controller, availability]
cluster: { controllers: 3 }
topics:
  payments: { configs: { min.insync.replicas: 2 } }
  ledger: { configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
groups:
  billing: { topic: payments }
copiers:
  booking: { from: payments, to: ledger, mode: exactly-once, batch: 500 }
predict:
  - ask: Are acknowledged records lost when the controllers and then the leader die?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
  - ask: The leader dies while no controller runs. Does a follower take over at once?
    measure: writesUnavailableMs
    answers: [{ say: 'Yes', upTo: 3000 }, { say: 'No' }]
steps:
  - wait: { consumed: { by: billing, more: 200 } }
  - wait: { copied: { by: booking, more: 100 } }
  - kill: [controller 101, controller 102, controller 103]
  - wait: { acknowledged: { by: checkout, more: 1000 } }
  - wait: { consumed: { by: billing, more: 200 } }
  - wait: { copied: { by: booking, more: 200 } }
  - kill: leader of payments-0
    as: old-leader
  - wait: { writesStall: { by: checkout, for: 4s } }
  - start: [controller 101, controller 102]
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - start: [controller 103, old-leader]
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  copiesLost: 0
  copiesDuplicated.booking: 0
  controllerElections: { atLeast: 1 }
  writesUnavailableMs: { atLeast: 4000 }
