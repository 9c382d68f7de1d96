# yaml-language-server: $schema=../../../docs/drill.schema.json
name: outage-stale-offsets
title: A group's offsets go back, and it mails everyone again
question: What is repeated when committed offsets go back?
teaches: A committed offset is a consumer's only memory. If it goes back, every side effect since then is repeated.
situation: In 2016, LinkedIn described a consumer that resumed from an old offset. Here, the offsets of a mailer that has handled every request are set to the start of its topic.
story: >
  In 2016, LinkedIn described how a consumer of a quiet topic resumed from an outdated offset, and a deployment service
  sent its emails again. Here, a mailer has handled every request when its offsets are set to the start of the topic,
  which is also where auto.offset.reset=earliest sends a group whose offsets are lost. Kafka breaks no guarantee, and no
  client sees an error. The latest position is safe only because the topic is quiet and the group has no lag. Otherwise
  it would skip records, and only a consumer that recognizes its earlier work avoids both skipped and repeated records.
outage:
  source: https://infoq.com/news/2016/06/linkedin-kafka-debugging
  leavesOut: >-
    At LinkedIn, no operator reset the offsets. Bugs in the brokers of that time loaded an old offset or removed the
    current one, and the reset has the same effect. The fix is this drill's own.
level: basic
tags: [outage, consumer, offsets]
topics:
  requests: { partitions: 2, configs: { min.insync.replicas: 2 } }
producers:
  deploys: { topic: requests, preset: durable, timeouts: preset, rate: 100 }
groups:
  mailer: { topic: requests }
predict:
  - ask: Is any request mailed twice?
    measure: deliveredAgain.mailer
    answers: [{ say: 'No', upTo: 0 }, { say: 'Yes' }]
steps:
  - wait: { consumed: { by: mailer, more: 200 } }
  - stopProducer: deploys
  - wait: 1s
  - wait: { lag: { of: mailer, atMost: 0 } }
  - resetOffsets: { of: mailer, to: earliest }
  - startProducer: deploys
  - wait: { consumed: { by: mailer, more: 100 } }
expect:
  lost: 0
  deliveredAgain.mailer: { atLeast: 200 }
remedy:
  say: a reset to the latest position
  change: { steps: { resetOffsets: { to: latest } } }
  expect: { lost: 0, deliveredAgain.mailer: 0, skipped.mailer: 0 }
