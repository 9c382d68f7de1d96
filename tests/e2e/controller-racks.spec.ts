// Tests stating the racks of dedicated controllers on the Check screen, against a mock of such a cluster.

import { expect, test } from '@playwright/test';
import { startMockService } from '../../main/check/mock-service.test-kit.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';

test('a rack becomes safe once the racks of the controllers are entered, and they are remembered', async ({ page }) => {
  const racks = { 101: 'a', 102: 'b', 103: 'c' };
  const brokers = Object.values(racks).map((rack, index) => ({ id: index + 1, rack }));
  const topics = [{ name: 'orders', partitions: [{ leader: 1, replicas: [1, 2, 3] }] }];
  const machine = { ...nodeRuntime(), host: '127.0.0.1', port: 0 };
  const mock = await startMockService({ brokers, voters: Object.keys(racks).map(Number), topics }, () => machine);
  const cluster = await TestCluster.start(
    'app',
    '--json',
    '--no-open',
    '--ephemeral',
    '--cluster-port',
    '0',
    '--brokers',
    '1',
  );
  try {
    const { uiUrl } = cluster.ready;
    const app = await WebSocketApiClient.connect(uiUrl ?? '');
    const { id } = await app.request('workspaces.create', {
      name: 'Remote',
      settings: {
        kind: 'external',
        bootstrap: `127.0.0.1:${mock.bootstrap[0]?.port}`,
        protocol: 'PLAINTEXT',
        mechanism: 'PLAIN',
        user: '',
        authority: null,
        certificate: null,
        environment: 'production',
        readOnly: true,
      },
    });
    await app.request('workspaces.start', { id });
    app.close();

    await page.goto(`${uiUrl}#/@${id}/check?tab=what-if`);
    await expect(page.getByRole('row', { name: /^rack a Unknown/ })).toBeVisible();
    for (const [controller, rack] of Object.entries(racks)) {
      await page.getByLabel(`Controller ${controller}`).fill(rack);
      await page.keyboard.press('Tab');
    }
    await expect(page.getByRole('row', { name: /^rack a Safe/ })).toBeVisible();
    await expect(page.getByRole('tab', { name: /^Not checked/ })).toBeHidden();
    await page.goto(`${uiUrl}#/@${id}/check?tab=not-checked`);
    await expect(page.getByText('Every check ran completely.')).toBeVisible();
    await page.reload();
    await expect(page.getByLabel('Controller 102')).toHaveValue('b');
    await expect(page.getByText('Every check ran completely.')).toBeVisible();
  } finally {
    await cluster.down();
    await mock.close();
  }
});
