"""The services on confluent-kafka. The argument is the name of the service."""

import json
import os
import signal
import sys
import time
from collections import defaultdict
from pathlib import Path

from common import BOOTSTRAP, NAME, encode, insert, log, open_database
from confluent_kafka import Consumer, KafkaException, Producer

is_running = True


def stop(*_):
    global is_running
    is_running = False


def position(message):
    return f"{message.partition()}:{message.offset()}"


def batches(topic, size=50, **callbacks):
    """Yields batches, which may be empty, until SIGTERM."""
    consumer.subscribe([topic], **callbacks)
    while is_running:
        yield [message for message in consumer.consume(size, 0.2) if not message.error()]


def commit():
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:
        # A later commit covers these inputs, or they are delivered again.
        log("commit-failed", error)


def create_producer(**settings):
    return Producer({"bootstrap.servers": BOOTSTRAP, "enable.idempotence": True, **settings})


def write(producer, topic, records):
    """Returns once every record is acknowledged, and ends the process if one of them fails."""
    errors = []
    for key, value in records:
        producer.produce(topic, value, key, on_delivery=lambda error, _: error and errors.append(error))
    while producer.flush(1):
        pass
    if errors:
        sys.exit(f"A send failed: {errors[0]}")


def convert(message):
    order = json.loads(message.value())
    return message.key(), encode([position(message)], order=order["id"], net=order["amount"] * 0.8)


def invoicer():
    producer = create_producer()
    for batch in batches("old-orders", size=25):
        if batch:
            time.sleep(0.018 * len(batch))
            write(producer, "invoices", map(convert, batch))
            commit()


def totals():
    producer, window, opened = create_producer(), defaultdict(list), time.monotonic()

    def summarize(customer, messages):
        total = sum(json.loads(message.value())["amount"] for message in messages)
        return customer, encode([position(message) for message in messages], count=len(messages), total=total)

    def close_window():
        if window:
            write(producer, "totals", [summarize(*entry) for entry in window.items()])
            window.clear()
            commit()

    for batch in batches("purchases"):
        for message in batch:
            window[message.key()].append(message)
        if time.monotonic() - opened >= 2:
            close_window()
            opened = time.monotonic()
    close_window()


def ledger():
    database = open_database()
    for batch in batches("purchases"):
        if batch:
            insert(database, [(json.loads(message.value())["id"], position(message)) for message in batch])
            commit()


def biller():
    producer = create_producer()
    for batch in batches("orders"):
        if batch:
            # Defect: the commit precedes the work.
            commit()
            time.sleep(0.05)
            write(producer, "bills", map(convert, batch))


def forwarder():
    producer = create_producer(**{"enable.idempotence": False, "message.timeout.ms": 1500})
    for batch in batches("purchases"):
        if batch:
            for message in batch:
                # Defect: a failed send is only logged, and its input is committed.
                producer.produce(
                    "forwarded", convert(message)[1], on_delivery=lambda error, _: error and log("send-failed", error)
                )
            producer.flush()
            commit()


def labeler():
    producer, is_working = create_producer(), True
    first_start = int(Path(f"{NAME}.log").read_text().split(maxsplit=1)[0]) / 1000

    def on_revoke(*_):
        nonlocal is_working
        # Defect: the next assignment does not resume the work. The rebalances in which the two instances first meet
        # are exempt, so that the service works until it is disturbed.
        if time.time() - first_start > 15:
            is_working = False
            log("revoked")

    for batch in batches("orders", on_revoke=on_revoke):
        if not is_working:
            consumer.pause(consumer.assignment())
        elif batch:
            write(producer, "labels", map(convert, batch))
            commit()


signal.signal(signal.SIGTERM, stop)
log("start", os.getpid())
consumer = Consumer(
    {"bootstrap.servers": BOOTSTRAP, "group.id": NAME, "auto.offset.reset": "earliest", "enable.auto.commit": False}
)
{service.__name__: service for service in (invoicer, totals, ledger, biller, forwarder, labeler)}[NAME]()
consumer.close()
log("stop")
