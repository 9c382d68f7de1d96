# The librdkafka producers of the campaign. writers.ts describes the arguments, the input and the output.

import os
import sys
import threading
import time

from confluent_kafka import KafkaError, KafkaException, Producer

SHORT_TIMEOUTS = {"socket.timeout.ms": 2000, "request.timeout.ms": 2000, "delivery.timeout.ms": 5000}


def now_ms():
    return int(time.time() * 1000)


def serve(producer, pending):
    while True:
        try:
            producer.poll(1)
        except KafkaException as error:
            # After a fatal error, some pending records never get a report.
            for report in list(pending.values()):
                report(error.args[0], None)


def send(producer, pending, topic, value):
    sent_ms = now_ms()

    def report(error, message):
        if pending.pop(value, None) is None:
            return
        # librdkafka's own errors have negative codes.
        outcome = "acknowledged" if error is None else "rejected" if error.code() > 0 else "abandoned"
        partition = -1 if message is None else message.partition()
        os.write(1, f"WRITE {value} {sent_ms} {now_ms()} {outcome} {partition}\n".encode())

    pending[value] = report
    try:
        producer.produce(topic, value, key=value, on_delivery=report)
    except BufferError:
        report(KafkaError(KafkaError._QUEUE_FULL), None)
    except KafkaException as error:
        report(error.args[0], None)


producers = {}
for spec in sys.argv[2:]:
    client_id, topic, acks, timeouts, *settings = spec.split(",")
    config = {"bootstrap.servers": sys.argv[1], "client.id": client_id, "acks": acks}
    config.update(setting.split("=") for setting in settings)
    producers[client_id] = (Producer({**config, **(SHORT_TIMEOUTS if timeouts == "short" else {})}), {}, topic)
    threading.Thread(target=serve, args=producers[client_id][:2], daemon=True).start()

for line in sys.stdin:
    send(*producers[line.split(" ")[0]], line.strip())
os._exit(0)
