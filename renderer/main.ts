// The page's entry point. Creates the app-wide state objects and mounts the app.

import './theme/fonts.css';
import './theme/tokens.css';
import './theme/base.css';
import { mount } from 'svelte';
import App from './App.svelte';
import { createEngineLink } from './engine/choose-link.ts';
import { UnsavedInput } from './state/unsaved-input.svelte.ts';
import { readBrowserPreferences } from './state/browser-preferences.ts';
import { Notices } from './state/notices.svelte.ts';
import { PreferenceStore } from './state/preference-store.svelte.ts';
import { Preferences } from './state/preferences.svelte.ts';
import { Router } from './state/router.svelte.ts';
import { SavedSchemas } from './state/schemas.svelte.ts';
import { UserDrills } from './state/user-drills.svelte.ts';
import { WorkspaceActions } from './state/workspace-actions.svelte.ts';
import { WorkspacesState } from './state/workspaces.svelte.ts';
import { withdrawAfterClean } from './state/project-notices.ts';
import { announceStart } from './state/start-notice.ts';

/**
 * The page waits at most this long for the stored preferences before it renders, so that it does not flash the wrong
 * theme.
 */
const preferencesWaitMs = 300;

// Without a system locale, WebKit reports the language "C". uPlot passes it to Intl while it loads, which would throw
// and break every screen that shares its chunk.
try {
  Intl.getCanonicalLocales(navigator.language);
} catch {
  Object.defineProperty(navigator, 'language', { value: 'en-US' });
}

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no #app');

const link = await createEngineLink(window);
const notices = new Notices();
const preferenceStore = new PreferenceStore({
  link,
  scope: 'app',
  onRefused: (title, refusal) => notices.refused(title, refusal),
  imported: readBrowserPreferences(window),
});
addEventListener('pagehide', () => void preferenceStore.flush());
preferenceStore.follow();
await Promise.race([preferenceStore.loaded, new Promise((resolve) => setTimeout(resolve, preferencesWaitMs))]);
const router = new Router();
const workspaces = new WorkspacesState(
  link,
  (workspace) => announceStart(notices, workspace, () => router.go('workspaces', [], { selected: workspace.id })),
  (before, after) => withdrawAfterClean(notices, before, after),
);
mount(App, {
  target,
  props: {
    owners: {
      link,
      kept: new UnsavedInput(),
      userDrills: new UserDrills(link, notices),
      notices,
      appPreferences: preferenceStore,
      preferences: new Preferences(preferenceStore),
      router,
      schemas: new SavedSchemas(preferenceStore),
      workspaces,
      workspaceActions: new WorkspaceActions(link.bridge, notices),
    },
  },
});
