// The connection to the engine over Electron's IPC. IPC lasts as long as the window, so this link is always connected.

import type { EngineTransport } from '../../main/contract/contract.ts';
import type { EngineLink } from './engine-link.ts';

export function createElectronLink(bridge: EngineTransport): EngineLink {
  return {
    bridge,
    watch(receive) {
      receive({ phase: 'connected' });
      return () => undefined;
    },
    retry: () => undefined,
  };
}
