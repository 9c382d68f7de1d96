// The topic and the group of the demo workload. People call theirs `orders` and `billing`, too: made-up records must not get into
// such a topic, nor a demo consumer into such a group and past records that nobody has read.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { waitForTopicPropagation } from '../../cluster/client/topic-propagation.ts';
import { firstMessages } from '../../cluster/messages/first-messages.ts';
import type { GroupView } from '../../contract/views.ts';
import type { Clock, Runtime } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';

export type DemoNames = { readonly topic: string; readonly groupId: string };

export const usualNames: DemoNames = { topic: 'orders', groupId: 'billing' };
const otherNames: DemoNames = { topic: 'demo-orders', groupId: 'demo-billing' };

/** Of an order, as they stand in its JSON. */
const members = ['order', 'customer', 'items', 'totalCents', 'placedMs'] as const;
export type DemoOrder = Readonly<Record<(typeof members)[number], number | string>>;

type Group = Pick<GroupView, 'groupId' | 'partitions'>;

/** The usual ones, where nobody has them yet or an earlier demo does. `groups`: those of the cluster. */
export async function chooseDemoNames(
  runtime: Pick<Runtime, 'clock' | 'random' | 'network'>,
  bootstrap: readonly NodeEndpoint[],
  groups: readonly Group[],
): Promise<DemoNames> {
  const group = groups.find(({ groupId }) => groupId === usualNames.groupId);
  if (group?.partitions.some(({ topic }) => topic !== usualNames.topic) === true) return otherNames;
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-demo' });
  try {
    return (await isFreeOrOwn(client, runtime.clock)) ? usualNames : otherNames;
  } finally {
    client.close();
  }
}

export async function untilDemoTopicIsKnown(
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

async function isFreeOrOwn(client: ClusterClient, clock: Clock): Promise<boolean> {
  const { topic } = usualNames;
  await client.refresh([topic]);
  if (client.topic(topic) === null) return true;
  // Where nobody can tell, it counts as somebody's.
  const messages = await firstMessages(client, clock, topic).catch(() => []);
  return messages.length > 0 && messages.every(({ value }) => isDemoValue(value));
}

/** In Base64. */
function isDemoValue(value: string | null): boolean {
  try {
    const order = JSON.parse(Buffer.from(value ?? '', 'base64').toString()) as object | null;
    return Object.keys(order ?? {}).join() === members.join();
  } catch {
    return false;
  }
}
