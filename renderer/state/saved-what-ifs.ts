// Keeps the most recent what-ifs of simulated drills in the app's preferences, because they belong to no cluster.

import { savedWhatIfSchema, type SavedWhatIf } from '../../main/drills/common/what-if/saved-what-if.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

const prefix = 'branch:';
const whatIfsMax = 40;

export const readWhatIf = (store: PreferenceStore, id: string) =>
  store.get<SavedWhatIf | null>(prefix + id, savedWhatIfSchema, null);

export const deleteWhatIf = (store: PreferenceStore, id: string): void => store.set(prefix + id, null);

/** Returns the what-ifs, newest first. */
export function listWhatIfs(store: PreferenceStore) {
  return store
    .namesStartingWith(prefix)
    .flatMap((name) => readWhatIf(store, name.slice(prefix.length)) ?? [])
    .map((whatIf) => ({ ...whatIf, title: whatIf.session.title, runId: String(whatIf.startedWallMs) }))
    .sort((one, other) => other.startedWallMs - one.startedWallMs);
}

export function saveWhatIf(store: PreferenceStore, whatIf: SavedWhatIf): void {
  const saved = listWhatIfs(store);
  if (saved.some(({ session }) => JSON.stringify(session) === JSON.stringify(whatIf.session))) return;
  for (const { runId } of saved.slice(whatIfsMax - 1)) store.set(prefix + runId, null);
  store.set(`${prefix}${whatIf.startedWallMs}`, whatIf);
}
