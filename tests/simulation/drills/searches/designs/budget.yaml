name: loss-budget
title: A budget for lost records with acks=1
topics: { orders: { configs: { min.insync.replicas: 2 } } }
producers: { app: { topic: orders, preset: leader-only, rate: 20 } }
steps: [wait: 1s, cutOff: leader of orders-0, wait: 60s]
expect: { lost: { atMost: 300 } }
