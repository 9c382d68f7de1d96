// Keeps the current route in sync with the URL, so that every view has a link and Back and Forward work.

import { untrack } from 'svelte';
import { type RouteQuery, type Route, parseRouteHash, type ScreenName, formatRouteHash } from './route.ts';

/** Returns the chosen parameters of the current history entry. They survive a reload, and a link cannot set them. */
const readChosenFromHistory = (): RouteQuery => (history.state as { chosen?: RouteQuery } | null)?.chosen ?? {};

export class Router {
  route = $state.raw<Route>(parseRouteHash(location.hash));
  /** The route of the latest navigation that changed the history entry. Null until the user has left the first page. */
  destination = $state.raw<Route | null>(null);
  /** The URL's hash when this router last read or wrote it. */
  #knownHash = location.hash;
  /** The latest value of each query parameter that was set on this page through `setQuery`. */
  #chosen = $state.raw<RouteQuery>(readChosenFromHistory());

  /** Listens for URL changes. Returns an unsubscribe function. */
  follow(): () => void {
    const read = (): void => {
      this.#knownHash = location.hash;
      if (formatRouteHash(this.route) === location.hash) return;
      this.#chosen = { ...this.#chosen, ...readChosenFromHistory() };
      this.route = parseRouteHash(location.hash);
      this.destination = this.route;
    };
    addEventListener('hashchange', read);
    return () => removeEventListener('hashchange', read);
  }

  href(screen: ScreenName, path: readonly (string | number)[] = [], query: RouteQuery = {}): string {
    return formatRouteHash({ workspace: this.route.workspace, screen, path: path.map(String), query });
  }

  /** Navigates to a screen of another workspace, with an empty path and query. */
  enter(workspace: string, screen: ScreenName = 'cluster'): void {
    this.route = { workspace, screen, path: [], query: {} };
    this.#writeAddress('pushState');
  }

  /** Navigates within the current workspace and adds a history entry. */
  go(screen: ScreenName, path: readonly (string | number)[] = [], query: RouteQuery = {}): void {
    this.route = { ...this.route, screen, path: path.map(String), query };
    this.#writeAddress('pushState');
  }

  /** Replaces the screen and path, keeping the query, without adding a history entry. */
  replace(screen: ScreenName, path: readonly string[]): void {
    this.route = { ...this.route, screen, path };
    this.#writeAddress('replaceState');
  }

  /**
   * Replaces the whole route without adding a history entry. Its query parameters are as untrusted as those of a link,
   * so a message filter expression in it is not run until the user confirms it (see `isChosen`).
   */
  reopen(route: Route): void {
    this.route = route;
    this.#writeAddress('replaceState');
  }

  /** Updates query parameters without adding a history entry. A null or empty value removes the parameter. */
  setQuery(changes: Readonly<Record<string, string | null>>): void {
    const query: Record<string, string> = { ...this.route.query };
    for (const [name, value] of Object.entries(changes)) {
      if (value === null || value === '') delete query[name];
      else query[name] = value;
    }
    this.route = { ...this.route, query };
    // Mark the parameters in `changes` as trusted. The URL's other parameters may come from a link that someone else
    // wrote (see `isChosen`).
    this.#chosen = {
      ...this.#chosen,
      ...Object.fromEntries(Object.entries(changes).map(([name, to]) => [name, to ?? ''])),
    };
    this.#writeAddress('replaceState');
  }

  /**
   * Whether a query parameter can be trusted, because it is empty or was set through `setQuery`. Any other value may
   * come from someone else's link. For example, the user must confirm an untrusted message filter before it runs.
   */
  isChosen(name: string): boolean {
    const value = this.query(name);
    return value === '' || this.#chosen[name] === value;
  }

  query(name: string): string {
    return this.route.query[name] ?? '';
  }

  #writeAddress(method: 'pushState' | 'replaceState'): void {
    // A click on a link changes the URL at once, but `hashchange` arrives later. If the old screen replaced the URL in
    // between, the click would be lost.
    if (method === 'replaceState' && location.hash !== this.#knownHash) return;
    const route = untrack(() => this.route);
    history[method]({ chosen: untrack(() => this.#chosen) }, '', formatRouteHash(route));
    this.#knownHash = location.hash;
    if (method === 'pushState') this.destination = route;
  }
}
