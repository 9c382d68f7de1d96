// Page object for the Clusters screen. The code calls each cluster in that list a workspace.

import { expect, type Locator, type Page } from '@playwright/test';
import { openClusterList } from './navigation.ts';

export class WorkspacesPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async open(url: string): Promise<void> {
    await this.page.goto(`${url}#/workspaces`);
    await expect(this.table()).toBeVisible();
  }

  /** Waits until a new cluster or connection has opened, and then returns to the list. */
  async returnFrom(name: string): Promise<void> {
    await this.expectOpen(name);
    await openClusterList(this.page);
    await this.row(name).click();
  }

  async expectOpen(name: string): Promise<void> {
    await expect(this.page.getByRole('button', { name: `Cluster ${name}, show its menu` })).toBeVisible({
      timeout: 90_000,
    });
  }

  table(): Locator {
    return this.page.getByRole('grid', { name: 'Clusters' });
  }

  row(name: string): Locator {
    return this.table()
      .getByRole('row')
      .filter({ has: this.page.getByText(name, { exact: true }) });
  }

  details(name: string): Locator {
    return this.page.getByRole('region', { name: `Cluster ${name}` });
  }

  dialog(): Locator {
    return this.page.getByRole('dialog');
  }

  async choose(name: string, action: string): Promise<void> {
    await this.row(name).click();
    await this.details(name)
      .getByRole('button', { name: `More for ${name}` })
      .click();
    // An entry can end with a reason, but "Start" must not match "Start clean…".
    await this.page.getByRole('menuitem', { name: new RegExp(`^${action}(?! clean)`) }).click();
  }

  async bootstrapOf(name: string): Promise<string> {
    await this.row(name).click();
    return (await this.details(name).locator('.address .mono').textContent()) ?? '';
  }
}
