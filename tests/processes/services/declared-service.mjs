// A service for run-services.test.ts. It reports its variables, and at SIGTERM whether its broker still accepts it.

import { connect } from 'node:net';

const { KAFKA_BOOTSTRAP_SERVERS: bootstrap = '', GREETING: greeting } = process.env;
const [host, port] = bootstrap.split(',')[0].split(':');

process.on('SIGTERM', () => {
  const end = (text) => process.stdout.write(`${text}\n`, () => process.exit());
  connect(Number(port), host, () => end('the broker outlasted me')).on('error', () => end('the broker was gone'));
});
console.log(`${greeting} from ${process.pid} at ${bootstrap}`);
setInterval(() => undefined, 60_000);
