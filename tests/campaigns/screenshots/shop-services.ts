// The clients in the pictures of Services and Producers. The service with acks=1 is a Java
// client, so that its fix is shown as code.

import { execFileSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { installApacheKafka } from '../../../main/host/apache-kafka/installation.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic } from '../../support/kafkajs.ts';
import { programPath, startProgram, startScript } from './start-program.ts';

/** Starts `checkout` and the named scripts of programs/shop. Returns a function that stops them. */
export async function startShopServices(bootstrap: string, scripts: readonly string[]): Promise<() => Promise<void>> {
  const kafka = createKafkaJsClient(bootstrap);
  for (const topic of ['shop.orders', 'shop.payments', 'shop.shipments']) await createTopic(kafka, topic, 3);
  for (const topic of ['shop.retry', 'shop.order']) await createTopic(kafka, topic, 1);
  const jars = join(process.env['KAFKA_LIBS'] ?? (await installApacheKafka('apache-kafka')).libs, '*');
  const classes = createTemporaryDirectory();
  execFileSync('javac', ['-proc:none', '-cp', jars, '-d', classes.path, programPath('shop/Checkout.java')]);
  const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', classes.path + delimiter + jars];
  const programs = [
    startProgram('java', [...flags, 'Checkout'], bootstrap),
    ...scripts.map((name) => startScript(`shop/${name}`, bootstrap)),
  ];
  return async () => {
    await Promise.all(programs.map(({ stop }) => stop()));
    classes.remove();
  };
}
