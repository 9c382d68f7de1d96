# yaml-language-server: $schema=../../../docs/drill.schema.json
name: one-way-cut
title: A leader that can send but not receive
teaches: A broker that receives no responses stops sending requests, so a cut in one direction has the effect of a full cut.
situation: Everything that the other brokers send to the leader is lost, but what it sends arrives.
story: >
  Everything that the other brokers send to the leader is lost, but what it sends arrives. Its heartbeats should keep
  its session alive. But each heartbeat waits for the response to the one before, and the followers' fetch requests
  never arrive. The controller fences it, and a follower takes over.
level: advanced
tags: [network, gray-failure]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: Does another broker become the leader during the cut?
    measure: elections
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - cutOff: { of: leader of payments-0, from: brokers, direction: in }
    as: deaf
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - heal: deaf
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  reordered: 0
  failed: 0
  elections: { atLeast: 1 }
