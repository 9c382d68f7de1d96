// Scopes an `EngineLink` to one workspace, so that screens need not pass the workspace with every request.

import type { EngineLink } from './engine-link.ts';
import { isBoundEndpoint } from '../../main/contract/bindings.ts';
import { formatIncidentAddress } from '../../main/contract/placement.ts';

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

/**
 * Addresses the temporary cluster of a workspace's incident. The workspace itself runs the incident, and keeps the runs
 * and the presets, so their requests still go there, without a binding to the cluster on screen.
 */
export function linkForIncident(link: EngineLink, workspace: string | null): EngineLink {
  const own = linkForWorkspace(link, workspace).bridge;
  const temporary = linkForWorkspace(link, formatIncidentAddress(workspace)).bridge;
  const isOwn = (name: string): boolean => /^(drill|incident|probe)\.|^producers\..*preset/i.test(name);
  return {
    ...link,
    bridge: {
      request: (endpoint, input) =>
        isOwn(endpoint)
          ? own.request(endpoint, { ...input, previewed: undefined })
          : temporary.request(endpoint, input),
      subscribe: (channel, receive) => (isOwn(channel) ? own : temporary).subscribe(channel, receive),
    },
  };
}

/** Binds every change to the cluster that the page shows, unless the request already names a cluster. */
export function linkForCluster(link: EngineLink, shownClusterId: () => string | undefined): EngineLink {
  return {
    ...link,
    bridge: {
      ...link.bridge,
      request: (endpoint, input) => {
        // Narrowing the generic `endpoint` itself would separate its type from that of `input`.
        const name: string = endpoint;
        if (!isBoundEndpoint(name)) return link.bridge.request(endpoint, input);
        const previewed = { clusterId: shownClusterId(), ...input.previewed };
        return link.bridge.request(endpoint, { ...input, previewed });
      },
    },
  };
}
