# yaml-language-server: $schema=../../../docs/drill.schema.json
name: offset-reset
title: Two new groups start reading
question: Where does a group without committed offsets start?
teaches: A group without a committed offset starts at the position set by auto.offset.reset. The default, latest, skips all earlier records.
situation: Neither group has a committed offset. mailer has auto.offset.reset=latest, and audit has earliest.
story: >
  Two new services read the same orders. Neither has a committed offset. mailer uses the default, latest: it starts with
  the orders that arrive after its first poll, and sends no emails for earlier ones. audit uses earliest and starts with
  the first order. The same happens to a group that was inactive for longer than offsets.retention.minutes, and to
  partitions that are added to the topic.
level: first
tags: [consumer, offsets, delivery]
topics:
  orders: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  shop: { topic: orders, preset: durable, rate: 300 }
groups:
  mailer: { topic: orders, offsetReset: latest }
  audit: { topic: orders, offsetReset: earliest }
predict:
  - ask: Does mailer process every order?
    measure: skipped.mailer
    answers: [{ say: 'Yes', upTo: 0 }, { say: 'No' }]
  - ask: Does audit process every order?
    measure: skipped.audit
    answers: [{ say: 'Yes', upTo: 0 }, { say: 'No' }]
steps:
  - wait: { consumed: { by: mailer, more: 300 } }
  - wait: { consumed: { by: audit, more: 300 } }
expect:
  lost: 0
  skipped.mailer: { atLeast: 1 }
  skipped.audit: 0
