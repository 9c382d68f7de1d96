# yaml-language-server: $schema=../../../docs/drill.schema.json
name: poll-interval
title: Slow work between two polls
question: Does a group of slow consumers stay stable?
teaches: A consumer leaves its group if it works on one poll for longer than max.poll.interval.ms. The next consumer starts the same work again.
situation: After a release, each record takes 40 ms instead of 1. max.poll.interval.ms is three seconds.
story: >
  A release takes 40 ms per record instead of 1. The backlog grows, each poll returns more records, and soon one poll
  takes longer than max.poll.interval.ms (three seconds here, five minutes by default). The client leaves the group, its
  partitions go to the other consumer, and none of the work is committed. The other consumer is just as slow. The group
  rebalances repeatedly and makes no progress. Fixes: faster processing, a smaller max.poll.records or a longer
  max.poll.interval.ms.
level: advanced
tags: [consumer, rebalance, lag]
topics:
  payments: { partitions: 4, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
groups:
  billing: { topic: payments, members: 2, workPerRecord: 1ms, maxPollInterval: 3s }
predict:
  - ask: The consumers are slow, but they work. Does the group stay stable?
    measure: rebalances
    answers:
      [{ say: 'Yes', upTo: 0 }, { say: 'No, it rebalances once', upTo: 1 }, { say: 'No, it rebalances repeatedly' }]
steps:
  - wait: { groupStable: { of: billing, members: 2 } }
  - wait: { consumed: { by: billing, more: 300 } }
  - work: { of: billing, perRecord: 40ms }
  - wait: { lag: { of: billing, atLeast: 2500 }, within: 60s }
  - work: { of: billing, perRecord: 1ms }
  - wait: { lag: { of: billing, atMost: 100 }, within: 60s }
expect:
  lost: 0
  skipped: 0
  rebalances.billing: { atLeast: 2 }
  deliveredAgain.billing: { atLeast: 1 }
