// Tests how the message list and the Produce dialog behave while a schema registry is down and after it returns.

import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test as base, type Page } from '@playwright/test';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';
import { recordRow } from './pages/record-rows.ts';

/** An HTTP proxy in front of a registry. Closing it simulates a registry outage while the cluster keeps running. */
class RegistryProxy {
  readonly #target: string;
  #server: Server | null = null;
  #port = 0;

  constructor(target: string) {
    this.#target = target;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  async open(): Promise<void> {
    const server = createServer((incoming, response) => {
      const { method, headers, url = '/' } = incoming;
      const passed = request(new URL(url, this.#target), { method, headers }, (given) => {
        response.writeHead(given.statusCode ?? 500, given.headers);
        given.pipe(response);
      });
      incoming.pipe(passed);
    });
    await new Promise<void>((resolve) => server.listen(this.#port, '127.0.0.1', resolve));
    this.#port = (server.address() as AddressInfo).port;
    this.#server = server;
  }

  async close(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    if (server === null) return;
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
}

const order = { type: 'record', name: 'Order', fields: [{ name: 'city', type: 'string' }] };

const test = base.extend<{ cluster: TestCluster; registryProxy: RegistryProxy }>({
  cluster: async ({}, use) => {
    const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
    await registerSchema(cluster.ready.schemaRegistryUrl ?? '', 'orders-value', { schema: JSON.stringify(order) });
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'orders', 1, 1);
    await use(cluster);
    await cluster.down();
  },
  registryProxy: async ({ cluster }, use) => {
    const proxy = new RegistryProxy(cluster.ready.schemaRegistryUrl ?? '');
    await proxy.open();
    await use(proxy);
    await proxy.close();
  },
});

async function produce(page: Page, value: string): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Produce to orders' });
  await dialog.getByRole('textbox', { name: 'Value' }).fill(value);
  await dialog.getByRole('button', { name: 'Produce', exact: true }).click();
  await expect(dialog.getByText(/^Partition 0, offset \d+, in/)).toBeVisible();
}

test('reports decoding and encoding failures during a schema registry outage, and recovers afterwards', async ({
  cluster,
  registryProxy,
  page,
}) => {
  const ui = cluster.ready.uiUrl ?? '';
  const clusters = new WorkspacesPage(page);
  await clusters.open(ui);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  const form = clusters.dialog();
  await form.getByLabel('Name').fill('Shop');
  await form.getByLabel('Bootstrap').fill(cluster.ready.bootstrap);
  await form.getByLabel('Schema registry').fill(registryProxy.url);
  await form.getByRole('button', { name: 'Add cluster' }).click();
  await clusters.expectOpen('Shop');

  await page.goto(`${ui}#/messages/orders`);
  await page.getByRole('button', { name: 'Produce' }).first().click();
  await expect(page.getByRole('button', { name: 'Insert example' })).toBeVisible();
  await produce(page, '{"city": "Oslo"}');
  await page.keyboard.press('Escape');

  await registryProxy.close();
  await page.goto(`${ui}#/@shop/messages/orders`);
  const decodeError = page.getByText('1 record could not be decoded. Value: schema 1 could not be loaded');
  await expect(decodeError).toBeVisible();
  await registryProxy.open();
  await expect(decodeError).toBeHidden();
  await expect(recordRow(page, '{"city":"Oslo"}')).toBeVisible();

  await registryProxy.close();
  await page.getByRole('button', { name: 'Produce' }).first().click();
  const refusal = page.getByRole('dialog').getByRole('alert').filter({ hasText: 'REGISTRY_UNREACHABLE' });
  await expect(refusal).toBeVisible();
  await page.getByRole('dialog').getByRole('button', { name: 'Produce', exact: true }).click();
  await expect(page.getByText('Nothing was written. Check the box to confirm.')).toBeVisible();
  await registryProxy.open();
  await expect(refusal).toBeHidden();
  await expect(page.getByLabel('Value as')).toHaveValue('schema:orders-value');
  // Close the proxy in front of the registry. The schema is already loaded, so producing must still work.
  await registryProxy.close();
  await produce(page, '{"city": "Rome"}');
  await page.keyboard.press('Escape');
  await expect(recordRow(page, '{"city":"Rome"}')).toBeVisible();
});
