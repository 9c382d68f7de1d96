import { expect, test } from 'vitest';
import type { EngineLink } from '../../engine/engine-link.ts';
import { PreferenceStore } from '../../state/preference-store.svelte.ts';
import { readSavedSearch, savedSearchLimits, saveSearch, type SavedSearch } from './saved-searches.ts';

/** A store that never connects does not use its link. */
const createStore = () => new PreferenceStore({ link: {} as EngineLink, scope: 'app', onRefused: () => undefined });

const buildSearch = (number: number, noteLength = 0): SavedSearch => ({
  topic: `topic-${number}`,
  topicId: `id-${number}`,
  preset: 'durable',
  design: { racks: null },
  endedWallMs: number,
  result: {
    title: 'A topic',
    verdict: { state: 'sound', sentence: 'Nothing to change.' },
    warnings: [],
    caveats: [],
    changes: [],
    fixesOffsetsTopic: false,
    comparison: [],
    costs: [],
    expectations: [],
    unavoidable: [],
    table: { columns: [], rows: [] },
    notes: ['n'.repeat(noteLength)],
    progress: '',
  },
});

test('a result is returned only for its topic id and preset', () => {
  const store = createStore();
  const search = buildSearch(1);
  saveSearch(store, search);
  expect(readSavedSearch(store, search)).toEqual(search);
  expect(readSavedSearch(store, { ...search, topicId: 'recreated' })).toBeNull();
  expect(readSavedSearch(store, { ...search, preset: 'leader-only' })).toBeNull();
});

test('a malformed result is ignored, and the next save removes it but no other preference', () => {
  const store = createStore();
  const search = buildSearch(1);
  store.set('controllerRacks', {});
  store.set('search.topic-1 durable', { ...search, result: { ...search.result, warnings: [7] } });
  expect(readSavedSearch(store, search)).toBeNull();
  saveSearch(store, buildSearch(2));
  expect(store.namesStartingWith('')).toEqual(['controllerRacks', 'search.topic-2 durable']);
});

test.each([
  ['number', 0, savedSearchLimits.entriesMax],
  ['size', savedSearchLimits.charactersMax / 3, 2],
  ['size of one result', savedSearchLimits.charactersMax, 0],
])('only the newest results are kept within the limit on the %s', (_, noteLength, keptCount) => {
  const store = createStore();
  const searches = Array.from({ length: keptCount + 2 }, (_, index) => buildSearch(index, noteLength));
  for (const search of searches) saveSearch(store, search);
  expect(searches.flatMap((search) => readSavedSearch(store, search) ?? [])).toEqual(searches.slice(2));
});
