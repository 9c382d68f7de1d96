// Tests sending and importing records between clusters whose registries use the same schema id for different schemas. A
// record must not silently end up being decoded with the wrong schema.

import { crc32 } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { addConfluentFraming } from '../../main/serde/schemas/framing.ts';
import { expectAccessible } from '../support/accessible.ts';
import { eventually, longTimeouts, TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { chooseTopicAction } from './pages/navigation.ts';
import { readRecordValues } from './pages/record-rows.ts';

const schemaWith = (...names: string[]) => ({
  subject: 'users-value',
  kind: 'AVRO' as const,
  text: JSON.stringify({ type: 'record', name: 'User', fields: names.map((name) => ({ name, type: 'string' })) }),
  references: [],
});

test('a record sent to another cluster decodes correctly even if the same schema id means another schema there', async ({
  page,
}) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
  const client = await WebSocketApiClient.connect(cluster.ready.uiUrl ?? '');
  try {
    const local = { brokers: 1, racks: [], profile: 'laptop' as const, port: null, configs: {}, schemaRegistry: true };
    const { id } = await client.request('workspaces.create', {
      name: 'Sandbox',
      settings: { kind: 'local', ...local },
      secrets: {},
    });
    await client.request('workspaces.start', { id });
    await eventually('the second cluster runs', async () =>
      (await client.request('workspaces.list', {})).workspaces.every(({ state }) => state === 'running'),
    );
    for (const workspace of [undefined, id]) {
      await client.request('topic.create', { topic: 'users', partitions: 1, configs: {} }, workspace);
    }
    await client.request('schemas.register', schemaWith('email', 'plan'));
    await client.request('schemas.register', { ...schemaWith('city', 'country'), subject: 'places-value' }, id);
    const framed = addConfluentFraming(1, null, Buffer.from('\x1eada@example.com\x08gold'));
    const value = Buffer.from(framed).toString('base64');
    const records = [{ partition: 0, key: btoa('u1'), value, headers: [], timestamp: null }];
    await client.request('messages.produceMany', { topic: 'users', compression: 'none', acks: -1, records });

    const dialog = page.getByRole('dialog');
    const send = dialog.getByRole('button', { name: 'Send', exact: true });
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/users`);
    await page.getByRole('row', { name: 'u1' }).getByRole('checkbox').check();
    await page.getByRole('button', { name: 'Send to…' }).click();
    await dialog.getByLabel('Cluster').selectOption('Sandbox');
    await dialog.getByLabel('Topic', { exact: true }).selectOption('users');
    await dialog.getByRole('button', { name: 'Mask these fields' }).click();
    await dialog.getByLabel('Fields to mask').fill('emial');
    await expect(dialog.getByText('matches emial')).toBeVisible();
    await send.click();
    await expect(dialog.getByText('Nothing was sent')).toBeInViewport();

    await dialog.getByLabel('Fields to mask').fill('');
    await dialog.getByRole('button', { name: 'Mask value.email' }).click();
    await expect(dialog.getByRole('region', { name: 'Mask preview' }).getByText('ada@example.com')).toHaveCount(1);
    await expectAccessible(page, '', '[role="dialog"]');
    await send.click();
    await expect(dialog.getByText('which the target’s registry does not have')).toBeInViewport();
    await dialog.getByRole('switch', { name: 'Register schemas' }).click();
    await send.click();
    await expect(dialog.getByText('1 record written to users on Sandbox')).toBeVisible();
    await dialog.getByRole('button', { name: 'Show them' }).click();
    await expect
      .poll(() => readRecordValues(page.getByRole('row', { name: 'u1' })))
      .toEqual([expect.stringMatching(/"email":"(?!ada@)\w{3}@.*"plan":"gold"/)]);

    await chooseTopicAction(page, 'Import');
    const exported = { key: 'u2', value: { base64: value, decoded: { email: 'ada@example.com', plan: 'gold' } } };
    await dialog.getByRole('textbox', { name: 'Records', exact: true }).fill(JSON.stringify(exported));
    await dialog.getByRole('button', { name: 'Import 1' }).click();
    await expect(dialog.getByText('its value differs from "decoded"')).toBeVisible();
    await dialog.getByLabel('Write the bytes unchanged').check();
    await dialog.getByRole('button', { name: 'Continue' }).click();
    await expect(dialog.getByText('0 @ 1')).toBeVisible();
  } finally {
    client.close();
    await cluster.down();
  }
});

test('Send to proposes fields to keep, and dialogs warn about the partition of a tombstone', async ({ page }) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1');
  const client = await WebSocketApiClient.connect(cluster.ready.uiUrl ?? '');
  try {
    await client.request('topic.create', { topic: 'users', partitions: 3, configs: {} });
    const records = [0, 1, 2, 3].map((at) => {
      const value = at === 0 ? null : btoa(JSON.stringify({ plan: 'pro', note: 'Please call Ada' }));
      return { partition: 0, key: btoa(`u${at}`), value, headers: [], timestamp: null };
    });
    await client.request('messages.produceMany', { topic: 'users', compression: 'none', acks: -1, records });
    const dialog = page.getByRole('dialog');
    const warning = dialog.getByText('A tombstone deletes only records in its own partition');
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/users`);
    await page.getByRole('row', { name: 'u0' }).getByRole('checkbox').check();
    await page.getByRole('button', { name: 'Send to…' }).click();
    await dialog.getByLabel('Topic', { exact: true }).selectOption('users');
    await expect(warning).toBeVisible();
    await dialog.getByRole('switch', { name: 'Keep the partition numbers' }).click();
    await expect(warning).toBeHidden();

    await dialog.getByRole('button', { name: 'Mask all except' }).click();
    const proposals = dialog.getByRole('group', { name: 'Fields that look safe to keep' }).getByRole('button');
    await expect(proposals).toHaveText(['+ value.plan']);
    await proposals.click();
    await expect(dialog.getByLabel('Fields to keep')).toHaveValue('value.plan');
    await expect(dialog.getByRole('region', { name: 'Names that stay readable' })).toContainText('plan');
    await page.keyboard.press('Escape');

    await chooseTopicAction(page, 'Import');
    await dialog.getByRole('textbox', { name: 'Records', exact: true }).fill('{"key":"u1","value":null}');
    await expect(warning).toBeVisible();
    await page.keyboard.press('Escape');
    await page
      .getByRole('button', { name: /^Produce/ })
      .first()
      .click();
    await dialog.getByRole('switch', { name: 'null (tombstone)' }).click();
    await dialog.getByLabel('Key', { exact: true }).fill('u1');
    await expect(warning).toBeVisible();
    await page.keyboard.press('Escape');

    await test.step('Produce offers the partitioner of the stored keys', async () => {
      await client.request('topic.create', { topic: 'by-crc', partitions: 3, configs: {} });
      const keyed = [...'abcdefgh'].map((key) => ({
        partition: crc32(key) % 3,
        key: btoa(key),
        value: '',
        headers: [],
        timestamp: null,
      }));
      await client.request('messages.produceMany', { topic: 'by-crc', compression: 'none', acks: -1, records: keyed });
      await page.goto(`${cluster.uiUrl}#/messages/by-crc`);
      await expect(page.getByRole('grid', { name: 'Records of by-crc' })).toBeVisible();
      await page
        .getByRole('button', { name: /^Produce/ })
        .first()
        .click();
      await dialog.getByLabel('Key', { exact: true }).fill('a');
      await expect(dialog.getByRole('button', { name: 'Use crc32' })).toBeVisible();
      await dialog.getByRole('button', { name: 'Use crc32' }).click();
      await dialog.locator('[type=submit]').click();
      await expect(dialog).toContainText(`Partition ${crc32('a') % 3}, offset`);

      // With twenty keys or more, the dialog follows them without being asked.
      const more = [...'ijklmnopqrstuvwxyz'].map((key) => ({
        partition: crc32(key) % 3,
        key: btoa(key),
        value: '',
        headers: [],
        timestamp: null,
      }));
      await client.request('messages.produceMany', { topic: 'by-crc', compression: 'none', acks: -1, records: more });
      await page.reload();
      await page
        .getByRole('button', { name: /^Produce/ })
        .first()
        .click();
      await dialog.getByLabel('Key', { exact: true }).fill('a');
      await expect(dialog).toContainText('Keys are hashed with crc32 (librdkafka, kcat), like those');
      await dialog.locator('[type=submit]').click();
      await expect(dialog).toContainText(`Partition ${crc32('a') % 3}, offset`);
    });
  } finally {
    client.close();
    await cluster.down();
  }
});
