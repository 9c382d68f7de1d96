# yaml-language-server: $schema=../../../docs/drill.schema.json
name: exactly-once-edge
title: Exactly once, with a card payment
question: Does exactly once hold outside Kafka?
teaches: A copier reads one topic and writes another. Exactly once holds only inside Kafka, so after a crash it repeats whatever it did elsewhere.
situation: A program charges a card, then commits a receipt and its offset in one transaction. It crashes before the commit.
story: >
  A program reads payments, charges a card for each and writes a receipt. The receipt and the offset are one
  transaction. The program crashes after charging the cards and before the commit. Kafka aborts the transaction, so no
  receipt is missing or duplicated. The card service is not part of the transaction, so the restarted program charges
  the same cards again. With an idempotency key for each charge, for example topic, partition and offset, the card
  service can detect the repetition.
level: advanced
tags: [transactions, exactly-once, delivery]
topics:
  payments: { partitions: 2, configs: { min.insync.replicas: 2 } }
  receipts: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, settings: { compression.type: none }, rate: 200 }
copiers:
  billing: { from: payments, to: receipts, mode: exactly-once }
predict:
  - ask: Is a receipt written twice, or not at all?
    measure: copiesDuplicated.billing
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
  - ask: Are cards charged twice?
    measure: workedAgain.billing
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { copied: { by: billing, more: 200 } }
  - crashCopier: billing
  - startCopier: billing
  - wait: { copied: { by: billing, more: 200 } }
expect:
  lost: 0
  copiesLost.billing: 0
  copiesDuplicated.billing: 0
  workedAgain.billing: { atLeast: 1 }
