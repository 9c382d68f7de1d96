name: no-retries
title: A producer with retries=0
topics: { orders: {} }
producers: { app: { topic: orders, preset: no-retries } }
steps: [wait: 1s, kill: leader of orders-0, wait: 3s]
expect: { failed: 0 }
