name: exactly-once
title: exactly-once
cluster: {}
topics:
  orders: { partitions: 1, replicationFactor: 3, configs: { min.insync.replicas: 2 } }
  out: { partitions: 1, replicationFactor: 3, configs: { min.insync.replicas: 2 } }
producers:
  app: { topic: orders, preset: durable }
groups:
  billing: { topic: out, isolation: read_committed }
copiers:
  copy: { from: orders, to: out, mode: exactly-once }
steps: [wait: 1s]
expect: { copiesLost: 0, copiesDuplicated: 0 }
