# yaml-language-server: $schema=../../../docs/drill.schema.json
name: power-loss-replicated
title: Power loss with replicas
question: Do records survive without a flush?
teaches: Kafka does not flush each record, so a machine that loses power loses records. Its replicas still have them, unless they lose power at the same time.
situation: The leader’s machine loses power before it has flushed its log. Its followers keep running.
story: >
  The leader's machine loses power, and with it all records not yet flushed to disk. Its followers have them all. When the
  broker returns, its log is shorter than before. It becomes a follower and fetches the missing records. This works only
  if the replicas have separate power: put them into different racks or zones (broker.rack).
level: basic
tags: [disk, durability]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
predict:
  - ask: Is an acknowledged record lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 400 } }
  - powerOff: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  failed: 0
  elections: { atLeast: 1 }
