import asyncio, os, sys
from aiokafka import AIOKafkaProducer

async def send(producer, key, value):
    try:
        await producer.send_and_wait(os.environ["TOPIC"], key=key.encode(), value=value.encode())
        print("ACKED", value)
    except Exception as error:
        print("FAILED", value, repr(error))

async def main():
    async with AIOKafkaProducer(
        bootstrap_servers=os.environ["BOOTSTRAP"],
        # SETTINGS
    ) as producer:
        sends = []
        while line := await asyncio.to_thread(sys.stdin.readline):
            sends.append(asyncio.create_task(send(producer, *line.split())))
        await asyncio.gather(*sends)

asyncio.run(main())
