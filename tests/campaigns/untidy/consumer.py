# A librdkafka consumer of the untidy world. It exits when its input ends.

import os
import sys
import threading
import time

from confluent_kafka import Consumer

bootstrap, group_id, client_id, topic, offset_reset, work_ms = sys.argv[1:]


def exit_with_input():
    sys.stdin.read()
    os._exit(0)


threading.Thread(target=exit_with_input, daemon=True).start()
consumer = Consumer(
    {"bootstrap.servers": bootstrap, "group.id": group_id, "client.id": client_id, "auto.offset.reset": offset_reset}
)
consumer.subscribe([topic])
while True:
    if consumer.poll(1) is not None:
        time.sleep(int(work_ms) / 1000)
