// Playwright fixtures for specs that cause no fault. They share a cluster of one broker, which is emptied before each
// test. Schema ids continue from the earlier tests, so a test that expects certain ids must start its own cluster.

import { expect, test as base } from '@playwright/test';
import { longTimeouts, TestCluster } from './cluster.ts';
import { WebSocketApiClient } from './contract-client.ts';

const runCluster =
  (...options: string[]) =>
  async ({}, use: (cluster: TestCluster) => Promise<void>) => {
    const cluster = await TestCluster.up('--ui', '--ephemeral', '--brokers', '1', ...longTimeouts, ...options);
    await use(cluster);
    await cluster.down();
  };

export const test = base.extend<
  { cluster: TestCluster; registryCluster: TestCluster },
  { sharedCluster: TestCluster; sharedRegistryCluster: TestCluster }
>({
  sharedCluster: [runCluster(), { scope: 'worker' }],
  sharedRegistryCluster: [runCluster('--schema-registry'), { scope: 'worker' }],
  cluster: async ({ sharedCluster }, use) => {
    await deleteTopicsAndPreferences(sharedCluster);
    await use(sharedCluster);
  },
  registryCluster: async ({ sharedRegistryCluster }, use) => {
    await deleteSubjects(sharedRegistryCluster);
    await deleteTopicsAndPreferences(sharedRegistryCluster);
    await use(sharedRegistryCluster);
  },
});

async function deleteTopicsAndPreferences(cluster: TestCluster): Promise<void> {
  const listTopics = async () => {
    const { partitions } = await cluster.status();
    return [...new Set(partitions.map(({ topic }) => topic))].filter((topic) => !topic.startsWith('_'));
  };
  const client = await WebSocketApiClient.connect(cluster.uiUrl);
  try {
    const topics = await listTopics();
    if (topics.length > 0) await client.request('topics.delete', { topics });
    await expect.poll(listTopics).toEqual([]);
    for (const { name, source } of (await client.request('userDrills.list', {})).drills)
      await client.request('userDrills.write', { name, source: null, previous: source });
    for (const scope of ['app', { workspace: null }] as const) {
      const { entries } = await client.request('preferences.read', { scope });
      for (const [name] of entries) await client.request('preferences.write', { scope, name, value: null });
    }
  } finally {
    client.close();
  }
}

/** The registry refuses to delete a schema that another one refers to, so each pass deletes those that it can. */
async function deleteSubjects({ ready }: TestCluster): Promise<void> {
  const url = `${ready.schemaRegistryUrl}/subjects`;
  const deleteListed = async () => {
    const subjects = (await (await fetch(`${url}?deleted=true`)).json()) as string[];
    for (const subject of subjects) {
      await fetch(`${url}/${subject}`, { method: 'DELETE' });
      await fetch(`${url}/${subject}?permanent=true`, { method: 'DELETE' });
    }
    return subjects;
  };
  await expect.poll(deleteListed).toEqual([]);
}
