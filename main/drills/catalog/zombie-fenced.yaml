# yaml-language-server: $schema=../../../docs/drill.schema.json
name: zombie-fenced
title: A zombie process resumes
question: Can a process still write after it was replaced?
teaches: A copier reads one topic and writes another. With transactions, a process that was replaced can no longer write, because its producer epoch is outdated.
situation: A program freezes in the middle of its work and is replaced. Then it resumes, once with transactions and once without.
story: >
  A program copies payments into a ledger. Each batch and its offsets are one transaction. In the middle of a
  transaction it freezes, as in a long garbage collection. Another process is started with the same transactional.id.
  Its InitProducerId raises the epoch and aborts the open transaction. Then the first process resumes and tries to
  commit. A second pair of processes does the same without transactions.
level: advanced
tags: [transactions, fencing, exactly-once, zombie]
topics:
  payments: { partitions: 2, configs: { min.insync.replicas: 2 } }
  ledger: { partitions: 2, configs: { min.insync.replicas: 2 } }
  journal: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: payments, preset: durable, rate: 200 }
copiers:
  exact: { from: payments, to: ledger, mode: exactly-once }
  plain: { from: payments, to: journal, mode: at-least-once }
predict:
  - ask: How many duplicates does the old process add with transactions?
    measure: copiesDuplicated.exact
    answers: [{ say: none, upTo: 0 }, { say: some }]
  - ask: And without transactions?
    measure: copiesDuplicated.plain
    answers: [{ say: none, upTo: 0 }, { say: some }]
steps:
  - wait: { copied: { by: exact, more: 200 } }
  - wait: { copied: { by: plain, more: 100 } }
  - freezeCopier: exact
  - freezeCopier: plain
  - startCopier: exact
  - startCopier: plain
  - wait: { copied: { by: exact, more: 200 } }
  - wait: { copied: { by: plain, more: 100 } }
  - thawCopier: exact
  - thawCopier: plain
  - wait: { copierFenced: exact }
  - wait: { copied: { by: exact, more: 100 } }
expect:
  lost: 0
  fenced.exact: 1
  copiesLost: 0
  copiesDuplicated.exact: 0
  copiesDuplicated.plain: { atLeast: 1 }
