import { expect, test } from 'vitest';
import type { EngineLink } from '../../engine/engine-link.ts';
import { PreferenceStore } from '../../state/preference-store.svelte.ts';
import { readSavedFix, readSavedSearch, savedSearchLimits, saveSearch, type SavedSearch } from './saved-searches.ts';

/** A store that never connects does not use its link. */
const createStore = () => new PreferenceStore({ link: {} as EngineLink, scope: 'app', onRefused: () => undefined });

/** Has only the fields that version 0.8.0 saved. */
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
    changes: [{ scope: 'topic', sentence: 'Set min.insync.replicas=2.' }],
    fixesOffsetsTopic: false,
    comparison: [{ label: 'One node fails', now: { state: 'clean', text: 'Nothing is lost' }, fixed: null }],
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

test('the result of a fix is returned only for its topic id and design, with its original time', () => {
  const store = createStore();
  const search = buildSearch(1);
  const { result } = buildSearch(2, 5);
  saveSearch(store, { ...search, fix: { designKey: 'fixed', result } });
  expect(readSavedFix(store, { ...search, preset: 'idempotent shop' }, 'fixed')).toEqual({ result, endedWallMs: 1 });
  expect(readSavedFix(store, search, 'another')).toBeNull();
  expect(readSavedFix(store, { ...search, topicId: 'recreated' }, 'fixed')).toBeNull();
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
