// Maps each screen to a function that loads its component. Every screen except Cluster is imported dynamically.

import type { Component } from 'svelte';
import { screenDefinitions, type ScreenDefinition, type ScreenName } from '../state/screen-list.ts';
import ClusterScreen from './ClusterScreen.svelte';

type ScreenView = {
  /** Endpoints with constant responses that the screen needs on opening. They are prefetched along with its code. */
  readonly constants?: readonly ('producers.presets' | 'drill.list')[];
  readonly load: () => Component | Promise<Component>;
};
export type ScreenEntry = ScreenDefinition & ScreenView & { readonly name: ScreenName };

const view = (loading: Promise<{ default: Component }>): Promise<Component> => loading.then((module) => module.default);

/** Both screens must have the same loader, by which views are cached. Otherwise a change between them would remount the page. */
const topicsView: ScreenView = { load: () => view(import('./TopicsScreen.svelte')) };

const views: Readonly<Record<ScreenName, ScreenView>> = {
  workspaces: { load: () => view(import('./WorkspacesScreen.svelte')) },
  cluster: { load: () => ClusterScreen },
  services: { load: () => view(import('./ServicesScreen.svelte')) },
  topics: topicsView,
  messages: topicsView,
  schemas: { load: () => view(import('./SchemasScreen.svelte')) },
  groups: { load: () => view(import('./GroupsScreen.svelte')) },
  connectors: { load: () => view(import('./ConnectorsScreen.svelte')) },
  brokers: { load: () => view(import('./BrokersScreen.svelte')) },
  check: { load: () => view(import('./CheckScreen.svelte')) },
  watch: { load: () => view(import('./WatchScreen.svelte')) },
  access: { load: () => view(import('./AccessScreen.svelte')) },
  learn: { constants: ['drill.list'], load: () => view(import('./LearnScreen.svelte')) },
  drills: { constants: ['drill.list'], load: () => view(import('./DrillsScreen.svelte')) },
  labs: { load: () => view(import('./LabsScreen.svelte')) },
  requests: { load: () => view(import('./RequestsScreen.svelte')) },
  quorum: { load: () => view(import('./QuorumScreen.svelte')) },
  producers: { constants: ['producers.presets'], load: () => view(import('./ProducersScreen.svelte')) },
  events: { load: () => view(import('./EventsScreen.svelte')) },
  settings: { load: () => view(import('./SettingsScreen.svelte')) },
};

export const screenEntries: readonly ScreenEntry[] = screenDefinitions.map((facts) => ({
  ...facts,
  ...views[facts.name],
}));

export function screenByName(name: ScreenName): ScreenEntry {
  const found = screenEntries.find((screen) => screen.name === name);
  if (!found) throw new Error(`there is no screen ${name}`);
  return found;
}
