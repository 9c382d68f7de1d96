// Obtains the token that authenticates this page to the engine.
//
// The URL normally carries a single-use code, which is exchanged for the token. It can also carry the token itself. The
// code or token is removed from the URL before anything is rendered. The token is saved in local storage for reloads
// and other tabs, and becomes invalid when the app exits.

const key = 'highwater.token';

type Page = {
  readonly location: Pick<Location, 'href'>;
  readonly history: Pick<History, 'replaceState'>;
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem'>;
  fetch(address: string, options: { method: 'POST' }): Promise<Pick<Response, 'ok' | 'text'>>;
};

/**
 * Returns the token that authenticates this page to the app's backend, or null if neither the URL nor local storage
 * provides one.
 */
export async function obtainToken(page: Page): Promise<string | null> {
  const address = new URL(page.location.href);
  const code = address.searchParams.get('code');
  const given = address.searchParams.get('token');
  if (code === null && given === null) return storedToken(page);
  address.searchParams.delete('code');
  address.searchParams.delete('token');
  page.history.replaceState(null, '', address);
  const token = given ?? (await exchangeCode(page, code ?? ''));
  if (token === null) return storedToken(page);
  try {
    page.localStorage.setItem(key, token);
  } catch {
    // Local storage is disabled, so the token is not saved. This tab stays authenticated only until it is reloaded.
  }
  return token;
}

/**
 * Exchanges a single-use code for the token. Returns null if that fails, for example because the code was already used;
 * the caller then falls back to the stored token.
 */
async function exchangeCode(page: Page, code: string): Promise<string | null> {
  try {
    const response = await page.fetch(`/enter?code=${encodeURIComponent(code)}`, { method: 'POST' });
    return response.ok ? await response.text() : null;
  } catch {
    return null;
  }
}

function storedToken(page: Page): string | null {
  try {
    return page.localStorage.getItem(key);
  } catch {
    return null;
  }
}
