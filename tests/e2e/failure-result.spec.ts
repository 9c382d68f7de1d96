// Kills a broker of a real cluster by hand, and follows its result: the replay, its picture and animation, and the drill.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { decode } from 'modern-gif';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';
import { ClusterPage } from './pages/cluster-page.ts';
import { figuresOf } from './pages/drill-page.ts';
import { enterEndlessDrill } from './pages/endless-drill.ts';
import { navigateToHash } from '../support/go-in-page.ts';

test.setTimeout(400_000);
const eventually = { timeout: 60_000 };

test('a kill by hand leaves a result that can be replayed, saved and run as a drill', async ({ cluster, page }) => {
  const violations: string[] = [];
  page.on('console', (message) => /Content Security Policy/.test(message.text()) && violations.push(message.text()));
  const clusterPage = new ClusterPage(page);
  await page.goto(cluster.ready.uiUrl ?? '');
  const headline = clusterPage.headline();
  await expect(headline).toContainText('every replica is in sync', eventually);
  await page.getByRole('button', { name: /^Start the demo/ }).click();
  await expect(clusterPage.workload()).toHaveAttribute('data-tip', /acknowledged [\d,]{3}/, eventually);

  await clusterPage.brokerAction(1, 'Kill');
  await expect(headline).toContainText(
    /broker 1 was killed\.\s+No acknowledged record has been lost so far\./,
    eventually,
  );
  // The brokers state the outage until they know the demo's rhythm. A timing test checks the demo's pause.
  await expect(headline).toContainText(/(The demo paused|of orders were offline) for [^?]*\d m?s/, eventually);
  await expect(
    page.getByText('Broker 1 was killed.', { exact: true }).and(page.locator('[aria-label="Notices"] *')),
  ).toHaveCount(0);
  await clusterPage.stage().getByRole('button', { name: 'Start broker 1' }).click();
  await expect(headline).toContainText('every replica is in sync', eventually);
  await expectAccessible(page, 'result', 'section[aria-label="Headline"]');

  // The engine has the recording, so it survives a reload, both in place and on the run's page.
  await page.reload();
  await headline.getByRole('button', { name: 'Replay' }).click();
  await expect(clusterPage.brokerOnStage(1)).toContainText('Killed');
  await headline.getByRole('button', { name: 'Open run' }).click();
  await expect(page.getByRole('heading', { name: 'Broker 1 was killed' })).toBeVisible();
  const runUrl = page.url();
  const stage = page.getByRole('region', { name: 'Stage' });
  await expect(stage).toContainText(/killed/i);
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('session: 1 s (Kafka: 9 s)');
  await expect(figuresOf(page, 'Demo').first()).toContainText('no leader');
  await page.getByRole('button', { name: 'How this was measured' }).click();
  await expectAccessible(page, 'run of a failure');
  await page.getByRole('slider', { name: 'Moment of the run' }).press('Home');
  await expect(stage).toContainText('Broker 1:');
  await expect(stage).not.toContainText(/killed/i);
  // On a busy machine, the demo can pause before the kill, which is an event too.
  const showNextEvent = async (): Promise<string | null> => {
    await page.getByRole('button', { name: 'Next event' }).click();
    return stage.textContent();
  };
  await expect.poll(showNextEvent, eventually).toMatch(/killed/i);
  const save = async (name: string): Promise<Buffer> => {
    const download = page.waitForEvent('download', { timeout: 200_000 });
    await page.getByRole('button', { name }).click();
    return readFileSync(await (await download).path());
  };
  expect((await save('Save as picture')).subarray(1, 4).toString()).toBe('PNG');
  expect(decode(new Uint8Array(await save('Save as animation')).buffer).frames.length).toBeGreaterThan(10);
  expect(violations).toEqual([]);

  // The exported report shows the same figures without the app.
  await page.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: /^Report/ }).click();
  const reader = await page.context().newPage();
  await reader.setContent(readFileSync(await (await download).path(), 'utf8'));
  await expect(figuresOf(reader, 'Demo').first()).toContainText('no leader');
  await reader.close();

  await page.getByRole('button', { name: 'Save as drill' }).click();
  await page.getByRole('button', { name: 'Run it' }).click();
  await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('Passed', { timeout: 120_000 });
  await expect(page.getByRole('table', { name: 'Producer results' }).getByRole('cell').nth(1)).toHaveText('0');

  // A link of an earlier version names the failure by its time.
  await navigateToHash(page, `#/cluster?result=${/failure\.(\d+)/.exec(runUrl)?.[1]}`);
  await page.getByRole('main').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: /^What if…/ }).click();
  // A busy machine lengthens the live pauses, so the comparison can have any outcome.
  await expect(page.getByText(/The live failure .* in the simulation|The live failure cannot/)).toBeVisible(eventually);

  // The result outlasts the drill, and goes only when it is dismissed.
  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await expect(headline).toContainText('broker 1 was killed');
  await headline.getByRole('button', { name: 'Dismiss the result' }).click();
  await expect(headline).not.toContainText('was killed');
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('Controller');

  await headline.getByRole('button', { name: 'Earlier results' }).click();
  await expect(page.getByRole('row', { name: /^Broker 1 was killed.*Ephemeral cluster/ })).toBeVisible();
});

test('a drill on a temporary cluster does not hide a failure of this cluster', async ({ cluster, page }) => {
  await page.goto(cluster.uiUrl);
  await page.getByRole('link', { name: 'Drills' }).click();
  await page.getByRole('button', { name: 'New drill' }).click();
  await page.getByRole('menuitem', { name: /^A leader dies/ }).click();
  await page.getByRole('button', { name: 'Show YAML' }).click();
  await enterEndlessDrill(page);
  await page.getByRole('button', { name: 'Run it' }).click();
  await expect(page.getByRole('list', { name: 'Course of the run' })).toContainText('Kill broker', eventually);

  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await cluster.broker('kill', 1);
  await expect(page.getByRole('region', { name: 'Headline' })).toContainText(/broker 1 was killed/i, eventually);
});
