# yaml-language-server: $schema=../../../docs/drill.schema.json
name: composite-key
title: A switch to a composite key
question: What does spreading a hot key do to its order?
teaches: A composite key spreads one hot key over several consumers. During the switch, new records are processed before the backlog.
situation: One shop’s orders overload a consumer. The producer adds a small number to the key while a backlog remains.
story: >
  One shop has more orders than one consumer can process. More consumers do not help, because all its records are in one
  partition. So the producer switches to a composite key: the shop and a small number. The shop's new records spread
  over many partitions without a backlog and are processed at once, while hundreds of older ones still wait in the old
  partition. If the order matters, let the backlog drain before the switch. Compaction, joins and totals by shop need
  the plain key.
level: advanced
tags: [partitioning, keys, lag]
topics:
  orders: { partitions: 12, configs: { min.insync.replicas: 2 } }
producers:
  shops: { topic: orders, preset: durable, rate: 300, keys: { count: 500, hot: [{ key: shop-1, share: 0.8 }] } }
groups:
  fulfilment: { topic: orders, members: 6, workPerRecord: 6ms }
predict:
  - ask: Is an order of the shop processed after a newer one?
    measure: overtaken
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { groupStable: { of: fulfilment, members: 6 } }
  - wait: { lag: { of: fulfilment, atLeast: 400 }, within: 60s }
  - keys: { of: shops, keys: { count: 500, hot: [{ key: shop-1, share: 0.8 }], suffixes: 12 } }
    note: The shops switch to a composite key
  - wait: { lag: { of: fulfilment, atMost: 100 }, within: 60s }
expect:
  lost: 0
  reordered: 0
  overtaken: { atLeast: 1 }
