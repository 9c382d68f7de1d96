# Prints the committed records of some topics as JSON. The arguments are the bootstrap servers and the topics.

import json
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, TopicPartition

consumer = Consumer(
    {"bootstrap.servers": sys.argv[1], "group.id": "audit", "enable.auto.commit": False, "enable.partition.eof": True}
)
topics = consumer.list_topics().topics
unfinished = {(topic, partition) for topic in sys.argv[2:] for partition in topics[topic].partitions}
consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for topic, partition in unfinished])
records = []
while unfinished:
    record = consumer.poll()
    if record.error() is None:
        records.append({"topic": record.topic(), "partition": record.partition(), "value": record.value().decode()})
    elif record.error().code() == KafkaError._PARTITION_EOF:
        unfinished.discard((record.topic(), record.partition()))
    else:
        sys.exit(str(record.error()))
print(json.dumps(records))
