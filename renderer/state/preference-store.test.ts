import * as v from 'valibot';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { type ConnectionState, type EngineLink, RequestRefused } from '../engine/engine-link.ts';
import { readBrowserPreferences } from './browser-preferences.ts';
import { type PreferencesToImport, PreferenceStore } from './preference-store.svelte.ts';
import { Preferences } from './preferences.svelte.ts';
import { SavedSchemas } from './schemas.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function fakeEngine(isPersistent = true) {
  const stored = new Map<string, string>();
  const state = { writes: 0, refusal: '', reported: [] as string[] };
  let notify = (_connection: ConnectionState): void => undefined;
  const request = async (endpoint: string, { name, value }: { name: string; value: string | null }) => {
    if (state.refusal !== '') throw new RequestRefused({ code: state.refusal, message: '', advice: null });
    if (endpoint === 'preferences.read') return { entries: [...stored], isPersistent };
    state.writes += 1;
    if (value === null) stored.delete(name);
    else stored.set(name, value);
    return null;
  };
  const link: EngineLink = {
    bridge: { request } as unknown as EngineTransport,
    watch(receive) {
      notify = receive;
      receive({ phase: 'connected' });
      return () => undefined;
    },
    retry: () => undefined,
  };
  async function openPage(imported: PreferencesToImport | null = null): Promise<PreferenceStore> {
    const onRefused = (title: string): void => void state.reported.push(title);
    const store = new PreferenceStore({ link, scope: 'app', onRefused, imported });
    store.follow();
    await vi.runAllTimersAsync();
    return store;
  }
  return { stored, state, openPage, reconnect: () => notify({ phase: 'connected' }) };
}

function oldBrowser() {
  const items = new Map([
    ['highwater.preferences', '{"theme":"dark","density":"comfortable","timeZone":7}'],
    ['highwater.schemas', '[{"name":"order","kind":"avro","text":"\\"int\\"","message":null},3]'],
  ]);
  const getItem = (key: string) => items.get(key) ?? null;
  return { localStorage: { getItem, setItem: (key: string, value: string) => void items.set(key, value) } };
}

test('coalesces rapid changes, and a newly opened page reads the latest value', async () => {
  const { openPage, state } = fakeEngine();
  const store = await openPage();
  for (const text of ['a', 'ab', 'abc', 'abcd']) store.set('text', text);
  await vi.runAllTimersAsync();
  expect(state.writes).toBe(2);
  expect((await openPage()).get('text', v.string(), '')).toBe('abcd');
});

test('resends a change after reconnecting if a disconnect interrupted the write', async () => {
  const { openPage, state, stored, reconnect } = fakeEngine();
  const store = await openPage();
  state.refusal = 'DISCONNECTED';
  store.set('theme', 'dark');
  await vi.advanceTimersByTimeAsync(0);
  state.refusal = '';
  reconnect();
  expect([...stored]).toEqual([['theme', '"dark"']]);
  expect(state.reported).toEqual([]);
});

test('if preferences cannot be saved, the error is reported once and the page keeps the new values', async () => {
  const { openPage, state } = fakeEngine();
  const preferences = new Preferences(await openPage());
  state.refusal = 'PREFERENCES_FULL';
  preferences.theme = 'light';
  preferences.density = 'comfortable';
  await vi.runAllTimersAsync();
  expect(state.reported).toEqual(['Preferences were not saved']);
  expect(preferences.theme).toBe('light');
});

test('importing from localStorage keeps newer preferences and does not bring back a saved schema that was deleted', async () => {
  const { openPage, stored } = fakeEngine();
  const browser = oldBrowser();
  stored.set('theme', '"light"');
  const store = await openPage(readBrowserPreferences(browser));
  const { theme, density, timeZone } = new Preferences(store);
  expect([theme, density, timeZone]).toEqual(['light', 'comfortable', 'local']);
  expect(new SavedSchemas(await openPage()).list.map(({ name }) => name)).toEqual(['order']);

  new SavedSchemas(store).remove('order');
  expect(new SavedSchemas(await openPage(readBrowserPreferences(browser))).list).toEqual([]);
});

test('the migration from localStorage stays pending if the backend cannot save preferences to disk', async () => {
  const browser = oldBrowser();
  expect(new Preferences(await fakeEngine(false).openPage(readBrowserPreferences(browser))).theme).toBe('dark');
  expect(readBrowserPreferences(browser)).not.toBeNull();
});

test('an item added to a list before the preferences are read is merged with the stored items', async () => {
  const { openPage, state, stored, reconnect } = fakeEngine();
  stored.set('messageFilters', '["a","b"]');
  state.refusal = 'BUSY';
  const preferences = new Preferences(await openPage());
  preferences.rememberFilter('b');
  preferences.rememberFilter('x');
  expect(preferences.messageFilters).toEqual(['x', 'b']);
  state.refusal = '';
  reconnect();
  await vi.runAllTimersAsync();
  expect(preferences.messageFilters).toEqual(['x', 'b', 'a']);
  expect(stored.get('messageFilters')).toBe('["x","b","a"]');
});
