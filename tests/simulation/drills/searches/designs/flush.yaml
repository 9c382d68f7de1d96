name: flush-and-empty-disk
title: A minimum of 1, with a flush after every record
cluster: { controllers: 1 }
topics: { orders: { replicas: [[1, 2]], configs: { min.insync.replicas: 1, flush.messages: 1 } } }
producers: { app: { topic: orders, rate: 20 } }
steps: [wait: 1s, kill: broker 2, wait: 5s, wipe: broker 1, wait: 3s]
expect: { lost: 0 }
