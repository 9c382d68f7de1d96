# yaml-language-server: $schema=../../../docs/drill.schema.json
name: unclean-election-loses
title: An unclean election
question: What does it cost to elect a replica that is behind?
teaches: An unclean election restores availability and loses acknowledged records.
situation: The only live replica has missed records, and an operator forces it to become the leader.
story: >
  As in the drill "Only a stale replica is left", but an operator forces an unclean election with
  kafka-leader-election.sh. (unclean.leader.election.enable has the same effect at the controller's next check.) The
  follower that was behind becomes the leader at once. Records that it never had are lost, although they were
  acknowledged with acks=all.
level: advanced
tags: [isr, unclean, loss]
topics:
  payments: { replicationFactor: 2, without: active controller, configs: { min.insync.replicas: 1 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
predict:
  - ask: How many acknowledged records are lost?
    measure: lost
    answers: [{ say: none, upTo: 0 }, { say: those that the follower missed }]
steps:
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - kill: follower of payments-0
    as: behind
  - wait: { inSync: { of: payments, size: 1 } }
  - wait: { acknowledged: { by: checkout, more: 200 } }
  - kill: leader of payments-0
    as: last
  - start: behind
  - wait: { offline: payments-0 }
  - electUnclean: payments-0
  - wait: { leader: { of: payments-0, is: behind } }
  - wait: { writesResume: checkout }
  # The old leader stays down for a while. Without the unclean election, writes would be paused for all of that time.
  - wait: 8s
  - start: last
  - wait: { inSync: { of: payments, size: 2 } }
expect:
  lost: { atLeast: 1 }
  uncleanElections: { atLeast: 1 }
  truncatedRecords: { atLeast: 1 }
  # The checker reports each lost acks=all record as a violation, which is the point of this drill.
  violations: { atLeast: 1 }
