// Loads a message in full. The message list truncates large keys and values.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { DecoderChoices, MessageView } from '../../../main/contract/endpoints/messages.ts';
import type { ListedMessage } from './lost-records.ts';

export type MessageSource = { readonly topic: string; readonly decoders: DecoderChoices };

export function loadFullMessage(
  bridge: Pick<EngineTransport, 'request'>,
  { topic, decoders }: { readonly topic: string; readonly decoders: DecoderChoices | undefined },
  message: ListedMessage,
): Promise<MessageView> {
  const { partition, offset } = message;
  if (message.isLost && !message.isWhole)
    return Promise.reject(new Error('the record was truncated from the log, and only its beginning had been read'));
  return message.isWhole
    ? Promise.resolve(message)
    : bridge.request('messages.one', { topic, partition, offset, decoders });
}
