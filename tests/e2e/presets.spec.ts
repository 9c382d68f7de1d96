// Follows a real producer from its loss to its fix on the Presets screen, and relaunches the cluster.

import { expect, test, type Locator, type Page } from '@playwright/test';
import { findLayoutProblems, untilSettled } from '../campaigns/screenshots/layout-check.ts';
import { expectAccessibleInBothThemes } from '../support/accessible.ts';
import { createTemporaryDirectory, TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ClusterPage } from './pages/cluster-page.ts';
import { openScreen } from './pages/navigation.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function expectPresentable(page: Page, label: string): Promise<void> {
  await expectAccessibleInBothThemes(page, label, 'main');
  // The first size is the smallest window at a zoom level of 150 %.
  for (const size of [
    { width: 733, height: 467 },
    { width: 1100, height: 700 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size);
    await page.evaluate(untilSettled);
    expect.soft(await findLayoutProblems(page), `${label} at ${size.width} px`).toEqual([]);
  }
}

test('an unsafe producer leads from its loss to its fix and its proof, which survive a relaunch', async ({ page }) => {
  test.setTimeout(240_000);
  const directory = createTemporaryDirectory();
  // Without a home of its own, the app would save its preferences in the developer's ~/.highwater.
  const variables = { HIGHWATER_HOME: `${directory.path}/home` };
  const options = ['--json', '--port', '0', '--ui', '--data', `${directory.path}/cluster`];
  const launch = () => TestCluster.startWith(variables, 'up', ...options);
  let cluster = await launch();
  const kafka = createKafkaJsClient(cluster.ready.bootstrap, 'billing-api');
  const [admin, unsafe, fixed] = [kafka.admin(), kafka.producer(), kafka.producer()];
  const batch = { topic: 'invoices', messages: [{ value: 'first' }, { value: 'second' }] };
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const row = page.getByRole('region', { name: 'Your producers' }).getByRole('row', { name: /billing-api/ });
  const comparison = page.getByRole('region', { name: 'Comparison' });
  const figures = (name: RegExp) => comparison.getByRole('row', { name }).getByRole('cell');
  const proof = page.getByRole('region', { name: 'Proof' });
  const provenLosses = proof.getByRole('row', { name: /^Acknowledged, then lost/ }).getByRole('cell');
  try {
    const replicaAssignment = [{ partition: 0, replicas: [1, 2, 3] }];
    const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
    await admin.createTopics({ topics: [{ topic: 'invoices', replicaAssignment, configEntries }] });
    await page.goto(`${cluster.uiUrl}#/cluster?view=stage&topic=invoices`);
    await unsafe.connect();
    await unsafe.send({ ...batch, acks: 1 });
    await openScreen(page, 'Producers');
    await expect(provenLosses).toHaveText([/^[1-9]/, '0'], { timeout: 60_000 });
    await expect(proof).toContainText('simulated');
    await expectPresentable(page, 'simulated');
    await page.goBack();
    const overview = new ClusterPage(page);
    await overview.brokerAction(1, 'Cut off');
    await expect(overview.brokerOnStage(1)).toContainText(/fenced/i);
    await unsafe.send({ ...batch, acks: 1 });
    await overview.faults().getByRole('button', { name: /^Heal/ }).first().click();

    await expect(page.getByRole('region', { name: 'Headline' })).toContainText(
      'Broker 1 kept acknowledging writes by itself (acks=1), and discarded them when it rejoined.',
    );
    await click('Show the fix');
    // KafkaJS does not report its name, so it gets the settings in words until the user chooses it.
    await page.getByLabel('Library').selectOption('KafkaJS');
    await click('Copy');
    await expect
      .poll(() => page.evaluate('navigator.clipboard.readText()'))
      .toMatch(/^(?!.*(partitioner|compression)).*acks: -1/is);
    await expect(row).toContainText(/acks=1\s*Can lose records/);
    await expect(proof.getByRole('link', { name: 'Find what breaks it' })).toHaveAttribute(
      'href',
      /invoices.*producer=/,
    );
    await expect(provenLosses).toHaveText(['2', '—']);
    await expect(proof.getByRole('button', { name: 'Repeat that failure…' })).toBeDisabled();
    await page.getByRole('link', { name: 'Replay' }).click();
    await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('billing-api');
    await page.goBack();

    await page.getByRole('tab', { name: 'Presets' }).click();
    await click(/^Throughput\s+Safe/);
    await click('Python');
    await expect(page.getByRole('region', { name: 'Code' })).toContainText(/moves the keys.*the lz4 codec/);
    await expect(page.locator('mark')).toContainText([/billing-api: 1/, /billing-api: false/]);
    await expect(figures(/^Lost/)).toHaveText(['0', /^[1-9]/], { timeout: 60_000 });
    await expect(comparison).toContainText('Settings that brokers cannot see are assumed.');
    await expect(page.getByLabel('Throughput in Python')).toContainText('"linger.ms": 50');
    await page.getByText('All presets and measurement options').click();
    await page.getByLabel('Seconds per phase').fill('0.5');
    await click('Measure speed');
    await expect(page.getByRole('button', { name: 'Measure again' })).toBeVisible({ timeout: 90_000 });
    await expect(figures(/^Records per second/)).toHaveText([/^[1-9]/, /^[1-9]/]);
    const rate = await figures(/^Records per second/)
      .first()
      .innerText();
    const table = page.getByRole('region', { name: 'Presets side by side' });
    await table.getByRole('button', { name: 'Throughput' }).click();
    await expect(table).toContainText('Records per batch');
    await page.getByText('All presets and measurement options').click();
    await expect(comparison.getByRole('link', { name: 'Watch the loss' })).toBeVisible({ timeout: 60_000 });
    await expectPresentable(page, 'measured');

    await unsafe.disconnect();
    await fixed.connect();
    await page.getByRole('tab', { name: /^Your producers/ }).click();
    const writeUntil = (locator: Locator) =>
      expect
        .poll(
          () =>
            fixed.send(batch).then(
              () => locator.count(),
              () => 0,
            ),
          { intervals: [100], timeout: 60_000 },
        )
        .toBe(1);
    await writeUntil(page.getByText('The producer returned with acks=all at'));
    await expect(row).toContainText(['Can duplicate records']);
    await click('Repeat that failure…');
    await writeUntil(page.getByText(/leads partition 0 of invoices. It will be\s+cut off/));
    await click('Repeat the failure');
    await writeUntil(proof.getByText('Your delivery timeout must outlast the pause'));
    await expect(provenLosses).toHaveText(['2', '0']);
    await expect(
      page.getByRole('heading', { name: /the brokers kept every record that they acknowledged/ }),
    ).toBeVisible();
    await expectPresentable(page, 'repeated');

    await page.getByRole('tab', { name: 'Presets' }).click();
    await comparison.getByRole('button', { name: 'billing-api' }).click();
    await page.getByRole('menuitem', { name: 'Without retries' }).click();
    await expect(figures(/^Failed sends/)).toHaveText(['0', /^[1-9]/], { timeout: 60_000 });

    await cluster.down();
    cluster = await launch();
    await page.goto(`${cluster.uiUrl}#/producers`);
    await expect(provenLosses).toHaveText(['2', '0']);
    await page.getByRole('tab', { name: 'Presets' }).click();
    await expect(comparison.getByRole('heading')).toHaveText('Throughput beside Without retries');
    await expect(figures(/^Records per second/)).toHaveText([rate, '—']);
  } finally {
    await Promise.allSettled([admin, unsafe, fixed].map((client) => client.disconnect()));
    await cluster.down();
    directory.remove();
  }
});
