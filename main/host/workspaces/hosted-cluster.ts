// What the app needs from a cluster that it shows, local or external.

import type { EngineApi } from '../../contract/host.ts';
import type { WorkspaceFigures } from '../../contract/workspace-views.ts';

export type HostedCluster = {
  /** Resolves when it is ready to be used. */
  start(): Promise<{ readyMs: number }>;
  /** Ends it and gives back all it holds. */
  stop(): Promise<void>;
  api(): EngineApi;
  figures(): WorkspaceFigures;
  /** Where `highwater status` finds the page. */
  setUiUrl(url: string): void;
};
