import { expect, test } from 'vitest';
import { obtainToken } from './page-token.ts';

/** A fake browser with local storage. Its `fetch` exchanges the single-use login code `good` for a token. */
function browser(stored: string | null = null) {
  const codes = new Set(['good']);
  const shown: string[] = [];
  const storage = new Map(stored === null ? [] : [['highwater.token', stored]]);
  const open = (href: string) =>
    obtainToken({
      location: { href },
      history: { replaceState: (_state, _title, address) => void shown.push(String(address)) },
      localStorage: {
        getItem: (key) => storage.get(key) ?? null,
        setItem: (key, value) => void storage.set(key, value),
      },
      fetch: (address) => {
        const ok = codes.delete(address.replace('/enter?code=', ''));
        return Promise.resolve({ ok, text: () => Promise.resolve('token-1') });
      },
    });
  return { open, shown };
}

test('exchanges a code for a token and removes the code from the URL, keeping the hash route', async () => {
  const { open, shown } = browser();
  expect(await open('http://127.0.0.1:1/?code=good#/topics?q=a')).toBe('token-1');
  expect(shown).toEqual(['http://127.0.0.1:1/#/topics?q=a']);
});

test('falls back to the stored token when the URL has no login code or an already used one', async () => {
  const { open } = browser();
  await open('http://127.0.0.1:1/?code=good');
  expect(await open('http://127.0.0.1:1/')).toBe('token-1');
  expect(await open('http://127.0.0.1:1/?code=good')).toBe('token-1');
});

test('returns null when the URL has no valid login code and no token is stored', async () => {
  expect(await browser().open('http://127.0.0.1:1/?code=bad')).toBeNull();
  expect(await browser().open('http://127.0.0.1:1/')).toBeNull();
});

test('uses a token given in the URL and removes it from the URL', async () => {
  const { open, shown } = browser('old');
  expect(await open('http://127.0.0.1:1/?token=new')).toBe('new');
  expect(shown).toEqual(['http://127.0.0.1:1/']);
});
