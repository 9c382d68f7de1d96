# yaml-language-server: $schema=../../../docs/drill.schema.json
name: rolling-restart
title: A rolling restart
question: How long do writes pause during a planned restart?
teaches: A controlled shutdown moves leadership first, so restarting every broker costs little time and no records.
situation: Each broker in turn is shut down cleanly and started again, under load.
story: >
  The brokers are shut down and restarted one at a time. Before the next one, the drill waits until all replicas are in
  sync. The controller moves leadership away from a broker before it stops, and clients follow.
level: basic
tags: [operations, availability]
topics:
  payments: { partitions: 3, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
groups:
  billing: { topic: payments }
predict:
  - ask: What is the longest time without an acknowledgement?
    measure: writesUnavailableMs
    answers: [{ say: less than 1 s, upTo: 1000 }, { say: 1 to 5 s, upTo: 5000 }, { say: longer }]
steps:
  - wait: { acknowledged: { by: checkout, more: 300 } }
  - rollingRestart: { between: { inSync: { of: payments, size: 3 } } }
  - wait: { acknowledged: { by: checkout, more: 300 } }
expect:
  lost: 0
  duplicated: 0
  reordered: 0
  failed: 0
  elections: { atLeast: 1 }
  uncleanElections: 0
  writesUnavailableMs: { atMost: 8000 }
