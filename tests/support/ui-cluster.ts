// Playwright fixtures that start a fresh cluster for each test, with `highwater up --ui` or with `highwater app`.

import { test as base } from '@playwright/test';
import { TestCluster } from './cluster.ts';

export const test = base.extend<{ cluster: TestCluster; app: TestCluster }>({
  cluster: async ({}, use) => {
    const cluster = await TestCluster.up('--ui', '--ephemeral');
    await use(cluster);
    await cluster.down();
  },
  app: async ({}, use) => {
    const app = await TestCluster.app('--no-demo');
    await use(app);
    await app.down();
  },
});
