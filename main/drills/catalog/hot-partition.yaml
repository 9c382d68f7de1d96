# yaml-language-server: $schema=../../../docs/drill.schema.json
name: hot-partition
title: 'Black Friday: three keys, one hot consumer'
question: Do more consumers help when three keys are hot?
teaches: Three hot keys overload the consumer that gets all of them. More consumers spread the partitions, and each key keeps its order.
situation: Three products get 60 % of the orders on twelve partitions. The group grows from three consumers to six.
story: >
  Twelve partitions, three consumers, and three products with 60 % of the orders. Records with the same key go to the
  same partition, so three partitions get most of the traffic. All three belong to one consumer, whose lag grows while
  the others are idle. Three more consumers join, and the range assignor gives each member two partitions. Two hot
  partitions still share a member, but it has no others now, so the lag drains. Only a key that overloads a consumer by
  itself needs a composite key (the product and a small number). Its records then lose their order, and during the
  switch new ones are read before the backlog. Compaction, joins and totals by product need the plain key.
level: basic
tags: [partitioning, lag, keys]
topics:
  orders: { partitions: 12, configs: { min.insync.replicas: 2 } }
producers:
  shop:
    topic: orders
    preset: durable
    rate: 400
    keys:
      count: 2000
      hot: [{ key: shoes, share: 0.2 }, { key: games, share: 0.2 }, { key: phones, share: 0.2 }]
groups:
  fulfilment: { topic: orders, members: 3, workPerRecord: 4ms }
predict:
  - ask: What share of the traffic goes to the hottest of the twelve partitions?
    measure: hottestPartitionShare
    answers: [{ say: about 8 %, upTo: 0.1 }, { say: about 20 %, upTo: 0.3 }, { say: more }]
  - ask: How high does the lag get before the new consumers join?
    measure: maxLag
    answers: [{ say: below 100, upTo: 100 }, { say: several hundred, upTo: 2000 }, { say: thousands }]
  - ask: Is the order of a product's records kept?
    measure: reordered
    answers: [{ say: 'Yes', upTo: 0 }, { say: 'No' }]
steps:
  - wait: { groupStable: { of: fulfilment, members: 3 } }
  - wait: { lag: { of: fulfilment, atLeast: 500 }, within: 60s }
  - addMember: fulfilment
  - addMember: fulfilment
  - addMember: fulfilment
  - wait: { groupStable: { of: fulfilment, members: 6 } }
  - wait: { lag: { of: fulfilment, atMost: 150 }, within: 60s }
expect:
  lost: 0
  reordered: 0
  maxLag: { atLeast: 500 }
  drainMs: { atLeast: 1 }
