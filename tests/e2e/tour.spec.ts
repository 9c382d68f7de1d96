// Takes the tour on a real cluster: a failover, a loss, its fix and the proof. Set HIGHWATER_SCREENSHOTS to a directory
// to save a screenshot of each step.

import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { ClusterPage } from './pages/cluster-page.ts';

test.setTimeout(400_000);
const eventually = { timeout: 60_000 };
const pictures = process.env['HIGHWATER_SCREENSHOTS'];

test('the tour leads from a failover to a loss, its fix and the proof', async ({ page }) => {
  const app = await TestCluster.app();
  const cluster = new ClusterPage(page);
  const headline = cluster.headline();
  const button = (name: string | RegExp) => headline.getByRole('button', { name });
  async function expectStep(name: string, text: RegExp): Promise<void> {
    await expect(headline).toContainText(text, eventually);
    if (pictures !== undefined) await page.screenshot({ path: join(pictures, `tour-${name}.png`) });
  }
  try {
    await page.goto(app.uiUrl);
    await expectStep('offer', /New here\? 1 of 3\. Kill broker \d/);
    await expectAccessible(page, 'tour', 'section[aria-label="Headline"]');
    const brokerId = /Kill broker (\d)/.exec((await headline.textContent()) ?? '')?.[1];
    await cluster
      .stage()
      .getByRole('button', { name: `Kill broker ${brokerId}` })
      .click();
    await expectStep('failover', /1 of 3\. The other brokers took over/);
    await expect(button('Replay')).toBeVisible();
    await cluster
      .stage()
      .getByRole('button', { name: `Start broker ${brokerId}` })
      .click();

    await expectStep('recovered', /2 of 3\. The demo waits/);
    await button('Add a producer with acks=1').click();
    await expectStep('unsafe', /tour-producer writes to orders-0 with acks=1/);
    await button(/^Cut off broker/).click();
    await expectStep('losing', /took over, so heal the cut/);
    await button(/^Heal broker/).click();

    await expectStep('loss', /lost [1-9][\d,]* acknowledged record.*3 of 3\./s);
    await button('Apply the fix').click();
    await expectStep('fixed', /now uses acks=all/);
    await button(/^Cut off broker/).click();
    await expectStep('waiting', /acknowledges none of the records.* Broker \d took over/);
    await button(/^Heal broker/).click();
    await expectStep('proof', /lost [^.]*[1-9][\d,]* records? with acks=1, and none with acks=all.*Your services/);

    await button('Finish the tour').click();
    await expect(button('Dismiss the result')).toBeVisible();
    await button('Dismiss the result').click();
    await expect(headline).toContainText('every replica is in sync');
    await expect(headline).not.toContainText('New here?');
  } finally {
    await app.down();
  }
});

test('the tour survives a reload, and closing its page starts the broker that it killed', async ({ page, context }) => {
  const app = await TestCluster.app();
  try {
    await page.goto(app.uiUrl);
    const cluster = new ClusterPage(page);
    await expect(cluster.headline()).toContainText('New here?', eventually);
    await cluster.stage().getByRole('button', { name: 'Kill broker 2' }).click();
    await expect(cluster.headline()).toContainText('then start broker 2 again', eventually);
    await page.reload();
    await expect(cluster.headline().getByRole('button', { name: 'Leave the tour' })).toBeVisible(eventually);
    await page.close();
    const listStates = async () => (await app.status()).brokers.map(({ process }) => process);
    await expect.poll(listStates, eventually).toEqual(['running', 'running', 'running']);
    const next = new ClusterPage(await context.newPage());
    await next.page.goto(app.uiUrl);
    await expect(next.headline()).toContainText('All 3 brokers are up', eventually);
    await expect(next.headline().getByRole('button', { name: 'Leave the tour' })).toBeHidden();
  } finally {
    await app.down();
  }
});
