# yaml-language-server: $schema=../../../docs/drill.schema.json
name: slow-follower
title: A lagging follower drops out of the ISR
teaches: acks=all waits for the whole ISR. A follower that lags for replica.lag.time.max.ms leaves the ISR.
situation: A follower can’t reach the leader but still reaches the controller, while a producer writes with acks=all.
story: >
  A follower can't reach the leader, but still reaches the controller, so its session stays alive. Until the leader
  removes it from the ISR, every acks=all write waits for it. Then two in-sync replicas are enough. When the follower
  has caught up, it rejoins the ISR. replica.lag.time.max.ms is 2 s on Highwater's clusters and 30 s by default in
  Kafka.
level: basic
tags: [isr, network, latency]
topics:
  payments: { leadBy: other voter, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 300 }
predict:
  - ask: How long do writes wait for the slow follower?
    measure: writesUnavailableMs
    answers:
      [{ say: not at all, upTo: 250 }, { say: about replica.lag.time.max.ms, upTo: 4000 }, { say: until it is back }]
steps:
  - wait: { acknowledged: { by: checkout, more: 300 } }
  # The follower still reaches the controller, so it is not fenced.
  - cutOff: { of: plain follower of payments-0, from: leader of payments-0 }
    as: slow
  - wait: { inSync: { of: payments, size: 2 } }
  - wait: { writesResume: checkout }
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - heal: slow
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  duplicated: 0
  failed: 0
  elections: 0
  isrShrinks: { atLeast: 1 }
