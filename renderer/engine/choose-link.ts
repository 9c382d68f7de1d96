// Chooses the transport to the engine (the app's backend). In Electron, this is the IPC bridge that the preload script
// exposes. In a browser, it is a WebSocket to the page's own origin, authenticated with the page's token.

import type { EngineTransport } from '../../main/contract/contract.ts';
import { createElectronLink } from './electron-link.ts';
import type { EngineLink } from './engine-link.ts';
import { obtainToken } from './page-token.ts';
import { createWebSocketLink } from './web-socket-link.ts';

declare global {
  interface Window {
    readonly highwater?: EngineTransport & {
      shareFile(fileId: string, file: File): boolean;
      openProject(file: File | null): boolean;
    };
  }
}

export async function createEngineLink(page: Window): Promise<EngineLink> {
  if (page.highwater) return createElectronLink(page.highwater);
  const address = new URL('/api', page.location.href);
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
  address.search = '';
  const token = await obtainToken(page);
  if (token !== null) address.searchParams.set('token', token);
  const link = createWebSocketLink({
    connect: () => new WebSocket(address),
    nowMs: () => performance.now(),
    random: () => Math.random(),
    isHostUp: () =>
      fetch(page.location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
        (response) => response.ok,
        () => false,
      ),
    after(delayMs, run) {
      const timer = setTimeout(run, delayMs);
      return () => clearTimeout(timer);
    },
  });
  const reportVisibility = () => link.setVisible(!page.document.hidden);
  reportVisibility();
  page.document.addEventListener('visibilitychange', reportVisibility);
  return link;
}
