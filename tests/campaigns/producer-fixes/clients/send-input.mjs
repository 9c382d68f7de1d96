import { createInterface } from 'node:readline';

/** Passes three records to each call, so that a call spans several partitions. The calls overlap. */
export async function sendInput(send) {
  const [waiting, sends] = [[], []];
  for await (const line of createInterface(process.stdin)) {
    const [key, value] = line.split(' ');
    if (waiting.push({ topic: process.env.TOPIC, key, value }) < 3) continue;
    const messages = waiting.splice(0);
    const report = (outcome, detail) => messages.forEach(({ value: each }) => console.log(outcome, each, detail));
    sends.push(
      send(messages).then(
        () => report('ACKED', ''),
        (error) => report('FAILED', error.message),
      ),
    );
    // The first send connects, and gets the producer id.
    await sends[0];
  }
  await Promise.all(sends);
}
