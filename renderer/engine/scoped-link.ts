// Scopes an `EngineLink` to one workspace, so that screens need not pass the workspace with every request.

import type { EngineLink } from './engine-link.ts';

/**
 * Wraps `link` so that it addresses one workspace. A null `workspace` means the workspace that the app was started
 * with.
 */
export function linkForWorkspace(link: EngineLink, workspace: string | null): EngineLink {
  if (workspace === null) return link;
  return {
    ...link,
    bridge: {
      request: (endpoint, input) => link.bridge.request(endpoint, input, workspace),
      subscribe: (channel, receive) => link.bridge.subscribe(channel, receive, workspace),
    },
  };
}
