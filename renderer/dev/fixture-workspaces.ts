// Builds the workspace list, which contains only the fixture's workspace.

import type { ClusterView } from '../../main/contract/views.ts';
import type { WorkspaceList } from '../../main/contract/workspace-views.ts';

export function buildFixtureWorkspaceList(view: ClusterView): WorkspaceList {
  const { clusterId, bootstrap, profile, dataDir, state, brokers, topics } = view;
  const sum = (name: 'messagesInPerSecond' | 'bytesInPerSecond' | 'residentBytes') =>
    brokers.reduce((total, broker) => total + (broker[name] ?? 0), 0);
  const figures = {
    clusterId,
    bootstrap,
    state,
    status: view.state,
    brokersUp: brokers.filter(({ process }) => process === 'running').length,
    brokerCount: brokers.length,
    topicCount: topics.length,
    messagesInPerSecond: sum('messagesInPerSecond'),
    bytesInPerSecond: sum('bytesInPerSecond'),
    residentBytes: sum('residentBytes'),
  };
  const racks = brokers.map(({ rack }) => rack);
  const home = {
    id: 'fixture',
    name: 'fixture',
    settings: {
      kind: 'local' as const,
      brokers: brokers.length,
      racks,
      profile: profile ?? 'laptop',
      port: 19092,
      configs: {},
    },
    secrets: [],
    state:
      state === 'failed' ? ('failed' as const) : state === 'starting' ? ('starting' as const) : ('running' as const),
    problem: null,
    run: 1,
    isHome: true,
    isAdopted: false,
    ephemeral: false,
    dataDir,
    runBy: null,
    drilling: false,
    figures,
  };
  return { root: '/fixture', damaged: [], workspaces: [home] };
}
