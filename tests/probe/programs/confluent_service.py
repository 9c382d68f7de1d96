# A typical confluent-kafka service that reads orders and writes an invoice for each.
# Usage: confluent_service.py BOOTSTRAP before|after (commit before or after writing)
import sys
import time

from confluent_kafka import Consumer, Producer

bootstrap, commits = sys.argv[1:3]
consumer = Consumer(
    {
        "bootstrap.servers": bootstrap,
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
    }
)
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1.0)
    if message is None or message.error():
        continue
    if commits == "before":
        consumer.commit(message, asynchronous=False)
    time.sleep(0.005)
    producer.produce("invoices", key=message.key(), value=b"invoice for " + message.value())
    producer.flush()
    if commits == "after":
        consumer.commit(message, asynchronous=False)
