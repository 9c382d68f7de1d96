import os, sys
from kafka import KafkaProducer

producer = KafkaProducer(
    bootstrap_servers=os.environ["BOOTSTRAP"].split(","),
    # SETTINGS
)
sends = []
for line in sys.stdin:
    key, value = line.split()
    sends.append((value, producer.send(os.environ["TOPIC"], key=key.encode(), value=value.encode())))
producer.flush()
for value, send in sends:
    print("ACKED" if send.succeeded() else "FAILED", value, repr(send.exception))
producer.close()
