// The connection to the engine over Electron's IPC. IPC lasts as long as the window, so this link is always connected.

import type { EngineTransport, ErrorResponse } from '../../main/contract/contract.ts';
import { type EngineLink, RequestRefused } from './engine-link.ts';

export function createElectronLink(bridge: EngineTransport): EngineLink {
  return {
    bridge: {
      // The preload script rejects with the plain error response, but the screens expect a RequestRefused.
      request: (endpoint, input, workspace) =>
        bridge.request(endpoint, input, workspace).catch((error: unknown) => {
          throw isErrorResponse(error) ? new RequestRefused(error) : error;
        }),
      subscribe: bridge.subscribe,
    },
    watch(receive) {
      receive({ phase: 'connected' });
      return () => undefined;
    },
    retry: () => undefined,
  };
}

function isErrorResponse(value: unknown): value is ErrorResponse {
  return typeof value === 'object' && value !== null && 'code' in value && 'message' in value && 'advice' in value;
}
