name: short-retention
title: short-retention
cluster: { configs: { log.retention.check.interval.ms: 500 } }
topics:
  orders:
    { partitions: 1, replicationFactor: 3, configs: { min.insync.replicas: 2, retention.ms: 3000, segment.ms: 1000 } }
producers:
  app: { topic: orders, preset: durable }
groups:
  billing: { topic: orders, workPerRecord: 10ms }
steps: [wait: 20s]
expect: { skipped: 0, duplicated: 0 }
