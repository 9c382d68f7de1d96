# yaml-language-server: $schema=../../../docs/drill.schema.json
name: lost-answers
title: The leader’s responses are lost
question: When does a retry write a record twice?
teaches: A retry after a lost response writes the record twice, unless the producer is idempotent.
situation: The leader writes records, but its responses do not arrive. Two producers retry, and only one is idempotent.
story: >
  The leader writes and replicates, but its responses do not reach the clients. They reach their request timeout and
  send again. Without idempotence the leader can't distinguish a retry from a new record and appends it twice.
level: basic
tags: [idempotence, duplicates, network]
topics:
  payments: { configs: { min.insync.replicas: 2 } }
producers:
  plain: { topic: payments, preset: no-idempotence, rate: 100 }
  exact: { topic: payments, preset: durable, rate: 100 }
predict:
  - ask: How many duplicates does the producer without idempotence cause?
    measure: duplicated.plain
    answers: [{ say: none, upTo: 0 }, { say: some }]
  - ask: And the idempotent one?
    measure: duplicated.exact
    answers: [{ say: none, upTo: 0 }, { say: some }]
steps:
  - wait: { acknowledged: { by: plain, more: 100 } }
  - cutOff: { of: leader of payments-0, from: clients, direction: out }
    as: mute
  - wait: { writesStall: { by: plain, for: 2s } }
  - heal: mute
  - wait: { writesResume: plain }
  - wait: { writesResume: exact }
expect:
  duplicated.plain: { atLeast: 1 }
  duplicated.exact: 0
  reordered.exact: 0
  lost: 0
