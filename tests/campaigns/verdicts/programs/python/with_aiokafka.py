"""The services on aiokafka. The argument is the name of the service."""

import asyncio
import json
import os
import random
import signal
import time
import uuid

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.errors import KafkaError
from common import BOOTSTRAP, NAME, encode, insert, log, open_database

stopping = asyncio.Event()


def position(message):
    return f"{message.partition}:{message.offset}"


def create_consumer(topic, **settings):
    defaults = {"group_id": NAME, "auto_offset_reset": "earliest", "value_deserializer": json.loads}
    return AIOKafkaConsumer(topic, bootstrap_servers=BOOTSTRAP, **defaults | settings)


def create_producer():
    return AIOKafkaProducer(bootstrap_servers=BOOTSTRAP, enable_idempotence=True)


async def batches(consumer):
    """Yields batches, which may be empty, until SIGTERM."""
    while not stopping.is_set():
        fetched = await consumer.getmany(timeout_ms=200, max_records=200)
        yield [message for messages in fetched.values() for message in messages]


async def commit(consumer, offsets=None):
    try:
        await consumer.commit(offsets)
    except KafkaError as error:
        # A later commit covers these inputs, or they are delivered again.
        log("commit-failed", type(error).__name__)


def send(producer, topic, message):
    value = encode([position(message)], order=message.value["id"], tier=message.value["amount"] // 25)
    return producer.send(topic, value, message.key)


async def enricher():
    async with create_producer() as producer, create_consumer("purchases", enable_auto_commit=False) as consumer:
        async for batch in batches(consumer):
            sends = [
                await send(producer, "enriched" if message.value["amount"] > 4 else "enricher-dead-letters", message)
                for message in batch
            ]
            if sends:
                await asyncio.gather(*sends)
                await commit(consumer)


async def cache():
    latest = {}
    async with create_consumer("purchases", group_id=f"cache-{uuid.uuid4()}") as consumer:
        async for batch in batches(consumer):
            for message in batch:
                latest[message.key] = message.value
                log("done", position(message))


async def thumbnails():
    highest = {}

    async def render(message):
        await asyncio.sleep(3 if random.random() < 0.15 else 0.05)
        await (await send(producer, "thumbnails", message))
        partition = TopicPartition(message.topic, message.partition)
        if message.offset >= highest.get(partition, 0):
            # Defect: earlier inputs of this partition may still be in progress.
            highest[partition] = message.offset + 1
            await commit(consumer, {partition: message.offset + 1})

    async with (
        create_producer() as producer,
        create_consumer("orders", enable_auto_commit=False) as consumer,
        asyncio.TaskGroup() as pool,
    ):
        async for batch in batches(consumer):
            for message in batch:
                pool.create_task(render(message))


async def notifier():
    # Defect: a new group has no offsets, so every start is at the end of the log.
    settings = {"group_id": f"notifier-{uuid.uuid4()}", "auto_offset_reset": "latest"}
    async with create_producer() as producer, create_consumer("orders", **settings) as consumer:
        async for batch in batches(consumer):
            await asyncio.gather(*[await send(producer, "notices", message) for message in batch])


async def archiver():
    database, rows, flushed = open_database(), [], time.monotonic()
    # Defect: the automatic commits include the rows that are still in the buffer.
    async with create_consumer("purchases", auto_commit_interval_ms=1000) as consumer:
        async for batch in batches(consumer):
            rows += [(message.value["id"], position(message)) for message in batch]
            if time.monotonic() - flushed >= 4:
                insert(database, rows)
                rows, flushed = [], time.monotonic()
        insert(database, rows)


async def main():
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
    log("start", os.getpid())
    await {service.__name__: service for service in (enricher, cache, thumbnails, notifier, archiver)}[NAME]()
    log("stop")


asyncio.run(main())
