# yaml-language-server: $schema=../../../docs/drill.schema.json
name: controller-crash
title: The active controller dies
teaches: Reads and writes continue without a controller. Only metadata changes wait until the voters have elected a new one.
situation: The active controller is killed under load. It holds no replica of the topic.
story: >
  The active controller is killed. It holds no replica of payments, so writes and replication continue. The other two
  voters stop receiving its responses, request pre-votes from each other and elect a new controller, which then fences
  the dead broker.
level: basic
tags: [quorum, controller]
topics:
  payments: { partitions: 2, replicationFactor: 2, without: active controller, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
predict:
  - ask: Do writes pause while there is no active controller?
    measure: pauseWithoutControllerMs
    answers: [{ say: 'No', upTo: 500 }, { say: For a moment, upTo: 3000 }, { say: 'Yes' }]
  - ask: How long does it take to elect a new controller?
    measure: electionMs
    answers: [{ say: less than 1 s, upTo: 1000 }, { say: 1 to 3 s, upTo: 3000 }, { say: longer }]
steps:
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - kill: active controller
    as: crown
  - wait: { newController: true }
  - wait: { fenced: crown }
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - start: crown
  - wait: { unfenced: crown }
expect:
  lost: 0
  duplicated: 0
  failed: 0
  elections: 0
  controllerElections: { atLeast: 1 }
  electionMs: { atMost: 15000 }
