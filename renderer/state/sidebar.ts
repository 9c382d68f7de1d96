// The sidebar's entries. An entry with tabs combines several screens, each of which keeps its own URL and shortcut.

import type { Route, RouteQuery, ScreenName } from './route.ts';
import type { ServiceView } from '../../main/contract/service-views.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';

export type ScreenTab = {
  readonly label: string;
  readonly screen: ScreenName;
  readonly path?: readonly string[];
  readonly query?: RouteQuery;
};

export type SidebarEntry = {
  /** The screen that the entry opens. Its label and hint are used unless the entry has its own. */
  readonly screen: ScreenName;
  readonly label?: string;
  readonly hint?: string;
  readonly tabs?: readonly ScreenTab[];
};

type ClusterKind = { readonly isExternal: boolean; readonly hasConnect: boolean };

export const clusterKindOf = (workspace: WorkspaceView | null): ClusterKind => ({
  isExternal: workspace?.settings.kind === 'external',
  hasConnect: workspace?.connect !== undefined,
});

/** The entries that differ from their screen's definition. */
const customEntries: readonly SidebarEntry[] = [
  {
    screen: 'cluster',
    hint: 'Services, partitions and replicas, brokers and the KRaft quorum',
    tabs: [
      { label: 'Overview', screen: 'cluster', query: { view: 'stage' } },
      { label: 'Services', screen: 'services' },
      { label: 'Partitions and replicas', screen: 'cluster', query: { view: 'table' } },
      { label: 'Brokers', screen: 'brokers' },
      { label: 'KRaft', screen: 'quorum' },
    ],
  },
  { screen: 'groups', label: 'Groups and lag' },
  {
    screen: 'events',
    label: 'Activity',
    hint: 'Events of the cluster, and the requests and transactions of its clients',
    tabs: [
      { label: 'Events', screen: 'events' },
      { label: 'Requests', screen: 'requests' },
      { label: 'Transactions', screen: 'producers', query: { tab: 'transactions' } },
    ],
  },
  {
    screen: 'learn',
    hint: 'The course, the labs, on-call exercises and the glossary',
    tabs: [
      { label: 'Course', screen: 'learn' },
      { label: 'Labs', screen: 'labs' },
      { label: 'On call', screen: 'drills', path: ['on-call'] },
      { label: 'Glossary', screen: 'learn', path: ['glossary'] },
    ],
  },
];

const entryOf = (screen: ScreenName): SidebarEntry =>
  customEntries.find((each) => each.screen === screen) ?? { screen };

/**
 * Returns the entries that are always visible, and those of the "More" menu. A local cluster leads with experiments,
 * and an external one with an operator's tasks.
 */
export function listSidebarEntries(cluster: ClusterKind): Readonly<Record<'main' | 'more', readonly SidebarEntry[]>> {
  const main: ScreenName[] = cluster.isExternal
    ? ['cluster', 'topics', 'groups', 'check', 'watch', 'events', 'learn']
    : ['cluster', 'topics', 'producers', 'groups', 'drills', 'learn'];
  const more: ScreenName[] = ['events', 'check', 'producers', 'schemas', 'connectors', 'access', 'settings'];
  const isInMenu = (name: ScreenName): boolean => !main.includes(name) && (name !== 'connectors' || cluster.hasConnect);
  return { main: main.map(entryOf), more: more.filter(isInMenu).map(entryOf) };
}

/** Drills opens on the user's services while any is running, and otherwise on the library. */
export function chooseScreenPath(screen: ScreenName, services: readonly ServiceView[] = []): string[] {
  return screen === 'drills' && services.some(({ processIds }) => processIds.length > 0) ? ['services'] : [];
}

/** Returns the screen to open in another cluster: the current one if that cluster's sidebar has it too. */
export function chooseScreenAfterSwitch(route: Route, cluster: ClusterKind): ScreenName {
  const { main, more } = listSidebarEntries(cluster);
  const entry = findSidebarEntry({ ...route, path: [], query: {} });
  return [...main, ...more].some(({ screen }) => screen === entry.screen) ? route.screen : 'cluster';
}

export function findSidebarEntry(route: Route): SidebarEntry {
  const owner = customEntries.find(({ tabs }) => tabs?.some((tab) => showsRoute(tab, route)));
  // A topic's messages are a tab of its page.
  return owner ?? entryOf(route.screen === 'messages' ? 'topics' : route.screen);
}

/** Returns the tab that shows a route. If several tabs match, the last one is the most specific. */
export function findCurrentTab(route: Route): ScreenTab | undefined {
  return findSidebarEntry(route).tabs?.findLast((tab) => showsRoute(tab, route));
}

function showsRoute({ screen, path = [], query = {} }: ScreenTab, route: Route): boolean {
  return (
    screen === route.screen &&
    path.every((segment, index) => route.path[index] === segment) &&
    Object.entries(query).every(([name, value]) => route.query[name] === value)
  );
}
