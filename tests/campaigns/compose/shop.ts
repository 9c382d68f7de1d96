// The Compose project of the campaign, and the commands that inspect it.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as v from 'valibot';

/** With RELAY, it opens every connection through that port of the host, and first sends the port that it wants. */
const program = `
const { Kafka } = require('/libraries/kafkajs');
const { BROKERS = 'kafka:9092', RELAY } = process.env;
const viaRelay = ({ host, port, onConnect }) => {
  const socket = require('node:net').connect(Number(RELAY), host, onConnect);
  socket.write(Buffer.from([port >> 8, port & 255]));
  return socket;
};
const kafka = new Kafka({ brokers: BROKERS.split(','), logLevel: 0, ...(RELAY && { socketFactory: viaRelay }) });
const producer = kafka.producer({ retry: { retries: 1000, maxRetryTime: 500 } });
process.on('SIGTERM', () => process.exit(0));
// The user's own broker is only a placeholder, and the user's containers must not restart because of that.
const connect = () => producer.connect().catch(connect);
connect().then(async () => {
  for (let count = 1; ; count++) {
    await producer.send({ topic: process.argv[2], messages: [{ key: String(count), value: 'x' }] });
    if (count === 1) console.log('wrote to', process.argv[2]);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
});`;

export async function docker(...words: string[]): Promise<string> {
  return (await promisify(execFile)('docker', words, { maxBuffer: 1 << 26 })).stdout.trim();
}

const containersSchema = v.array(
  v.object({ Id: v.string(), Name: v.string(), State: v.object({ Running: v.boolean(), StartedAt: v.string() }) }),
);

export class Shop {
  readonly name = `highwater-campaign-${process.pid}`;
  readonly composeFile: string;
  readonly projectFile: string;
  readonly image: string;
  readonly #folder: string;

  constructor(folder: string, image: string) {
    this.#folder = folder;
    this.image = image;
    this.composeFile = join(folder, 'compose.yaml');
    this.projectFile = join(folder, 'highwater.yaml');
    writeFileSync(join(folder, 'service.cjs'), program);
  }

  /** `changes` replaces keys of the Compose file's services, and `declared` is the `services` of the project file. */
  write(declared: object, changes: Readonly<Record<string, object>> = {}): void {
    const { name, image } = this;
    const idle = { image, init: true, command: ['sleep', 'infinity'], stop_grace_period: '5s' };
    const client = (topic: string, environment: object) => ({
      image,
      init: true,
      restart: 'always',
      command: ['node', '/shop/service.cjs', topic],
      environment,
      volumes: ['.:/shop:ro', `${join(process.cwd(), 'node_modules/kafkajs')}:/libraries/kafkajs:ro`],
      depends_on: ['kafka', 'db'],
    });
    const services = Object.entries({
      kafka: { ...idle, environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092' } },
      db: { ...idle, volumes: ['data:/data'] },
      orders: client('orders', { BROKERS: 'kafka:9092' }),
      payments: client('payments', { BROKERS: 'kafka:9092' }),
      legacy: client('legacy', {}),
    }).map(([service, settings]) => [service, { ...settings, ...changes[service] }] as const);
    const compose = {
      name,
      services: Object.fromEntries(services),
      volumes: { data: { name: `${name}-data` } },
      networks: { default: { name: `${name}-net` } },
      configs: { note: { content: 'inline' } },
    };
    const topics = { orders: {}, payments: {}, legacy: {} };
    writeFileSync(this.composeFile, JSON.stringify(compose));
    writeFileSync(this.projectFile, JSON.stringify({ compose: 'compose.yaml', topics, services: declared }));
  }

  compose(...words: string[]): Promise<string> {
    return docker('compose', '--project-directory', this.#folder, '--file', this.composeFile, ...words);
  }

  /** Lists the containers, volumes and networks whose names start with "highwater-", which includes temporary projects. */
  async describeEngine() {
    const select = async (...words: string[]): Promise<string[]> =>
      (await docker(...words))
        .split('\n')
        .filter((each) => each.startsWith('highwater-'))
        .sort();
    const names = await select('ps', '--all', '--format', '{{.Names}}');
    const inspected = names.length === 0 ? '[]' : await docker('container', 'inspect', ...names);
    return {
      containers: v.parse(containersSchema, JSON.parse(inspected)),
      volumes: await select('volume', 'ls', '--quiet'),
      networks: await select('network', 'ls', '--format', '{{.Name}}'),
    };
  }

  /** Returns names such as `db-1`. */
  async listRunning(): Promise<string[]> {
    const names = (await docker('ps', '--format', '{{.Names}}')).split('\n');
    return names.flatMap((each) => (each.startsWith(this.name) ? each.slice(this.name.length + 1) : [])).sort();
  }
}
