// Runs drills (scripted failure scenarios) through the UI on real brokers. The tests predict an outcome, watch the run,
// replay it, compare two runs and download a report. They also check accessibility with axe.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';
import { createKafkaJsClient, readAllRecords } from '../support/kafkajs.ts';
import { navigateToHash } from '../support/go-in-page.ts';
import { figuresOf, runFromMenu } from './pages/drill-page.ts';
import { enterEndlessDrill } from './pages/endless-drill.ts';
import { openScreen } from './pages/navigation.ts';

async function openDrill(page: Page, title: string): Promise<void> {
  await page.getByLabel('Search drills').fill(title);
  await page.getByRole('link', { name: title, exact: true }).click();
}

test('runs, replays, compares and stops failure drills, and downloads a report', async ({ app, page }) => {
  await page.goto(app.uiUrl);
  await openScreen(page, 'Drills');
  await expect(page.getByRole('link', { name: 'A leader dies', exact: true })).toBeVisible();
  await expectAccessible(page, 'library');

  await openDrill(page, 'A leader dies');
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('Kill the leader of payments-0');
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('checkout');
  await expectAccessible(page, 'preview');

  // First drill: the result shows the user's prediction next to the actual outcome.
  await navigateToHash(page, '#/learn/drill/leader-crash');
  await page.getByRole('button', { name: 'No', exact: true }).first().click();
  await page.getByRole('button', { name: 'Run it' }).click();
  const steps = page.getByRole('list', { name: 'Course of the run' });
  const kill = /Kill broker \d\s*the leader of payments-0/;
  await expect(steps).toContainText(kill, { timeout: 60_000 });
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('payments-0');
  await expectAccessible(page, 'live');
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('Passed', { timeout: 60_000 });
  await expect(verdict).toContainText('Correct: No');
  await expect(verdict).toContainText(/No acknowledged record was lost, and writes were (paused|slow) for \d/);
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('killed');
  const evidence = page.getByRole('region', { name: 'Evidence' });
  await expect(evidence).toBeHidden();
  await page.getByRole('button', { name: 'All figures' }).click();
  await expect(figuresOf(page, 'checkout').nth(1)).toHaveText('0');
  await figuresOf(page, 'checkout').last().getByRole('button').click();
  await expect(page.getByRole('cell', { name: /^Producer “checkout” was/ })).toBeVisible();
  // On a busy machine, working off the backlog takes longer than the election, so most of the outage is slow writes.
  // The chart follows the headline, which is about the group if that paused much longer than the producer.
  await expect(page.getByRole('region', { name: 'Main chart' })).toContainText(/(writes|reads) (paused|slow) \d/);
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('session: 1 s (Kafka: 9 s)');
  await expect(figuresOf(page, 'checkout').first()).toContainText(/no leader|slow/);
  await expectAccessible(page, 'run');

  // Move the replay to before the fault, when the ISR is complete. Then move it to after the leader election.
  await steps.getByRole('button', { name: /^Kill broker/ }).click();
  await page.getByRole('button', { name: 'Previous event' }).click();
  const stage = page.getByRole('list', { name: 'The stage as text' });
  await expect(stage).not.toContainText(/Killed|Out of sync/);
  await steps.getByRole('button', { name: /^Start broker/ }).click();
  await expect(page).toHaveURL(/at=\d+/);
  await expect(stage).toContainText('Out of sync');
  await expect(stage).toContainText('Leader, epoch 1');
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitem', { name: '1×', exact: true }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('The run is over');
  await expect(stage).not.toContainText('Out of sync');

  // Seek by dragging across the timeline. Zoom in with the button and by dragging across a chart, then reset the zoom.
  const timeline = page.getByRole('region', { name: 'Timeline' });
  await timeline.getByRole('button', { name: 'Show partitions and events' }).click();
  await expect(timeline).toContainText('epoch 1');
  await timeline.locator('.bar', { hasText: 'killed' }).first().click();
  await expect(stage).toContainText('Killed');
  await page.getByRole('button', { name: 'Zoom in' }).click();
  await expect(page).toHaveURL(/from=\d+&to=\d+/);
  const from = Number(new URL(page.url().replace('#', '')).searchParams.get('from'));
  const chart = page.getByRole('region', { name: 'Main chart' });
  await chart.hover({ position: { x: 300, y: 60 } });
  await page.mouse.down();
  const { x = 0, y = 0 } = (await chart.boundingBox()) ?? {};
  await page.mouse.move(x + 500, y + 60, { steps: 3 });
  await page.mouse.up();
  await expect.poll(() => Number(new URL(page.url().replace('#', '')).searchParams.get('from'))).toBeGreaterThan(from);
  await page.reload();
  await expect(page.getByRole('button', { name: 'Zoom to fit' })).toBeVisible();
  await page.keyboard.press('0');
  await expect(page).not.toHaveURL(/from=/);

  // Second drill: the record counts in the drill's result match what kafkajs reads.
  await openScreen(page, 'Drills');
  await openDrill(page, 'acks=1 and acks=all, side by side');
  await runFromMenu(page, 'Run on this cluster');
  await expect(verdict).toContainText('As expected', { timeout: 60_000 });
  await page.getByRole('button', { name: 'All figures' }).click();
  const cells = await figuresOf(page, 'quick').allTextContents();
  const total = await evidence
    .getByRole('row', { name: /^quick/ })
    .getByRole('cell')
    .nth(1)
    .innerText();
  const [acknowledged, lost] = [total, cells[1] ?? ''].map((cell) => Number(cell.replace(/\D/g, '')));
  const records = await readAllRecords(createKafkaJsClient(app.ready.bootstrap), 'drill-payments');
  const names = records
    .map(({ value }) => value.slice(0, value.indexOf(';')))
    .filter((name) => name.startsWith('quick'));
  expect(lost).toBeGreaterThan(0);
  expect((acknowledged ?? 0) - (lost ?? 0)).toBe(new Set(names).size);

  // Compare with the first run, and download the report.
  await page.getByLabel('Compare with').selectOption({ index: 1 });
  await expect(page.getByRole('table', { name: 'Differences' })).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('menuitem', { name: /^Report/ }).click();
  const report = readFileSync(await (await download).path(), 'utf8');
  expect(report).toContain('acks=1 and acks=all, side by side');
  expect(report).not.toMatch(/(src|href)="/);
  // The downloaded report must replay the run by itself: without the app, and under its own content security policy.
  const reader = await page.context().newPage();
  await reader.setContent(report);
  await expect(figuresOf(reader, 'quick').nth(1)).toHaveText(String(cells[1]));
  await reader.getByRole('slider', { name: 'Moment of the run' }).press('End');
  await expect(reader.getByRole('region', { name: 'Stage' })).toContainText(/Producer “quick” \(acks=1\) lost \d+/);
  await reader.close();

  // A what-if kills the same broker as the real run did, and needs no start without the kill.
  const killed = await steps.getByRole('button', { name: /^Kill broker/ }).innerText();
  await page.getByRole('button', { name: /was not killed$/ }).click();
  await expect(steps.getByRole('deletion')).toHaveText([killed, killed.replace('Kill', 'Start')], { timeout: 60_000 });
  await expect(timeline.getByRole('row', { name: /^quick/ }).locator('td:nth-of-type(2)')).toHaveText([
    /^\s*0, was [1-9][\d,]*\s*$/,
  ]);
  await expect(verdict).toContainText('A simulation has its own timing');
  await steps.getByRole('button', { name: /^Restore/ }).click();
  await expect(steps.getByRole('deletion')).toHaveCount(0);

  // Third drill: stopping the drill manually undoes its faults, and the run is still saved.
  await openScreen(page, 'Drills');
  // This process has read from the cluster, so Drills may open on the tab of the user's services.
  await page.getByRole('tab', { name: /^Library/ }).click();
  await page.getByRole('button', { name: 'New drill' }).click();
  await page.getByRole('menuitem', { name: /^Untitled drill/ }).click();
  await page.getByRole('button', { name: 'Show YAML' }).click();
  await enterEndlessDrill(page);
  await runFromMenu(page, 'Run on this cluster');
  await expect(steps).toContainText(kill);
  await expect(page.getByText('2 of 3 brokers up')).toBeVisible();
  await page.getByRole('button', { name: 'Stop and heal' }).click();
  await expect(page.getByText('Stopped', { exact: true })).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('3 of 3 brokers up')).toBeVisible();
  await page.getByRole('link', { name: 'Runs' }).click();
  await expect(page.getByRole('grid', { name: 'Runs' }).getByRole('row')).toHaveCount(5);
  await expectAccessible(page, 'runs');
});

test('the drill editor reports mistakes, keeps edits across screens, and opens a dropped file', async ({
  app,
  page,
}) => {
  await page.goto(app.uiUrl);
  await openScreen(page, 'Drills');
  await openDrill(page, 'A leader dies');
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('button', { name: 'Show YAML' }).click();
  const editor = page.getByRole('textbox', { name: 'Drill file' });
  await editor.click();
  await page.keyboard.press('ControlOrMeta+End');
  // The typed text contains letters that are keyboard shortcuts elsewhere in the app. They must not trigger inside the
  // editor.
  await page.keyboard.type('  losst: 0 # tick it');
  await expect(editor).toContainText('losst: 0 # tick it');
  await expect(page.getByRole('alert')).toContainText('did you mean "lost"?');
  await expectAccessible(page, 'editor');
  await openScreen(page, 'Topics');
  await expect(editor).toHaveCount(0);
  await openScreen(page, 'Drills');
  await expect(page.getByRole('navigation', { name: 'Drills' })).toContainText(/changed/i);
  await openDrill(page, 'A leader dies');
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  // The editor renders only the lines near the visible ones.
  await editor.press('ControlOrMeta+End');
  await expect(editor).toContainText('losst: 0');
  await page.getByRole('button', { name: 'Undo all changes' }).click();
  await expect(page.getByRole('region', { name: 'Drill', exact: true })).toBeVisible();

  // The script is a string because the tests are compiled without DOM types.
  const files = await page.evaluateHandle(`(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['name: mine\\ntitle: Mine\\n'], 'mine.yaml'));
    return transfer;
  })()`);
  await page.getByRole('link', { name: 'Topics', exact: true }).click();
  await page.dispatchEvent('main', 'drop', { dataTransfer: files });
  await expect(editor).toContainText('title: Mine');
  await expect(page.getByRole('alert')).toContainText('steps is missing');
});

test('a drill of the user survives a reload, a file with its name and a deletion', async ({
  oneBrokerApp: app,
  page,
}) => {
  const editor = page.getByRole('textbox', { name: 'Drill file' });
  const openFile = async () => {
    await openScreen(page, 'Drills');
    const buffer = Buffer.from('steps: []\ntopics:\n  payment-authorization:\n');
    await page.locator('input[type=file]').setInputFiles({ name: 'cards.yaml', mimeType: 'text/yaml', buffer });
    await expect(editor).toContainText('payment-authorization');
  };
  await page.goto(app.uiUrl);
  await openFile();
  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText('# edited');
  await page.reload();
  await expect(editor).toContainText('# edited');
  await page.getByRole('button', { name: 'Delete drill' }).click();
  await expect(page.getByRole('heading', { name: 'Your files' })).toBeHidden();
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(editor).toContainText('# edited');
  await openFile();
  await expect(page.getByRole('heading', { name: 'cards-2.yaml' })).toBeVisible();
  await navigateToHash(page, '#/drills/cards.yaml');
  await expect(editor).toContainText('# edited');
});

test('a new drill runs its program in the chosen folder, and can be edited and run again', async ({
  app,
  page,
}, info) => {
  const folder = info.outputPath('shop');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/service.cjs`, 'console.error("no database"); process.exit(3);');
  await page.goto(app.uiUrl);
  await openScreen(page, 'Drills');
  await page.getByRole('button', { name: 'New drill' }).click();
  await page.getByRole('menuitem', { name: /^Untitled drill/ }).click();
  await page.getByRole('button', { name: 'Show YAML' }).click();
  const editor = page.getByRole('textbox', { name: 'Drill file' });
  await expect(page.getByRole('heading', { name: 'Untitled drill' })).toBeVisible();
  await editor.click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText(
    'programs: { shop: { command: [node, service.cjs], from: payments, restarts: false } }',
  );
  await page.getByRole('button', { name: 'Run it' }).click();
  const question = page.getByRole('dialog', { name: 'Trust this drill?' });
  await question.getByLabel('Folder').fill(folder);
  await expectAccessible(page, 'folder');
  await question.getByRole('button', { name: 'Run it' }).click();
  const verdict = page.getByRole('region', { name: 'Verdict' });
  await expect(verdict).toContainText('the program exited (exit code 3)', { timeout: 60_000 });
  await expect(verdict).toContainText('no database');

  const firstRun = page.url();
  await page.getByRole('button', { name: 'Run again' }).click();
  await expect(question.getByLabel('Folder')).toHaveValue(folder);
  await question.getByRole('button', { name: 'Run it' }).click();
  await expect(page).not.toHaveURL(firstRun, { timeout: 60_000 });
  await expect(verdict).toContainText('no database', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Untitled drill' })).toBeVisible();
  await expect(editor).toContainText('my-drill');
});

test('the drill timeline shows that a zombie producer’s transaction is aborted when the producer is fenced', async ({
  app,
  page,
}) => {
  await page.goto(app.uiUrl);
  await openScreen(page, 'Drills');
  await openDrill(page, 'A zombie process resumes');
  await page.getByRole('button', { name: 'Run it' }).click();
  await expect(page.getByTestId('verdict')).toContainText('As expected', { timeout: 90_000 });
  await page.getByRole('button', { name: 'Show partitions and events' }).click();
  const lanes = page.getByRole('list', { name: 'Leaders and events' });
  await expect(lanes).toContainText('txn exact');
  await expect(lanes).toContainText('aborted because a new producer took over');
  await expect(lanes).toContainText('A new producer took over exact');
  await expectAccessible(page, 'transactions');
});
