# yaml-language-server: $schema=../../../docs/drill.schema.json
name: two-zones-or-three
title: Two zones or three, side by side
question: Which topic stays writable when a zone fails?
teaches: With only two zones, one of them holds two of the three replicas. If that zone fails, min.insync.replicas=2 stops all writes.
situation: One topic has its three replicas in two zones, and another in three. Then zone a fails.
story: >
  Brokers 1 and 4 are in zone a, broker 2 is in zone b and broker 3 is in zone c. The topic "two-zones" uses only zones
  a and b, so two of its three replicas are in zone a. The topic "three-zones" has one replica in each zone. When zone a
  fails, the first topic has one in-sync replica left and rejects acks=all writes until the zone returns. The second
  elects a new leader and continues. Neither loses a record. The controllers are dedicated and survive here. In two real
  zones, one zone would also hold the majority of the controllers, and its loss would stop all leader elections.
level: advanced
tags: [racks, availability, durability]
cluster: { brokers: 4, controllers: 1, racks: [a, b, c] }
topics:
  two-zones: { leadBy: rack a, without: broker 3, configs: { min.insync.replicas: 2 } }
  three-zones: { leadBy: rack a, configs: { min.insync.replicas: 2 } }
producers:
  in-two: { topic: two-zones, preset: durable, rate: 100 }
  in-three: { topic: three-zones, preset: durable, rate: 100 }
predict:
  - ask: For how long can the topic in two zones not be written to?
    measure: writesUnavailableMs.in-two
    answers: [{ say: Only during the failover, upTo: 5000 }, { say: Until the zone returns }]
  - ask: Are acknowledged records lost?
    measure: lost
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { acknowledged: { by: in-two, more: 100 } }
  - kill: rack a
  - wait: { refused: { by: in-two, error: NOT_ENOUGH_REPLICAS } }
  - wait: { acknowledged: { by: in-three, more: 200 } }
  - wait: { writesStall: { by: in-two, for: 7s } }
  - start: rack a
  - wait: { inSync: { of: two-zones, size: 3 } }
  - wait: { inSync: { of: three-zones, size: 3 } }
  - wait: { writesResume: in-two }
expect:
  lost: 0
  writesUnavailableMs.in-two: { atLeast: 6s }
  refusedAttempts.in-two: { atLeast: 1 }
  failed.in-three: 0
