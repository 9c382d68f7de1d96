"""Runs consumers with common mistakes for mistakes.ts. All of them keep librdkafka's default client id."""

import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, TopicPartition

bootstrap, *groups = sys.argv[1:]


def connect(group, behavior, protocol):
    settings = {"bootstrap.servers": bootstrap, "group.id": group, "group.protocol": protocol, "log_level": 0}
    if behavior != "latest":
        settings |= {"auto.offset.reset": "earliest", "enable.auto.commit": behavior == "healthy"}
    if behavior in ("slow", "blocked"):
        settings["max.poll.interval.ms"] = 7000
        if protocol == "classic":
            settings["session.timeout.ms"] = 7000
    consumer = Consumer(settings)
    if behavior in ("hung", "refused"):
        consumer.assign([TopicPartition(group, 0), TopicPartition(group, 1)])
    else:
        consumer.subscribe(["other" if behavior == "intruder" else group])
    return consumer


def consume(consumer, behavior):
    while True:
        record = consumer.poll(1)
        if record is None or record.error() or behavior in ("latest", "healthy"):
            continue
        if behavior == "slow":
            time.sleep(15)
            continue
        if record.partition() == 0 and record.offset() == 5:
            if behavior == "crashing":
                return
            if behavior in ("hung", "blocked"):
                time.sleep(3600)
        offset = record.offset() + (0 if behavior == "short" else 1)
        try:
            consumer.commit(offsets=[TopicPartition(record.topic(), record.partition(), offset)], asynchronous=False)
        except KafkaException:
            if behavior != "refused":
                raise


def run(group, behavior, protocol):
    while True:
        consumer = connect(group, behavior, protocol)
        consume(consumer, behavior)
        consumer.close()
        time.sleep(3)


for group in groups:
    _, protocol, behavior = group.split(".")
    threading.Thread(target=run, args=(group, behavior, protocol)).start()
    if behavior == "refused":
        threading.Timer(10, run, (group, "intruder", protocol)).start()
