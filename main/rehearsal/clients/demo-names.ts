// Chooses the topic and group names of the demo workload. The defaults are `orders` and `billing`, but a user may
// already use those names. The demo must not write to the user's topic or move the offsets of the user's group.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { waitForTopicPropagation } from '../../cluster/client/topic-propagation.ts';
import { readFirstMessages } from '../../cluster/messages/first-messages.ts';
import type { GroupView } from '../../contract/views.ts';
import type { Clock, Runtime } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';

export type DemoNames = { readonly topic: string; readonly groupId: string };

export const defaultDemoNames: DemoNames = { topic: 'orders', groupId: 'billing' };
const fallbackDemoNames: DemoNames = { topic: 'demo-orders', groupId: 'demo-billing' };

/**
 * The field names of a demo record's JSON value, in order. They are used to recognize a topic that an earlier demo
 * wrote.
 */
const orderFieldNames = ['order', 'customer', 'items', 'totalCents', 'placedMs'] as const;
export type DemoOrder = Readonly<Record<(typeof orderFieldNames)[number], number | string>>;

type Group = Pick<GroupView, 'groupId' | 'partitions'>;

/**
 * Returns the default names if the default topic is absent or was written by an earlier demo, and the default group
 * reads no other topic. Otherwise returns the fallback names. `groups` lists the cluster's groups.
 */
export async function chooseDemoNames(
  runtime: Pick<Runtime, 'clock' | 'random' | 'network'>,
  bootstrap: readonly NodeEndpoint[],
  groups: readonly Group[],
): Promise<DemoNames> {
  const group = groups.find(({ groupId }) => groupId === defaultDemoNames.groupId);
  if (group?.partitions.some(({ topic }) => topic !== defaultDemoNames.topic) === true) return fallbackDemoNames;
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-demo' });
  try {
    return (await isTopicAbsentOrDemo(client, runtime.clock)) ? defaultDemoNames : fallbackDemoNames;
  } finally {
    client.close();
  }
}

export async function waitForDemoTopicPropagation(
  runtime: Pick<Runtime, 'clock' | 'random' | 'network'>,
  bootstrap: readonly NodeEndpoint[],
  topic: string,
): Promise<void> {
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-demo' });
  try {
    await waitForTopicPropagation(client, runtime.clock, [topic]);
  } finally {
    client.close();
  }
}

async function isTopicAbsentOrDemo(client: ClusterClient, clock: Clock): Promise<boolean> {
  const { topic } = defaultDemoNames;
  await client.refresh([topic]);
  if (client.topic(topic) === null) return true;
  // An existing topic is reused only if its first records are demo records, so an empty or unreadable topic is never
  // reused.
  const messages = await readFirstMessages(client, clock, topic).catch(() => []);
  return messages.length > 0 && messages.every(({ value }) => isDemoValue(value));
}

/** Whether a Base64-encoded record value was written by the demo. */
function isDemoValue(value: string | null): boolean {
  try {
    const order = JSON.parse(Buffer.from(value ?? '', 'base64').toString()) as object | null;
    return Object.keys(order ?? {}).join() === orderFieldNames.join();
  } catch {
    return false;
  }
}
