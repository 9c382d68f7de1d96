name: skipped-by-the-group
title: One replica of the offsets, and Kafka's default auto.offset.reset
cluster: { offsetsReplicas: [2] }
topics: { orders: { replicas: [[1, 2, 3]] } }
producers: { app: { topic: orders, rate: 20 } }
groups: { billing: { topic: orders, offsetReset: latest } }
steps: [wait: 3s, powerOff: broker 2, wait: 15s, start: broker 2, wait: 10s]
expect: { skipped: 0 }
