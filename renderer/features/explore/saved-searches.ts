// Keeps the last finished search of each topic and producer in the cluster's preferences. Each is a separate entry, so that
// two open pages do not overwrite each other's results.

import * as v from 'valibot';
import { preferenceLimits } from '../../../main/contract/endpoints/preferences.ts';
import type { PreferenceStore } from '../../state/preference-store.svelte.ts';
import { searchedProducerSchema, type SearchedProducer } from './producer-choice.ts';
import { searchResultSchema } from './search-result.ts';

/** The results share the preferences' size limit with the user's own entries, and must leave most of it to them. */
export const savedSearchLimits = { entriesMax: 30, charactersMax: 1_000_000 } as const;
const prefix = 'search.';
const latestDateMs = 8.64e15;

const savedSearchSchema = v.object({
  topic: v.string(),
  topicId: v.string(),
  /** The name of the assumed preset, or the `id` of the choice of an observed producer. */
  preset: v.string(),
  producer: v.nullish(searchedProducerSchema),
  design: v.record(v.string(), v.nullable(v.string())),
  endedWallMs: v.pipe(v.number(), v.minValue(0), v.maxValue(latestDateMs)),
  result: searchResultSchema,
  /** The result of the fix as a design of its own, which becomes the topic's result once the fix is applied. */
  fix: v.optional(v.object({ designKey: v.string(), result: searchResultSchema })),
});

export type SavedSearch = v.InferOutput<typeof savedSearchSchema>;
export type FinishedSearch = Pick<SavedSearch, 'result' | 'endedWallMs' | 'fix'>;
type Target = Pick<SavedSearch, 'topic' | 'topicId' | 'preset'>;

/** A long client id can exceed the length of a name, so two producers may compete for one entry. */
const nameOf = ({ topic, preset }: Target): string =>
  `${prefix}${topic} ${preset}`.slice(0, preferenceLimits.nameLengthMax);
const readEntry = (store: PreferenceStore, name: string) =>
  store.get<SavedSearch | null>(name, savedSearchSchema, null);

/** Returns null if the entry is missing or invalid, or belongs to an earlier topic of the same name. */
export function readSavedSearch(store: PreferenceStore, target: Target): SavedSearch | null {
  const saved = readEntry(store, nameOf(target));
  return saved?.topicId === target.topicId && saved.preset === target.preset ? saved : null;
}

/** Returns the producers that have a saved result on a topic, newest first. */
export function listSavedProducers(
  store: PreferenceStore,
  { topic, topicId }: Omit<Target, 'preset'>,
): SearchedProducer[] {
  return store
    .namesStartingWith(`${prefix}${topic} `)
    .flatMap((name) => readEntry(store, name) ?? [])
    .filter((saved) => saved.topicId === topicId)
    .sort((one, other) => one.endedWallMs - other.endedWallMs)
    .flatMap(({ producer }) => producer ?? [])
    .toReversed();
}

/** Returns the saved result of a fix that has the given design, with the time of its simulation. */
export function readSavedFix(
  store: PreferenceStore,
  { topic, topicId }: Target,
  designKey: string,
): FinishedSearch | null {
  for (const name of store.namesStartingWith(`${prefix}${topic} `)) {
    const saved = readEntry(store, name);
    if (saved?.topicId === topicId && saved.fix?.designKey === designKey)
      return { result: saved.fix.result, endedWallMs: saved.endedWallMs };
  }
  return null;
}

/** Removes the oldest results beyond the limits. A result that exceeds them by itself is not saved. */
export function saveSearch(store: PreferenceStore, search: SavedSearch): void {
  const { entriesMax, charactersMax } = savedSearchLimits;
  const ownName = nameOf(search);
  let characters = JSON.stringify(search).length;
  if (characters > charactersMax) return store.set(ownName, null);
  const newestFirst = store
    .namesStartingWith(prefix)
    .filter((name) => name !== ownName)
    .map((name) => ({ name, saved: readEntry(store, name) }))
    .sort((one, other) => (other.saved?.endedWallMs ?? 0) - (one.saved?.endedWallMs ?? 0));
  for (const [index, { name, saved }] of newestFirst.entries()) {
    characters += JSON.stringify(saved).length;
    if (saved === null || index + 1 >= entriesMax || characters > charactersMax) store.set(name, null);
  }
  store.set(ownName, search);
}
