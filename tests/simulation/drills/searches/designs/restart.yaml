name: restart-duplicates
title: A planned restart without idempotence
cluster: { linkDelay: 2ms }
topics: { orders: {} }
producers: { app: { topic: orders, preset: no-idempotence, rate: 1000 } }
steps: [wait: 1s, stop: leader of orders-0, wait: 1s]
expect: { duplicated: 0 }
