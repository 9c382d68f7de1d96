// A link to the engine that is limited to one workspace. All screens use it, so none can address the wrong cluster.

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
