import type { RouteSettings } from '../../../main/contract/connection-route.ts';
import type { WebSocketApiClient } from '../../support/contract-client.ts';

export const withoutLogin = { login: 'none', user: '', readOnly: false } as const;

type Addresses = { readonly bootstrap: string; readonly registryUrl: string; readonly route?: RouteSettings };

/** Connects an app to a cluster as it would to any other Kafka cluster, and returns the workspace's id. */
export async function addConnection(
  app: WebSocketApiClient,
  name: string,
  { bootstrap, registryUrl, route }: Addresses,
): Promise<string> {
  const { id } = await app.request('workspaces.create', {
    name,
    settings: {
      kind: 'external',
      bootstrap,
      route,
      protocol: 'PLAINTEXT',
      mechanism: 'PLAIN',
      user: '',
      authority: null,
      certificate: null,
      registry: { url: registryUrl, ...withoutLogin },
      environment: 'test',
      readOnly: false,
    },
  });
  await app.request('workspaces.start', { id });
  return id;
}
