name: rack-and-broker
title: Three replicas in two racks
cluster: { racks: [a, b, a], controllers: 1, controllerRacks: [c] }
topics: { orders: { replicas: [[1, 2, 3]], configs: { min.insync.replicas: 2 } } }
producers: { app: { topic: orders, rate: 20 } }
steps: [wait: 1s, kill: broker 2, wait: 5s, powerOff: rack a, wait: 3s]
expect: { lost: 0 }
