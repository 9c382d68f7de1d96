# yaml-language-server: $schema=../../../docs/drill.schema.json
name: hot-broker
title: 'Black Friday: three keys, one hot broker'
question: Can three keys saturate one broker while the others idle?
teaches: Clients write to a partition's leader and, by default, read from it. Hot partitions with the same leader saturate that broker while the others idle, and a composite key spreads the load.
situation: Three of twelve partitions have the same leader and hot keys with 60 % of the orders. Each broker can send 1.5 times an even share.
story: >
  Three brokers lead four partitions each, and three products have 60 % of the orders. Their keys hash to partitions 0,
  3 and 6, which have the same leader. Each broker can send 400 KB/s to its clients, so the cluster could send one and a
  half times the traffic. But the hot broker's link saturates while the other two idle, and lag grows although the
  consumers are fast enough. More consumers would only wait for the same link. Acknowledgements also share it, so they
  keep arriving, but late. The producer switches to a composite key (the product and a small number), the traffic
  spreads over all brokers, and the lag drains. The cost is that each product's records lose their order. Moving the
  leaders of the hot partitions apart would preserve the order, as long as no single key overloads a broker.
level: basic
chart: bandwidth
tags: [partitioning, lag, keys, skew]
topics:
  orders: { partitions: 12, rotateLeaders: true, configs: { min.insync.replicas: 2 } }
producers:
  shop:
    topic: orders
    preset: durable
    # Acknowledgements share the saturated link. Larger batches keep the producer from becoming the bottleneck.
    # The padded records would compress to almost nothing.
    settings: { compression.type: none, batch.size: 65536, request.timeout.ms: 10000 }
    rate: 400
    valueBytes: 2000
    keys:
      count: 2000
      hot: &hot [{ key: shoes, share: 0.2 }, { key: watches, share: 0.2 }, { key: toys, share: 0.2 }]
groups:
  fulfilment: { topic: orders, members: 4, sessionTimeout: 15s }
predict:
  - ask: How much of its bandwidth does the busiest broker use?
    measure: busiestLinkShare
    answers: [{ say: about two thirds, upTo: 0.75 }, { say: all of it }]
  - ask: How much does the idlest broker use meanwhile?
    measure: idlestLinkShare
    answers: [{ say: less than half, upTo: 0.5 }, { say: more }]
  - ask: After the switch to a composite key, is an order processed after a newer one for the same product?
    measure: overtaken
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { groupStable: { of: fulfilment, members: 4 } }
  - wait: { lag: { of: fulfilment, atMost: 200 } }
  - bandwidth: { of: leader of orders-0, from: clients, direction: out, bytesPerSecond: 400000 }
  - bandwidth: { of: leader of orders-1, from: clients, direction: out, bytesPerSecond: 400000 }
  - bandwidth: { of: leader of orders-2, from: clients, direction: out, bytesPerSecond: 400000 }
  - wait: 4s
  - wait: { lag: { of: fulfilment, atLeast: 700 }, within: 60s }
  - keys: { of: shop, keys: { count: 2000, hot: *hot, suffixes: 12 } }
    note: The shop switches to a composite key
  - wait: { lag: { of: fulfilment, atMost: 120 }, within: 90s }
  - wait: 3s
expect:
  lost: 0
  maxLag: { atLeast: 700 }
  drainMs: { atLeast: 1 }
  busiestLinkShare: { atLeast: 0.8 }
  idlestLinkShare: { atMost: 0.5 }
