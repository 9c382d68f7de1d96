// Loads complete messages for the previews in a list, a few at a time.

import type { Bridge } from '../../../main/contract/contract.ts';
import type { MessageView } from '../../../main/contract/endpoints/messages.ts';

const askedAtOnce = 4;

export function loadFullMessage(bridge: Bridge, topic: string, message: MessageView): Promise<MessageView> {
  const { partition, offset } = message;
  return message.isWhole ? Promise.resolve(message) : bridge.request('messages.one', { topic, partition, offset });
}

/** Yields the complete messages in order, in small batches. */
export async function* loadFullMessages(
  bridge: Bridge,
  topic: string,
  messages: readonly MessageView[],
): AsyncGenerator<readonly MessageView[]> {
  for (let from = 0; from < messages.length; from += askedAtOnce) {
    const portion = messages.slice(from, from + askedAtOnce);
    yield await Promise.all(portion.map((message) => loadFullMessage(bridge, topic, message)));
  }
}
