import os, sys
from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": os.environ["BOOTSTRAP"],
    # SETTINGS
})
for line in sys.stdin:
    key, value = line.split()
    report = lambda error, _, value=value: print("FAILED" if error else "ACKED", value, error)
    producer.produce(os.environ["TOPIC"], key=key, value=value, on_delivery=report)
    producer.poll(0)
producer.flush()
