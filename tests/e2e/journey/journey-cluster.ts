// The cluster that all tests in journey.spec.ts share. It has a schema registry, SASL logins, the demo and an Avro
// topic with two schema versions. The app runs it as a local cluster, and also connects to it as an external cluster.

import { expect, type Page } from '@playwright/test';
import { Kafka, logLevel, type Admin } from 'kafkajs';
import { sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import { defaultDemoPerSecond } from '../../../main/contract/demo-limits.ts';
import { longTimeouts, TestCluster } from '../../support/cluster.ts';
import { FakeConnectWorker } from '../../support/connect/recorded-worker.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { createTopic, startRetryingProducer } from '../../support/kafkajs.ts';
import { registerSchema } from '../../support/schema-registry.ts';
import { WorkspacesPage } from '../pages/workspaces-page.ts';

const login = { username: 'alice', password: 'journey secret' };

const name = { name: 'name', type: 'string' };
const country = { name: 'country', type: 'string', default: '' };
const customerSchemas = [[name], [name, country]].map((fields) => ({ type: 'record', name: 'Customer', fields }));

/**
 * The records of the `customers` topic. The first half is written with schema version 1, which has no country field.
 */
export const customerRecords = Array.from({ length: 60 }, (_, index) => ({
  name: `customer-${index}`,
  ...(index < 30 ? {} : { country: index % 5 === 0 ? 'NO' : 'SE' }),
}));

/**
 * Encodes an Avro record of string fields, each shorter than 64 bytes, with Confluent's framing. It avoids Highwater's
 * own codec, so that the codec is not tested against itself.
 */
function framed(schemaId: number, strings: string[]): Buffer {
  const fields = strings.flatMap((text) => [Buffer.of(text.length * 2), Buffer.from(text)]);
  return Buffer.concat([Buffer.of(0, 0, 0, 0, schemaId), ...fields]);
}

export class SharedEndToEndCluster {
  readonly cluster: TestCluster;
  /** A kafkajs client that logs in with SCRAM. */
  readonly kafka: Kafka;
  readonly admin: Admin;
  readonly connectWorker: FakeConnectWorker;

  private constructor(cluster: TestCluster, connectWorker: FakeConnectWorker) {
    this.connectWorker = connectWorker;
    this.cluster = cluster;
    const brokers = (cluster.ready.securedBootstrap ?? '').split(',');
    this.kafka = new Kafka({ brokers, sasl: { mechanism: 'scram-sha-256', ...login }, logLevel: logLevel.NOTHING });
    this.admin = this.kafka.admin();
  }

  static async start(): Promise<SharedEndToEndCluster> {
    const app = ['app', '--json', '--no-open', '--no-demo', '--ephemeral', '--cluster-port', '0'];
    const features = ['--schema-registry', '--user', `${login.username}:${login.password}`];
    return new SharedEndToEndCluster(
      await TestCluster.start(...app, ...features, ...longTimeouts),
      await FakeConnectWorker.start(),
    );
  }

  get url(): string {
    return this.cluster.ready.uiUrl ?? '';
  }

  /**
   * Fills the topics `customers` and `accounts`, and commits offsets for the group `audit` that leave some records
   * unread.
   */
  async seed(): Promise<void> {
    await this.admin.connect();
    await createTopic(this.kafka, 'customers', 3);
    await this.cluster.untilMetadataPropagated();
    const ids: number[] = [];
    for (const schema of customerSchemas) {
      const registry = this.cluster.ready.schemaRegistryUrl ?? '';
      ids.push(await registerSchema(registry, 'customers-value', { schema: JSON.stringify(schema) }));
    }
    const messages = customerRecords.map((customer) => ({
      key: customer.name,
      value: framed(ids[customer.country === undefined ? 0 : 1] ?? 0, Object.values(customer)),
    }));
    const producer = await startRetryingProducer(this.kafka);
    await producer.send({ topic: 'customers', messages });
    await createTopic(this.kafka, 'accounts', 1);
    await this.cluster.untilMetadataPropagated();
    const [open, closed] = ['{"state":"open"}', '{"state":"closed"}'];
    const changes = [open, open, open, closed, null].map((value, index) => ({ key: `account-${index % 3}`, value }));
    await producer.send({ topic: 'accounts', messages: changes });
    await producer.disconnect();
    const partitions = [0, 1, 2].map((partition) => ({ partition, offset: String(partition + 2) }));
    await this.admin.setOffsets({ groupId: 'audit', topic: 'customers', partitions });
    await this.setTraffic(true);
    await this.cluster.until('the demo has its group', ({ groups }) =>
      groups.some(({ groupId }) => groupId === 'billing'),
    );
    await this.setTraffic(false);
  }

  /** The demo's traffic costs a third of a core, so it runs only in the tests that look at it. */
  async setTraffic(isOn: boolean): Promise<void> {
    const { dataDir } = this.cluster.ready;
    if (isOn) await sendRequestToRunningCluster(dataDir, 'workload.start', { messagesPerSecond: defaultDemoPerSecond });
    else await sendRequestToRunningCluster(dataDir, 'workload.stop', {});
  }

  /** Adds the cluster to the app a second time, as the external connection `@remote` with a login. */
  async connect(page: Page): Promise<void> {
    const { securedBootstrap, schemaRegistryUrl } = this.cluster.ready;
    const clusters = new WorkspacesPage(page);
    await clusters.open(this.url);
    await page.getByRole('button', { name: 'Connect', exact: true }).click();
    const form = clusters.dialog();
    await form.getByLabel('Name').fill('Remote');
    await form.getByLabel('Bootstrap').fill(securedBootstrap ?? '');
    await form.getByRole('button', { name: 'SASL_PLAINTEXT' }).click();
    await form.getByLabel('User').fill(login.username);
    await form.getByLabel('Password').fill(login.password);
    await form.getByLabel('Schema registry').fill(schemaRegistryUrl ?? '');
    await form.getByRole('button', { name: 'Add cluster' }).click();
    await clusters.returnFrom('Remote');
    await expect(clusters.row('Remote')).toContainText('Connected');
    await this.#addConnectWorker();
  }

  /**
   * Registers the fake Kafka Connect worker with both the local cluster and the external connection. It also configures
   * the worker's sink connector `json` to read the topic `customers` as the group `audit`.
   */
  async #addConnectWorker(): Promise<void> {
    this.connectWorker.kafkaClusterId = this.cluster.ready.clusterId;
    Object.assign(this.connectWorker.connector('json').info.config, {
      topics: 'customers',
      'consumer.override.group.id': 'audit',
      'errors.deadletterqueue.topic.name': 'accounts',
    });
    const client = await WebSocketApiClient.connect(this.url);
    const settings = { url: this.connectWorker.url, login: 'none', user: '', readOnly: false } as const;
    for (const { id } of (await client.request('workspaces.list', {})).workspaces) {
      await client.request('workspaces.setConnect', { id, settings, secrets: {} });
    }
    client.close();
  }

  async stop(): Promise<void> {
    await this.admin.disconnect();
    await this.connectWorker.stop();
    await this.cluster.down();
  }
}
