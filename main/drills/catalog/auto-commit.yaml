# yaml-language-server: $schema=../../../docs/drill.schema.json
name: auto-commit
title: Auto-commit and work in another thread
question: Can auto-commit skip records that were never processed?
teaches: Auto-commit commits the records that poll returned, processed or not. If another thread processes them, a crash loses the ones it had not started.
situation: Two consumers use auto-commit. billing processes records between polls, and mailer in another thread. Both crash.
story: >
  Two programs do the same slow work. billing does it between two polls, so auto-commit never covers an unprocessed
  record. mailer hands the records to another thread and keeps polling. Its offsets are committed while the records
  still wait in memory. Both crash. billing reads its uncommitted records again. mailer's records were committed, so no
  consumer reads them again. The fix: commit manually, after the work.
level: basic
tags: [consumer, offsets, delivery]
topics:
  orders: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  shop: { topic: orders, preset: durable, rate: 100 }
groups:
  billing: { topic: orders, members: 2 }
  mailer: { topic: orders, members: 2, background: true }
predict:
  - ask: Does mailer lose orders?
    measure: skipped.mailer
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
  - ask: Does billing lose orders?
    measure: skipped.billing
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { groupStable: { of: billing, members: 2 } }
  - wait: { groupStable: { of: mailer, members: 2 } }
  - work: { of: billing, perRecord: 40ms }
  - work: { of: mailer, perRecord: 40ms }
  - wait: { lag: { of: mailer, atLeast: 150 }, within: 60s }
  - crashMember: billing
  - crashMember: mailer
  - work: { of: billing, perRecord: 1ms }
  - work: { of: mailer, perRecord: 1ms }
  - wait: { groupStable: { of: mailer, members: 1 } }
  - wait: { lag: { of: mailer, atMost: 50 }, within: 60s }
expect:
  lost: 0
  skipped.mailer: { atLeast: 1 }
  skipped.billing: 0
