// Handlers of the `copy.*` endpoints. They import the masking code on first use, because most clusters never need it.

import type { CopyEndpointOutputs } from '../../contract/endpoints/copy.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { MessageEndpointHandlers } from '../messages/messages.ts';

export function createCopyHandlers(
  messages: MessageEndpointHandlers,
): Pick<EndpointHandlers, keyof CopyEndpointOutputs> {
  return {
    'copy.read': async (input) => (await import('./read-chunk.ts')).readRange(messages, input),
    'copy.readSelected': async (input) => (await import('./read-chunk.ts')).readRecordsAtOffsets(messages, input),
    'copy.previewMask': async (input) => (await import('./mask-preview.ts')).previewMask(messages, input),
  };
}
