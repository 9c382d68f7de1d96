# Adds consumers and abandoned transactions to librdkafka_writers.py. clients.ts describes the arguments and the output.

import os
import runpy
import sys
import threading
import time

from confluent_kafka import Consumer, Producer


def configure(settings):
    return {"bootstrap.servers": sys.argv[1], **dict(setting.split("=") for setting in settings)}


def read(topic, config):
    consumer = Consumer(config)
    consumer.subscribe([topic])
    while True:
        record = consumer.poll(0.5)
        if record is not None and record.error() is None:
            position = f"{config['group.id']} {record.partition()} {record.offset()}"
            os.write(1, f"READ {record.value().decode()} {position} {int(time.time() * 1000)}\n".encode())


def open_transaction(topic, config):
    producer = Producer(config)
    producer.init_transactions()
    producer.begin_transaction()
    producer.produce(topic, "uncommitted 0")
    producer.flush()
    os.write(1, b"OPENED\n")


writers = []
for argument in sys.argv[2:]:
    kind, topic, *settings = argument.split(",")
    if kind == "READER":
        threading.Thread(target=read, args=(topic, configure(settings)), daemon=True).start()
    elif kind == "TRANSACTION":
        open_transaction(topic, configure(settings))
    else:
        writers.append(argument)
sys.argv[2:] = writers
runpy.run_path(os.path.join(os.path.dirname(__file__), "..", "results", "librdkafka_writers.py"))
