// A Playwright fixture that starts a fresh cluster with its UI for each test.

import { test as base } from '@playwright/test';
import { TestCluster } from './cluster.ts';

export const test = base.extend<{ cluster: TestCluster }>({
  cluster: async ({}, use) => {
    const cluster = await TestCluster.up('--ui', '--ephemeral');
    await use(cluster);
    await cluster.down();
  },
});
