import { kafka } from '../connect.ts';

/** Writes each record of the topics to the topic that `chooseOutput` returns for it. */
export async function forward(
  groupId: string,
  topics: string[],
  chooseOutput: (topic: string, order: number) => string,
): Promise<void> {
  const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId, maxWaitTimeInMs: 200 })];
  await producer.connect();
  await consumer.subscribe({ topics, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ topic, message: { key, value } }) => {
      await producer.send({ topic: chooseOutput(topic, Number(String(key))), messages: [{ key, value }] });
    },
  });
}
