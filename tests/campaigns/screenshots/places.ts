// The screens that get a screenshot, with the steps that open each one and wait for its content.

import { expect, type Locator, type Page } from '@playwright/test';
import { ClusterPage } from '../../e2e/pages/cluster-page.ts';
import { WorkspacesPage } from '../../e2e/pages/workspaces-page.ts';
import { TestCluster } from '../../support/cluster.ts';
import { navigateToHash } from '../../support/go-in-page.ts';

export const clusterName = 'shop';

export type ScreenshotTarget = {
  readonly name: string;
  show(page: Page): Promise<void>;
  /** Runs after the screenshot, to prepare the cluster and the page for the next one. */
  readonly after?: (page: Page) => Promise<void>;
  /**
   * The cluster that the screen needs instead of the one with sample content: one as a new user gets it, one with a
   * chain of services, one whose services are drilled, one with SASL and ACLs, or one of Apache Kafka.
   */
  readonly cluster?: 'fresh' | 'services' | 'drilled' | 'secured' | 'apache-kafka';
  /** Selects the part of the page to capture. The default is the whole window. */
  readonly part?: (page: Page) => Locator;
  /** The window's size, if the screen needs a different one. */
  readonly width?: number;
  readonly height?: number;
};

/**
 * Defines a screenshot that needs no clicks: it navigates to the URL hash `hash`, and `ready` waits for the screen's
 * content.
 */
function targetAt(name: string, hash: string, ready: (page: Page) => Promise<unknown>): ScreenshotTarget {
  return {
    name,
    show: async (page) => {
      await navigateToHash(page, hash);
      await ready(page);
    },
  };
}

const row = (page: Page, text: RegExp): Promise<unknown> =>
  page.locator('main').getByRole('row', { name: text }).first().waitFor();
async function chooseBrokerAction(page: Page, action: string): Promise<void> {
  await page.getByRole('button', { name: 'Actions for broker 1', exact: true }).click();
  await page.getByRole('menuitem', { name: new RegExp(`^${action} `) }).click();
}

const text = (page: Page, words: string | RegExp): Promise<unknown> =>
  page.locator('main').getByText(words).first().waitFor();

/** Shows the stage once the demo has run for over a minute, so that its charts are full and its warm-up has left them. */
async function showSteadyStage(page: Page): Promise<void> {
  await navigateToHash(page, '#/cluster?view=stage');
  const counts = new ClusterPage(page).workload();
  await expect(counts).toHaveAttribute('data-tip', /acknowledged (1[6-9]|[2-9]\d|\d{3}),\d{3}/, { timeout: 180_000 });
}

async function showFailover(page: Page): Promise<void> {
  await showSteadyStage(page);
  await chooseBrokerAction(page, 'Kill');
  await page
    .getByRole('region', { name: 'Headline' })
    .filter({ hasText: /was killed\.\s+No acknowledged record/ })
    .waitFor();
  await expect(new ClusterPage(page).headline()).toContainText('The demo paused for', { timeout: 60_000 });
  await page.getByRole('button', { name: /^Show the partition of billing.*Caught up/ }).waitFor();
}

let watchedCluster: TestCluster | null = null;

export const screenshotTargets: readonly ScreenshotTarget[] = [
  { name: 'cluster', show: showSteadyStage },
  targetAt('cluster-table', '#/cluster?view=table', (page) => row(page, /orders/)),
  { name: 'apache-kafka', cluster: 'apache-kafka', show: showFailover },
  {
    name: 'network',
    show: async (page) => {
      await navigateToHash(page, '#/cluster?network=shown');
      await page.getByRole('button', { name: 'Scenarios' }).click();
      await page.getByRole('menuitem', { name: /^Isolate the controller/ }).click();
      await page.getByRole('status', { name: 'Effects' }).getByText('loses its majority').waitFor();
    },
    after: (page) => page.getByRole('button', { name: 'Discard' }).click(),
  },
  targetAt('services-demo', '#/services', (page) =>
    page.getByRole('group', { name: 'Services' }).getByText('billing').first().waitFor(),
  ),
  {
    ...targetAt('services', '#/services?service=payments', async (page) => {
      await text(page, 'Wrong topic?');
      await expect(page.getByRole('button', { name: /^(payments|shipping).*Caught up/ })).toHaveCount(2, {
        timeout: 60_000,
      });
      await expect(page.getByText(/≈ [1-9][\d.]*\/s/)).toHaveCount(2, { timeout: 60_000 });
    }),
    cluster: 'services',
    height: 640,
  },
  {
    ...targetAt('presets', '#/producers', async (page) => {
      await page.getByRole('link', { name: 'Watch the simulation' }).waitFor({ timeout: 60_000 });
    }),
    cluster: 'services',
    height: 690,
  },
  {
    name: 'drill-services',
    cluster: 'drilled',
    show: async (page) => {
      await navigateToHash(page, '#/services');
      await page.getByRole('button', { name: 'Drill my services…' }).click();
      await page.getByRole('button', { name: 'Start the drill' }).click();
      await page.getByRole('button', { name: 'Drill again…' }).waitFor({ timeout: 900_000 });
      await page.getByRole('region', { name: 'What to change' }).waitFor();
    },
    height: 640,
  },
  targetAt('quorum', '#/quorum', (page) => page.getByRole('tab', { name: 'Metadata log' }).waitFor()),
  targetAt('topics', '#/topics', (page) => row(page, /balances/)),
  targetAt('topic-partitions', '#/topics/orders?tab=partitions', (page) => row(page, /^0\b/)),
  targetAt('topic-configs', '#/topics/balances?tab=configs', (page) => row(page, /cleanup\.policy/)),
  targetAt('topic-groups', '#/topics/orders?tab=groups', (page) => text(page, /billing/)),
  {
    name: 'segments',
    show: async (page) => {
      await navigateToHash(page, '#/topics/balances/0?view=batches');
      await page
        .locator('main')
        .getByRole('row', { name: /none|gzip/ })
        .nth(1)
        .click();
      await page.getByRole('list', { name: 'Fields of the header' }).waitFor();
    },
  },
  targetAt('replicas', '#/topics/orders/0?tab=replicas', (page) => text(page, /Broker 1/i)),
  targetAt('forecast', '#/topics/balances/0?tab=forecast', (page) => row(page, /account-/)),
  targetAt('partition-producers', '#/topics/orders/0?tab=producers', (page) => row(page, /\d/)),
  {
    name: 'messages',
    show: async (page) => {
      await navigateToHash(page, '#/messages/transfers');
      await row(page, /debit/);
      await page.locator('main').getByRole('row', { name: /debit/ }).first().click();
      await page.getByRole('complementary', { name: 'Selected record' }).waitFor();
    },
  },
  targetAt('messages-live', '#/messages/orders?from=live', (page) => row(page, /\{/)),
  targetAt('groups', '#/groups', (page) => row(page, /billing.* 1 s/)),
  targetAt('group', '#/groups/invoicing', (page) => text(page, /falling behind on 6 partitions/i)),
  targetAt('rebalances', '#/groups/shipping?tab=rebalances', (page) =>
    page.getByRole('group', { name: 'Members over time' }).waitFor(),
  ),
  targetAt('check', '#/check', (page) => text(page, /checks? passed/)),
  targetAt('what-if', '#/check?without=broker:2', (page) => text(page, /Partitions offline/)),
  targetAt('producers', '#/producers/active', (page) =>
    page
      .getByRole('row', { name: /highwater-demo/ })
      .evaluate((element: { scrollIntoView(): void }) => element.scrollIntoView()),
  ),
  targetAt('preset', '#/producers?preset=durable', (page) => text(page, /^Watch the (loss|failures)/)),
  {
    name: 'transactions',
    show: async (page) => {
      await navigateToHash(page, '#/producers?tab=transactions');
      await page.getByRole('row', { name: /settlement-us/ }).click();
      await page.getByRole('grid', { name: 'Partitions of the transaction' }).getByRole('row').nth(1).waitFor();
    },
  },
  { ...targetAt('access', '#/access', (page) => row(page, /reporting/)), cluster: 'secured' },
  { ...targetAt('access-users', '#/access?tab=users', (page) => row(page, /reporting/)), cluster: 'secured' },
  { ...targetAt('access-acls', '#/access?tab=acls', (page) => row(page, /reporting/)), cluster: 'secured' },
  {
    name: 'requests',
    show: async (page) => {
      await navigateToHash(page, '#/requests');
      // Move the pointer over the request list to stop it from scrolling. Use `mouse.move`, because Playwright's
      // `hover` and `click` would first wait for the row to stop moving.
      const list = await page.getByRole('grid', { name: 'Requests, newest first' }).boundingBox();
      await page.mouse.move((list?.x ?? 0) + 200, (list?.y ?? 0) + 200);
      await page
        .locator('main')
        .getByRole('row', { name: /Produce.*ok/ })
        .first()
        .click();
      await page.getByRole('tree', { name: 'Fields of the request' }).waitFor();
    },
  },
  {
    name: 'held-message',
    show: async (page) => {
      await navigateToHash(page, '#/requests');
      await row(page, /Produce.*ok/);
      await page.getByRole('button', { name: 'Hold a message' }).click();
      await page.getByRole('button', { name: 'Hold the next one' }).click();
      await page.getByRole('button', { name: 'Release' }).waitFor();
    },
    after: async (page) => {
      await page.getByRole('button', { name: 'Release' }).click();
      await page.getByRole('button', { name: 'Close the held message' }).click();
    },
  },
  targetAt('drills', '#/drills', (page) => text(page, /leader/i)),
  {
    name: 'drill-run',
    height: 900,
    cluster: 'fresh',
    show: async (page) => {
      await navigateToHash(page, '#/drills/leader-crash');
      await page.getByRole('button', { name: 'Run it' }).click();
      await page.getByTestId('verdict').waitFor({ timeout: 90_000 });
      await page.getByRole('slider', { name: 'Moment of the run' }).waitFor();
    },
  },
  {
    name: 'drill-clients',
    cluster: 'fresh',
    show: async (page) => {
      await page.getByRole('button', { name: 'All figures' }).click();
      await page.getByRole('heading', { name: 'Client recovery' }).evaluate((head) => head.scrollIntoView());
    },
  },
  {
    name: 'rewind',
    cluster: 'fresh',
    show: async (page) => {
      await navigateToHash(page, '#/drills/unclean-election-loses');
      await page.getByRole('button', { name: 'Choose a cluster' }).click();
      await page.getByRole('menuitem', { name: 'Simulate' }).click();
      await page.getByRole('button', { name: /^Skip: Force an unclean election/ }).click();
      await page.getByRole('button', { name: /^Changed/ }).waitFor();
    },
  },
  {
    name: 'search',
    height: 722,
    cluster: 'fresh',
    show: async (page) => {
      await navigateToHash(page, '#/topics');
      await page.getByRole('button', { name: 'Create topic' }).first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByPlaceholder('min.insync.replicas=2').fill('min.insync.replicas=1');
      // With one leader, the headline and the card show the same sequence of failures.
      await dialog.getByLabel('Partitions', { exact: true }).fill('1');
      await dialog.getByLabel('Name').fill('payments');
      await dialog.getByLabel('Name').press('Enter');
      await dialog.waitFor({ state: 'hidden' });
      await navigateToHash(page, '#/topics/payments');
      await page.getByRole('tab', { name: 'Find what breaks it' }).click();
      await page.getByText(/^Simulated at/).waitFor({ timeout: 600_000 });
    },
  },
  {
    name: 'drill-transactions',
    show: async (page) => {
      await navigateToHash(page, '#/drills/zombie-fenced');
      await page.getByRole('button', { name: 'Run it' }).click();
      await page.getByTestId('verdict').waitFor({ timeout: 90_000 });
      await page.getByRole('slider', { name: 'Moment of the run' }).waitFor();
    },
  },
  {
    name: 'probe',
    height: 900,
    cluster: 'fresh',
    show: async (page) => {
      await navigateToHash(page, '#/drills/probe');
      await page.getByRole('textbox', { name: 'Command', exact: true }).fill('node service.mjs {bootstrap}');
      await page.getByRole('textbox', { name: 'Reads topics' }).fill('orders');
      await page.getByRole('textbox', { name: 'Writes topics' }).fill('invoices');
      await page.getByRole('button', { name: 'Probe it' }).click();
      const probe = page.getByRole('region', { name: 'Running probe' });
      await probe.getByText(/^[6-9] of \d+ faults injected/).waitFor({ timeout: 240_000 });
      await probe.getByRole('button', { name: 'Stop' }).click();
      await page.getByRole('heading', { name: 'It breaks at-least-once' }).waitFor({ timeout: 90_000 });
    },
  },
  {
    name: 'on-call',
    show: async (page) => {
      await navigateToHash(page, '#/drills/on-call');
      await page.getByRole('button', { name: 'Easy' }).click();
      // Seed 5 selects the incident in which a consumer hangs. Its only symptom is growing lag.
      await page.getByLabel('Seed').fill('5');
      await page.getByRole('button', { name: 'Take a random call' }).click();
      const clients = page.getByRole('region', { name: 'Client activity' });
      await clients
        .getByText(/^\d,\d{3}$/)
        .first()
        .waitFor({ timeout: 90_000 });
      await page.getByRole('button', { name: 'Acknowledge' }).click();
    },
  },
  {
    name: 'incident',
    show: async (page) => {
      const choose = async (region: string, option: string, button: string): Promise<void> => {
        const form = page.getByRole('region', { name: region });
        await form.getByRole('combobox').first().selectOption(option);
        await form.getByLabel('Where?').selectOption('billing');
        await form.getByRole('button', { name: button }).click();
      };
      await choose('Diagnosis', 'consumer-hangs', 'Submit diagnosis');
      await choose('Repairs', 'restart-client', 'Request repair');
      await page.getByRole('button', { name: 'Request repair' }).waitFor();
      await page.getByRole('button', { name: 'Close the incident' }).click();
      await page.getByRole('button', { name: 'Close and show the report' }).click();
      await page.getByRole('region', { name: 'Incident summary' }).waitFor({ timeout: 90_000 });
      await page.getByRole('slider', { name: 'Moment of the run' }).waitFor();
    },
  },
  targetAt('labs', '#/labs?key=shoes', (page) => text(page, /falls behind by/)),
  {
    name: 'labs-run',
    show: async (page) => {
      await navigateToHash(page, '#/labs');
      await page.getByRole('button', { name: 'Run it', exact: true }).click();
      await text(page, /^lag 1,\d\d\d$/);
      await page.getByRole('button', { name: 'Apply' }).click();
      await page.getByRole('status').filter({ hasText: 'drained in' }).waitFor({ timeout: 90_000 });
    },
    // Wait for the lab run to finish.
    after: (page) => page.getByRole('button', { name: 'Run it again' }).waitFor({ timeout: 60_000 }),
  },
  {
    name: 'labs-delivery',
    show: async (page) => {
      await navigateToHash(page, '#/labs/delivery?cell=answers-lost/retries');
      const last = page.getByRole('button', { name: /^One transaction for both, Consumer killed/ });
      await page.getByRole('table').waitFor();
      if ((await last.count()) === 0) await page.getByRole('button', { name: 'Run all five faults' }).click();
      await last.waitFor({ timeout: 180_000 });
      await row(page, /offsets \d+ and \d+/);
    },
  },
  {
    name: 'labs-rebalances',
    show: async (page) => {
      await navigateToHash(page, '#/labs/rebalances');
      const start = page.getByRole('button', { name: 'Run it', exact: true });
      await start.click();
      // Wait for the run to start and then to end. Otherwise the previous run's result would be captured.
      await page.getByRole('button', { name: 'Stop' }).waitFor();
      await start.waitFor({ timeout: 90_000 });
      await page.getByRole('heading', { name: 'KIP-848, server-side assignment' }).waitFor();
    },
  },
  {
    name: 'labs-log',
    show: async (page) => {
      await navigateToHash(page, '#/labs/log');
      await page.getByRole('button', { name: 'Write 6 updates' }).click();
      await page.getByText('The cleaner removed superseded records').waitFor();
    },
  },
  targetAt('brokers', '#/brokers', (page) => row(page, /127\.0\.0\.1/)),
  targetAt('broker', '#/brokers/1', (page) => text(page, /Metrics/i)),
  targetAt('clusters', '#/workspaces', (page) => row(page, new RegExp(clusterName))),
  {
    name: 'clone',
    part: (page) => page.getByRole('dialog'),
    height: 1200,
    show: async (page) => {
      await navigateToHash(page, '#/workspaces');
      const clusters = new WorkspacesPage(page);
      await clusters.choose(clusterName, 'Clone to a local cluster');
      const dialog = clusters.dialog();
      await dialog.getByLabel('Name').fill('Masked copy');
      await dialog.getByRole('button', { name: 'All', exact: true }).click();
      await dialog.getByRole('button', { name: 'Mask these fields' }).click();
      await dialog.getByLabel('Fields to mask').fill('key\nvalue.customer');
      await dialog.getByLabel('Preview of').selectOption('orders');
      await dialog
        .getByText(/"customer": "customer-\d+/)
        .first()
        .waitFor();
    },
    after: (page) => page.keyboard.press('Escape'),
  },
  targetAt('events', '#/events', (page) => row(page, /broker/i)),
  targetAt('settings', '#/settings', (page) => text(page, /Theme/i)),
  // This screen comes last, because it leaves the page on another cluster.
  {
    name: 'watch',
    cluster: 'fresh',
    show: async (page) => {
      watchedCluster = await TestCluster.up('--ephemeral', '--topic', 'orders:3', '--config', 'min.insync.replicas=2');
      await navigateToHash(page, '#/workspaces');
      const clusters = new WorkspacesPage(page);
      await page.getByRole('button', { name: 'Connect', exact: true }).click();
      await clusters.dialog().getByLabel('Name').fill('Staging');
      await clusters.dialog().getByLabel('Bootstrap').fill(watchedCluster.ready.bootstrap);
      await clusters.dialog().getByRole('button', { name: 'Add cluster' }).click();
      await clusters.expectOpen('Staging');
      await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Watch' }).click();
      await page.getByRole('button', { name: 'Start a watch…' }).click();
      await clusters.dialog().getByRole('button', { name: 'Start watching' }).click();
      await text(page, /^0:[1-5]\d$/);
      await watchedCluster.broker('kill', 2);
      await text(page, /Down: broker 2/);
      await text(page, /The quorum loses its majority/);
      await text(page, /Broker 2 stopped responding.*took over/);
    },
    after: async () => void (await watchedCluster?.down()),
  },
];
