// Tests rehearsals on real brokers. When the Check screen reports a risk in an external cluster, a rehearsal
// demonstrates that risk on a local clone of the cluster.

import { expect, test } from '@playwright/test';
import { TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { clickWhenRendered } from '../support/click-when-rendered.ts';

const rehearsalMs = 240_000;

test('rehearsing a broker failure takes a single-replica partition offline unless the suggested fix is applied', async ({
  page,
}) => {
  test.setTimeout(3 * rehearsalMs);
  const options = ['--cluster-port', '0', '--profile', 'kafka', '--config', 'offsets.topic.num.partitions=3'];
  const cluster = await TestCluster.start('app', '--json', '--no-open', '--ephemeral', ...options);
  try {
    const { bootstrap, uiUrl } = cluster.ready;
    const admin = createKafkaJsClient(bootstrap).admin();
    await admin.createTopics({ topics: [{ topic: 'clicks', replicaAssignment: [{ partition: 0, replicas: [2] }] }] });
    await cluster.untilMetadataPropagated();
    await admin.setOffsets({ groupId: 'analytics', topic: 'clicks', partitions: [{ partition: 0, offset: '0' }] });
    await admin.disconnect();
    const app = await WebSocketApiClient.connect(uiUrl ?? '');
    const { id } = await app.request('workspaces.create', {
      name: 'Remote',
      settings: {
        kind: 'external',
        bootstrap,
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

    await page.goto(`${uiUrl}#/@${id}/check?finding=single-replica`);
    await page.getByRole('button', { name: 'Rehearse', exact: true }).click();
    await expect(page.getByRole('region', { name: 'The clone' })).toBeVisible({ timeout: rehearsalMs });
    const verdict = page.getByRole('region', { name: 'Verdict' });
    await expect(verdict).toContainText('1 partition went offline, and 1 group stopped', { timeout: rehearsalMs });
    await expect(verdict).toContainText('As predicted');
    await expect(page.getByRole('row', { name: /^Offline partitions clicks-0 clicks-0/ })).toBeVisible();
    await expect(page.getByText('The timings do not')).toBeVisible();

    await page.getByRole('button', { name: 'Rehearse with the fix' }).click();
    await expect(verdict).toContainText('Every tested partition and group kept working', { timeout: rehearsalMs });
    await page.getByRole('button', { name: 'Current setup' }).click();
    await expect(verdict).toContainText('1 partition went offline');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Report' }).click();
    expect((await download).suggestedFilename()).toMatch(/^rehearsal-.*\.html$/);

    await clickWhenRendered(page, 'Cancel');
    await page.getByRole('button', { name: 'Run again' }).click();
    await expect(page.getByText('The rehearsal was cancelled')).toBeVisible({ timeout: rehearsalMs });
  } finally {
    await cluster.down();
  }
});
