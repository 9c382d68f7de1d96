name: unclean-return
title: The stale replica returns first
cluster: { controllers: 3 }
topics:
  orders: { replicas: [[1, 2, 3]], configs: { min.insync.replicas: 2, unclean.leader.election.enable: true } }
producers: { app: { topic: orders, rate: 20 } }
steps: [wait: 1s, kill: broker 2, wait: 5s, kill: [broker 1, broker 3], wait: 2s, start: broker 2, wait: 3s]
expect: { lost: 0 }
