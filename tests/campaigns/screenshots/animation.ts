// Records the README's animation: three programs run, the leader of their topic is cut off, and a click lists the
// records that one of them lost. Every frame is a screenshot of the app. The recording fails unless the app's count and
// its list agree with the acknowledgements that the program received.

import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, expect, type Page } from '@playwright/test';
import { assertDefined } from '../../../main/core/assert.ts';
import { ClusterPage } from '../../e2e/pages/cluster-page.ts';
import type { TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { animatePngs, type AnimationFrame } from './small-png.ts';
import { startScript } from './start-program.ts';

/** The window is just wide enough to show the list of records beside the stage. */
const viewport = { width: 1280, height: 752 };
/** The frames leave out the sidebar and the header, so that the text is legible in GitHub's column of 830 pixels. */
const clip = { x: 136, y: 46, width: viewport.width - 136, height: viewport.height - 46 };
const bytesMax = 1_000_000;
const patiently = { timeout: 60_000 };

type Scene = { readonly frames: AnimationFrame[]; readonly lostCount: number; readonly listedKeys: string[] };

export async function recordAnimation(browser: Browser, app: TestCluster): Promise<Buffer> {
  const { bootstrap } = app.ready;
  const leader = await createOrders(app);
  const checkout = startScript('checkout', bootstrap);
  const programs = [checkout, startScript('billing', bootstrap), startScript('shipping', bootstrap)];
  const page = await browser.newPage({ viewport, deviceScaleFactor: 1.5, colorScheme: 'dark' });
  let scene: Scene;
  try {
    scene = await playScene(page, app, leader, checkout.nextLine);
  } finally {
    await Promise.all([page.close(), ...programs.map(({ stop }) => stop())]);
  }
  const stored = new Set((await readAllRecords(createKafkaJsClient(bootstrap), 'orders')).map(({ key }) => key));
  const lostKeys = checkout.lines().filter((key) => !stored.has(key));
  expect(scene.lostCount).toBe(lostKeys.length);
  // Only the rows in view are rendered.
  expect(scene.listedKeys).toEqual(lostKeys.slice(0, Math.max(1, scene.listedKeys.length)));
  console.log(`checkout and the app both count ${lostKeys.length} lost records`);
  // A still preview shows only the first frame, so the loop begins with the list of lost records.
  const png = animatePngs([...scene.frames.slice(-1), ...scene.frames.slice(0, -1)]);
  expect(png.length).toBeLessThan(bytesMax);
  return png;
}

/** Returns the topic's leader. It is not the controller, whose failover would crowd the scene. */
async function createOrders(app: TestCluster): Promise<number> {
  const controller = assertDefined((await app.status()).quorum.leader, 'the controller');
  const leader = controller === 2 ? 1 : 2;
  const replicas = [leader, ...[3, 2, 1].filter((id) => id !== leader)];
  const admin = createKafkaJsClient(app.ready.bootstrap).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'orders', replicaAssignment: [{ partition: 0, replicas }] }] });
  await admin.disconnect();
  return leader;
}

async function playScene(
  page: Page,
  app: TestCluster,
  leader: number,
  nextAcknowledgement: () => Promise<unknown>,
): Promise<Scene> {
  const frames: AnimationFrame[] = [];
  const capture = async (delayMs: number): Promise<void> => {
    frames.push({ png: await page.screenshot({ clip, animations: 'disabled', caret: 'hide' }), delayMs });
  };
  const cluster = new ClusterPage(page);
  const headline = cluster.headline();
  const readLostCount = async (): Promise<number> =>
    Number(/checkout lost (\d+)/.exec(await headline.innerText())?.[1] ?? 0);

  await page.goto(`${app.uiUrl}#/cluster?view=stage`);
  await expect(page.getByRole('button', { name: /^Show the partition of .*Caught up/ })).toHaveCount(2, patiently);
  // The rates are averages, which need some seconds of steady traffic. The reload drops the start from the timeline.
  await sleep(8000);
  await page.reload();
  await sleep(10_000);
  await capture(2200);

  await page.getByRole('button', { name: `Actions for broker ${leader}`, exact: true }).click();
  const cutOff = page.getByRole('menuitem', { name: /^Cut off / });
  await cutOff.hover();
  await capture(1600);
  await cutOff.click();
  await page.mouse.move(0, 0);
  for (const count of [6, 12, 18]) {
    await expect.poll(readLostCount, { ...patiently, intervals: [50] }).toBeGreaterThanOrEqual(count);
    await capture(1200);
  }

  // The run opens on its last lost record. Heal between two writes, so that the broker is still cut off in that frame.
  await page.getByRole('button', { name: `Heal broker ${leader}`, exact: true }).hover();
  await nextAcknowledgement();
  await page.mouse.down();
  await page.mouse.up();
  await page.mouse.move(0, 0);
  await app.until('the result is final', ({ results }) => results?.at(-1)?.isFinal === true, patiently.timeout);
  await expect(headline).not.toContainText('so far');
  await capture(2200);
  const lostCount = await readLostCount();
  const count = page.locator('[aria-label=Timeline] td.figure button[aria-expanded]').first();
  await count.hover();
  await page.getByText(/^Lists these records/).waitFor();
  await capture(1300);

  await count.click();
  await page.mouse.move(0, 0);
  const list = page.getByRole('region', { name: 'Counted records' });
  await expect(list).toContainText(`The ${lostCount} lost records`);
  const rows = list.getByRole('row', { name: /"item"/ });
  await rows.first().waitFor();
  await capture(5000);
  const listedKeys = (await rows.allInnerTexts()).map((row) => /\s(\d{4})\s/.exec(row)?.[1] ?? row);
  return { frames, lostCount, listedKeys };
}
