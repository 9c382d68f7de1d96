# yaml-language-server: $schema=../../../docs/drill.schema.json
name: minority-partition
title: The leader is cut off from the others
question: What happens to the records that only the old leader has?
teaches: The majority continues without the isolated leader. Records that it could not replicate were never acknowledged.
situation: The network separates the leader from the other brokers, but clients still reach it.
story: >
  The leader is cut off from the other brokers, but clients still reach it. It can't replicate, so it acknowledges no
  acks=all writes. The majority fences it and elects another leader. When the link is restored, the old leader becomes a
  follower.
level: basic
tags: [network, leader, fencing, split brain]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: Is any record that the isolated leader acknowledged lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - cutOff: { of: leader of payments-0, from: brokers }
    as: lonely
  - wait: { newLeader: payments-0 }
  - wait: { writesResume: checkout }
  - heal: lonely
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  reordered: 0
  failed: 0
  elections: { atLeast: 1 }
