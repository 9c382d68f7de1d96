// Loads messages in full, a few at a time. The message list truncates large keys and values.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { DecoderChoices, MessageView } from '../../../main/contract/endpoints/messages.ts';
import type { ListedMessage } from './lost-records.ts';

const concurrentRequestsMax = 4;

export type MessageSource = { readonly topic: string; readonly decoders: DecoderChoices };

export function loadFullMessage(
  bridge: EngineTransport,
  { topic, decoders }: MessageSource,
  message: ListedMessage,
): Promise<MessageView> {
  const { partition, offset } = message;
  if (message.isLost && !message.isWhole)
    return Promise.reject(new Error('the record was truncated from the log, and only its beginning had been read'));
  return message.isWhole
    ? Promise.resolve(message)
    : bridge.request('messages.one', { topic, partition, offset, decoders });
}

/** Yields the complete messages in order, in small batches. */
export async function* loadFullMessages(
  bridge: EngineTransport,
  source: MessageSource,
  messages: readonly MessageView[],
): AsyncGenerator<readonly MessageView[]> {
  for (let from = 0; from < messages.length; from += concurrentRequestsMax) {
    const batch = messages.slice(from, from + concurrentRequestsMax);
    yield await Promise.all(batch.map((message) => loadFullMessage(bridge, source, message)));
  }
}
