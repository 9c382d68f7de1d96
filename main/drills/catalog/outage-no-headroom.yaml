# yaml-language-server: $schema=../../../docs/drill.schema.json
name: outage-no-headroom
title: The surviving brokers run out of bandwidth
question: Do the consumers keep up with one broker fewer?
teaches: A cluster has enough capacity only if it still has enough without one broker.
situation: At Parse.ly in 2015, the brokers ran close to their network limits. Here, each of three uses about 80 % of its link, and one goes down.
story: >
  In March 2015, Parse.ly's brokers ran close to their network limits. When one failed, the others took over its
  consumers and exceeded theirs, and the dashboards had no new data for hours. Here, each of three brokers sends most of
  what its link allows. One goes down, its partitions move to the other two, and the lag grows for as long as it is
  down. With more brokers, the survivors have room for its share.
outage:
  source: https://www.parse.ly/kafkapocalypse/
  leavesOut: >-
    Parse.ly's overloaded brokers failed in turn, whereas these only fall behind. The drill also leaves out the wrong
    host names that stopped the producers during the repair. Its rates and its numbers of brokers, including
    the fix's six, are its own.
level: basic
chart: lag
tags: [outage, network, lag]
cluster: { controllers: 1, brokers: 3, racks: [a] }
topics:
  pageviews: { partitions: 12, replicationFactor: 2, configs: { min.insync.replicas: 1 } }
producers:
  collector:
    {
      topic: pageviews,
      timeouts: preset,
      rate: 100,
      valueBytes: 2000,
      keys: 5000,
      settings: { compression.type: none },
    }
groups:
  dashboards: { topic: pageviews, members: 3, sessionTimeout: 15s }
predict:
  - ask: Do the consumers keep up?
    measure: maxLag
    answers: [{ say: 'Yes', upTo: 250 }, { say: 'No' }]
steps:
  - wait: { groupStable: { of: dashboards, members: 3 } }
  # Brokers that are still warming up have a backlog, which a limited link would drain only slowly.
  - wait: { consumed: { by: dashboards, more: 1000 } }
  - wait: { lag: { of: dashboards, atMost: 20 } }
  - bandwidth: { of: rack a, from: clients, direction: out, bytesPerSecond: 82000 }
  - wait: 1s
  - stop: leader of pageviews-0
  - wait: 20s
expect:
  lost: 0
  maxLag: { atLeast: 350 }
remedy:
  say: six brokers instead of three
  change: { cluster: { brokers: 6 } }
  # The shutdown itself causes a short peak, which can reach two seconds of records on a busy machine.
  expect: { lost: 0, maxLag: { atMost: 250 } }
