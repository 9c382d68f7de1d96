# yaml-language-server: $schema=../../../docs/drill.schema.json
name: incident-open-transaction
title: Records are written, but consumers don't get them
teaches: read_committed consumers can't read past the oldest open transaction, whichever program started it.
story: >
  refunder copies refunds into payments in transactions. It hangs with an open transaction. billing reads with
  read_committed and gets no record that was written after it, not even those of checkout.
level: advanced
tags: [incident, transactions]
topics:
  payments: { partitions: 1 }
  refunds: { partitions: 1 }
producers:
  checkout: { topic: payments, rate: 150 }
  support: { topic: refunds, rate: 20 }
groups:
  billing: { topic: payments, isolation: read_committed }
copiers:
  refunder: { from: refunds, to: payments, mode: exactly-once, transactionTimeout: 15m }
steps:
  - wait: { copied: { by: refunder, more: 20 } }
  - freezeCopier: refunder
incident:
  cause: { kind: open-transaction, at: refunder }
  why: >
    refunder hung before it ended its transaction. The last stable offset of payments stayed at the start of that
    transaction, and read_committed consumers get nothing beyond it. The transaction timeout, 15 minutes, would have
    aborted it.
  well:
    - lag: { of: billing, atMost: 300 }
  signals:
    - when: { lag: { of: billing, atLeast: 300 } }
      sees: one transaction is open much longer than the others; only read_committed consumers are stuck
      screen: Activity, Transactions
      metric: kafka_cluster_partition_laststableoffsetlag
      command: kafka-transactions.sh list, then describe; find-hanging for those that no coordinator knows
  cure:
    - restartClient: refunder
