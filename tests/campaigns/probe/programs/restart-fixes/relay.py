# Copies orders to a topic. The arguments are the bootstrap servers, the service's name and its variant.
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer

bootstrap, name, variant = sys.argv[1:]
producer = Producer({'bootstrap.servers': bootstrap, 'enable.idempotence': True, 'linger.ms': 1000})
config = {'bootstrap.servers': bootstrap, 'group.id': name, 'auto.offset.reset': 'earliest'}
config['enable.auto.commit'] = False
consumer = Consumer(config)
consumer.subscribe(['orders'])

stopping = threading.Event()
if variant != 'abrupt':
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def process_batch():
    messages = [each for each in consumer.consume(100, 0.3) if not each.error()]
    if not messages:
        return
    errors = []
    for message in messages:
        producer.produce(name, message.value(), message.key(), on_delivery=lambda error, _: errors.append(error))
    producer.poll(0)
    if variant == 'fixed':
        producer.flush()
        if any(errors): raise RuntimeError(errors)
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:
        print(error)


while not stopping.is_set():
    process_batch()
producer.flush()
consumer.close()
