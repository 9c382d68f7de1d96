// Opens screens the way a user does: through the sidebar or a screen's tabs.

import type { Page } from '@playwright/test';

export async function openScreen(page: Page, entry: string, tab?: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: entry }).click();
  if (tab !== undefined) await openView(page, tab);
}

async function openView(page: Page, tab: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name: tab }).click();
}

/** Opens a screen that is listed in the sidebar's "More" menu. */
export async function openFromMore(page: Page, name: string, tab?: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name }).click();
  if (tab !== undefined) await openView(page, tab);
}

/** Chooses an action from the menu of the topic whose page is shown. */
export async function chooseTopicAction(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Actions for topic / }).click();
  await page.getByRole('menuitem', { name }).click();
}

export async function openClusterList(page: Page): Promise<void> {
  await page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name: 'Clusters', exact: true }).click();
}

export async function switchToCluster(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Clusters' }).getByText(name, { exact: true }).click();
  await page.getByRole('button', { name: `Cluster ${name}, show its menu` }).waitFor();
}
