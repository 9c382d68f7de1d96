# yaml-language-server: $schema=../../../docs/drill.schema.json
name: delivery-semantics
title: At most once, at least once, exactly once
question: Which guarantee loses records in a crash, and which repeats them?
teaches: A copier reads a record, writes a copy and commits its offset. The order of the last two decides whether a crash loses or repeats records. Inside Kafka, doing both in one transaction prevents loss and duplicates.
situation: Three programs copy payments. One commits first, one writes first, and one uses a transaction. Each crashes halfway.
story: >
  Three programs copy the same payments. One commits its offset before writing, one after, and one does both in a
  transaction. Each crashes between its two steps and is restarted. Then a leader is killed while all three are running.
  At the end a read_committed consumer counts every payment in each output. A transaction covers only Kafka's records
  and offsets. If the program also charges a card, sends an email or writes to a database, a restart does that again.
level: advanced
tags: [transactions, exactly-once, offsets, delivery]
topics:
  payments: { partitions: 2, configs: { min.insync.replicas: 2 } }
  once-at-most: { partitions: 2, configs: { min.insync.replicas: 2 } }
  once-at-least: { partitions: 2, configs: { min.insync.replicas: 2 } }
  once-exactly: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, settings: { compression.type: none }, rate: 200 }
copiers:
  most: { from: payments, to: once-at-most, mode: at-most-once }
  least: { from: payments, to: once-at-least, mode: at-least-once }
  exact: { from: payments, to: once-exactly, mode: exactly-once }
predict:
  - ask: What is lost if the program commits its offset first?
    measure: copiesLost.most
    answers: [{ say: nothing, upTo: 0 }, { say: some payments }]
  - ask: What is duplicated if the program writes first?
    measure: copiesDuplicated.least
    answers: [{ say: nothing, upTo: 0 }, { say: some payments }]
  - ask: What does the transactional program lose or duplicate?
    measure: copiesDuplicated.exact
    answers: [{ say: nothing, upTo: 0 }, { say: some payments }]
steps:
  - wait: { copied: { by: most, more: 200 } }
  - wait: { copied: { by: least, more: 200 } }
  - wait: { copied: { by: exact, more: 200 } }
  - crashCopier: most
  - crashCopier: least
  - crashCopier: exact
  - startCopier: most
  - startCopier: least
  - startCopier: exact
  - wait: { copied: { by: exact, more: 100 } }
  - kill: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0 }
  - wait: { copied: { by: exact, more: 100 } }
  - wait: { copied: { by: least, more: 100 } }
  - start: victim
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: 0
  copiesLost.most: { atLeast: 1 }
  copiesLost.least: 0
  copiesDuplicated.least: { atLeast: 1 }
  copiesLost.exact: 0
  copiesDuplicated.exact: 0
