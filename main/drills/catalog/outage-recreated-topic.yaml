# yaml-language-server: $schema=../../../docs/drill.schema.json
name: outage-recreated-topic
title: A topic is recreated, and its consumer skips records
question: Where does the consumer resume in the new topic?
teaches: A recreated topic keeps its name and loses its records and its committed offsets. A restarted consumer then follows auto.offset.reset, and the default skips records. A consumer that keeps running can skip records whatever that setting is.
situation: A topic is deleted and created again. The producer resumes before the consumer, which has the default auto.offset.reset.
story: >
  A consumer can miss records after its topic has been deleted and created again. Here, the consumer is stopped for
  that operation, and the producer resumes first. The group's offsets were
  deleted with the topic, so it follows auto.offset.reset. With the default, latest, it starts after the new records, and
  reports no error. With earliest, it reads the new topic from its start.
outage:
  source: https://github.com/confluentinc/librdkafka/issues/3255
  leavesOut: >-
    The source is a bug report and not the review of an outage. Its consumer kept running and could not notice the new topic, and other
    clients pause or keep their old offsets. This drill's consumer is restarted, and
    it has read all of the old topic. The fix is this drill's own.
level: basic
tags: [outage, consumer, offsets]
topics:
  orders: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  shop: { topic: orders, preset: durable, timeouts: preset, rate: 100, atStart: false }
groups:
  billing: { topic: orders, offsetReset: latest }
predict:
  - ask: Does the consumer process every order?
    measure: skipped.billing
    answers: [{ say: 'Yes', upTo: 0 }, { say: 'No' }]
steps:
  - wait: { groupStable: { of: billing, members: 1 } }
  - wait: 1s
  - startProducer: shop
  - wait: { consumed: { by: billing, more: 200 } }
  - stopProducer: shop
  - wait: 1s
  - stopMember: billing
  - recreateTopic: orders
  - startProducer: shop
  - wait: { acknowledged: { by: shop, more: 100 } }
  - addMember: billing
  - wait: { consumed: { by: billing, more: 100 } }
expect:
  lost: 0
  skipped.billing: { atLeast: 100 }
remedy:
  say: auto.offset.reset=earliest
  change: { groups: { billing: { offsetReset: earliest } } }
  expect: { lost: 0, skipped.billing: 0, deliveredAgain.billing: 0 }
