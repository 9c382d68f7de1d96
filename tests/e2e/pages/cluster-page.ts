// Page object for the Cluster screen.

import { expect, type Locator, type Page } from '@playwright/test';

export type ReplicaCellContent = {
  readonly brokerId: number;
  readonly word: string;
  readonly logEndOffset: number | null;
};

/** A broker's menu has its other actions under More. */
const commonBrokerActions = ['Start', 'Resume', 'Kill', 'Freeze', 'Stop', 'Cut off', 'Power off'];

export class ClusterPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens `url` and switches to the partition table. */
  async open(url: string): Promise<void> {
    // Always open an explicit route. Otherwise the app would restore the screen that an earlier test had open.
    await this.page.goto(url.includes('#') ? url : `${url}#/cluster`);
    await this.showTable();
  }

  /** Switches to the partition table. The app remembers the choice. */
  async showTable(): Promise<void> {
    const tab = this.page.getByRole('link', { name: 'Partitions and replicas' });
    await tab.click();
    await expect(this.grid()).toBeVisible();
    // Leave nothing focused, so that Space and the arrow keys act as they do on a page that was just opened.
    await tab.blur();
  }

  stage(): Locator {
    return this.page.getByRole('region', { name: 'Stage' });
  }

  /** The list item that describes a broker to screen readers in the animated cluster diagram (the "stage"). */
  brokerOnStage(brokerId: number): Locator {
    return this.stage()
      .getByRole('listitem')
      .filter({ hasText: new RegExp(`^Broker ${brokerId}:`) });
  }

  grid(): Locator {
    return this.page.getByRole('grid', { name: 'Partitions by broker' });
  }

  /** The region that holds the partition table, its toolbar and its empty state. */
  matrix(): Locator {
    return this.page.getByRole('region', { name: 'Brokers and partitions' });
  }

  header(): Locator {
    return this.page.getByRole('banner');
  }

  statusBar(): Locator {
    return this.page.getByRole('contentinfo');
  }

  brokerHead(brokerId: number): Locator {
    return this.grid().getByRole('columnheader', { name: `Broker ${brokerId}` });
  }

  /** The pid in the tooltip of the broker's address, or NaN if the broker has no process. */
  async brokerPid(brokerId: number): Promise<number> {
    const tip = await this.brokerHead(brokerId).locator('[data-tip*="controller port"]').getAttribute('data-tip');
    return Number(/pid (\d+)/.exec(tip ?? '')?.[1]);
  }

  partition(topic: string, number: number): Locator {
    return this.grid()
      .getByRole('row')
      .filter({ has: this.page.getByRole('rowheader', { name: `${topic}-${number}`, exact: true }) });
  }

  /** The first row for a partition of `topic` that the broker leads. */
  partitionLedBy(topic: string, brokerId: number): Locator {
    return this.grid()
      .getByRole('row')
      .filter({ has: this.page.getByRole('rowheader', { name: new RegExp(`^${topic}-\\d+`) }) })
      .filter({ has: this.page.getByRole('gridcell', { name: new RegExp(`^Broker ${brokerId}: leader,`) }) })
      .first();
  }

  async nameOf(row: Locator): Promise<{ topic: string; number: number }> {
    const name = (await row.getByRole('rowheader').getAttribute('aria-label')) ?? '';
    const dash = name.lastIndexOf('-');
    return { topic: name.slice(0, dash), number: Number(name.slice(dash + 1)) };
  }

  replica(row: Locator, brokerId: number): Locator {
    return row.getByRole('gridcell', { name: new RegExp(`^Broker ${brokerId}: `) });
  }

  leader(row: Locator): Locator {
    return row.getByRole('gridcell', { name: /^Broker \d+: leader,/ });
  }

  async leaderEpoch(row: Locator): Promise<number> {
    return Number(await row.getByRole('gridcell', { name: /^Leader epoch/ }).textContent());
  }

  isr(row: Locator): Locator {
    return row.getByRole('gridcell', { name: /^In sync: / });
  }

  activeControllerIcon(): Locator {
    return this.page.getByRole('img', { name: /^Active controller/ });
  }

  /** Returns the id of the broker marked as the active controller, or -1 if there is none. */
  async controller(): Promise<number> {
    const head = this.grid().getByRole('columnheader').filter({ has: this.activeControllerIcon() });
    if ((await head.count()) === 0) return -1;
    return Number(/Broker (\d+)/.exec((await head.textContent()) ?? '')?.[1] ?? -1);
  }

  async controllerEpoch(): Promise<number> {
    return Number(/epoch (\d+)/.exec((await this.activeControllerIcon().getAttribute('aria-label')) ?? '')?.[1] ?? -1);
  }

  quorumNode(brokerId: number): Locator {
    return this.grid()
      .getByRole('row', { name: 'Metadata quorum' })
      .getByRole('gridcell', { name: new RegExp(`^Broker ${brokerId}\\b`) });
  }

  /** An open menu gains no items, so wait until the page shows the broker's fault before choosing Start or Resume. */
  async brokerAction(brokerId: number, action: string): Promise<void> {
    await this.page.getByRole('button', { name: `Actions for broker ${brokerId}`, exact: true }).click();
    if (!commonBrokerActions.includes(action)) await this.page.getByRole('menuitem', { name: 'More' }).click();
    await this.page.getByRole('menuitem', { name: new RegExp(`^${action} `) }).click();
  }

  headline(): Locator {
    return this.page.getByRole('region', { name: 'Headline' });
  }

  events(): Locator {
    return this.page.getByRole('listbox', { name: 'Events, newest first' });
  }

  event(text: string | RegExp): Locator {
    return this.events().getByRole('option').filter({ hasText: text });
  }

  /** Opens the Events panel, which is closed at first. */
  async showEvents(): Promise<void> {
    const button = this.page.getByRole('button', { name: 'Events', exact: true });
    await button.click();
    await button.blur();
  }

  async showStage(): Promise<void> {
    await this.page.getByRole('link', { name: 'Overview', exact: true }).click();
  }

  /** The button that covers a client's card on the stage. Its name has the client's state. */
  card(name: string): Locator {
    return this.stage().getByRole('button', { name: `Show the partition of ${name}:` });
  }

  /** The demo's controls, whose tooltip has its counts. */
  workload(): Locator {
    return this.page.getByRole('group', { name: 'Demo workload' });
  }

  faults(): Locator {
    return this.page.getByRole('region', { name: 'Active faults' });
  }

  filter(): Locator {
    return this.page.getByRole('textbox', { name: 'Filter partitions' });
  }

  dialog(): Locator {
    return this.page.getByRole('dialog');
  }

  palette(): Locator {
    return this.dialog().getByRole('combobox');
  }

  /** Opens the command palette and runs the named action. */
  async run(action: string): Promise<void> {
    await this.page.keyboard.press('Control+k');
    await this.palette().fill(action);
    await this.page.keyboard.press('Enter');
  }
}
