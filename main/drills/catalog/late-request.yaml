# yaml-language-server: $schema=../../../docs/drill.schema.json
name: late-request
title: A request arrives after its timeout
question: Is a request still written after its sender gave up?
teaches: A request that arrives after its sender gave up is still processed. Only an idempotent producer avoids a duplicate from the retry.
situation: A Produce request is delayed until the producer has retried it, once without idempotence and once with it.
story: >
  One Produce request is delayed before it reaches the leader. The producer reaches its request timeout, closes the
  connection and sends the records again over a new one. Then the first request is released. No client waits for its
  response any more, but the leader still processes it. The drill does this to a producer without idempotence and to one
  with it.
level: basic
tags: [idempotence, duplicates, network]
topics:
  payments: { configs: { min.insync.replicas: 2 } }
producers:
  plain: { topic: payments, preset: no-idempotence, rate: 50 }
  exact: { topic: payments, preset: durable, rate: 50 }
predict:
  - ask: What does the late request do without idempotence?
    measure: duplicated.plain
    answers: [{ say: Nothing, upTo: 0 }, { say: It writes its records a second time }]
  - ask: And with idempotence?
    measure: duplicated.exact
    answers: [{ say: Nothing, upTo: 0 }, { say: It writes its records a second time }]
steps:
  - wait: { acknowledged: { by: plain, more: 50 } }
  - hold: { api: Produce, from: plain, to: leader of payments-0, for: 60s }
  - wait: { writesStall: { by: plain, for: 1s } }
  - wait: { writesResume: plain }
  - heal:
    note: Release the late request
  - wait: { acknowledged: { by: exact, more: 50 } }
  - hold: { api: Produce, from: exact, to: leader of payments-0, for: 60s }
  - wait: { writesStall: { by: exact, for: 1s } }
  - wait: { writesResume: exact }
  - heal:
    note: Release the late request
  - wait: { acknowledged: { by: exact, more: 50 } }
expect:
  duplicated.plain: { atLeast: 1 }
  duplicated.exact: 0
  reordered.exact: 0
  lost: 0
