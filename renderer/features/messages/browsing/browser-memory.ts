// The state of the Messages screen that is stored with a cluster's preferences. Each item that the user saves
// explicitly, such as a query, has its own entry and is never evicted. Topic visits are recorded automatically in a
// single list of limited length.

import * as v from 'valibot';
import type { PreferenceStore } from '../../../state/preference-store.svelte.ts';
import type { Query } from '../../../state/route.ts';
import { withRecentQuery } from './query-history.ts';

const visitsMax = 30;
/**
 * The maximum length of a query that is recorded with a visit. The limit is needed because a link can carry a query of
 * any length.
 */
const queryLengthMax = 8_192;
const visitsEntry = 'messages.visits';
const columnsPrefix = 'messages.columns:';
const favoritePrefix = 'messages.favorite:';
/** Topic names cannot contain a colon, so one topic's preference key prefix never matches the keys of another topic. */
const savedPrefix = (topic: string): string => `messages.query:${topic}:`;

const querySchema = v.record(v.string(), v.string());
const visitsSchema = v.array(v.object({ topic: v.string(), query: querySchema, recent: v.array(querySchema) }));

export type TopicVisit = { readonly topic: string; readonly query: Query; readonly recent: readonly Query[] };
export type SavedQuery = { readonly name: string; readonly query: Query };

export class BrowsingPreferences {
  readonly #store: PreferenceStore;

  constructor(store: PreferenceStore) {
    this.#store = store;
  }

  /** The last visit of each topic, most recent first. */
  get visits(): readonly TopicVisit[] {
    return this.#store.get(visitsEntry, visitsSchema, []);
  }

  visitOf(topic: string): TopicVisit {
    return this.visits.find((visit) => visit.topic === topic) ?? { topic, query: {}, recent: [] };
  }

  /**
   * Saves the topic's current query, which the next visit restores without confirmation. `query` must therefore not
   * contain a filter expression that the user has not confirmed.
   */
  recordVisit(topic: string, query: Query): void {
    if (JSON.stringify(query).length > queryLengthMax) return;
    const visit = { topic, query, recent: withRecentQuery(this.visitOf(topic).recent, query) };
    this.#store.set(visitsEntry, [visit, ...this.visits.filter((other) => other.topic !== topic)].slice(0, visitsMax));
  }

  clearRecent(topic: string): void {
    const cleared = this.visits.map((visit) => (visit.topic === topic ? { ...visit, recent: [] } : visit));
    this.#store.set(visitsEntry, cleared);
  }

  get favorites(): ReadonlySet<string> {
    return new Set(this.#store.namesStartingWith(favoritePrefix).map((name) => name.slice(favoritePrefix.length)));
  }

  setFavorite(topic: string, isFavorite: boolean): void {
    this.#store.set(favoritePrefix + topic, isFavorite ? true : null);
  }

  /** The paths of the fields that are shown as columns. */
  columns(topic: string): readonly string[] {
    return this.#store.get(columnsPrefix + topic, v.array(v.string()), []);
  }

  setColumns(topic: string, fields: readonly string[]): void {
    this.#store.set(columnsPrefix + topic, fields.length === 0 ? null : fields);
  }

  savedQueries(topic: string): readonly SavedQuery[] {
    const prefix = savedPrefix(topic);
    return this.#store
      .namesStartingWith(prefix)
      .sort()
      .flatMap((entry) => {
        const query = this.#store.get<Query | null>(entry, querySchema, null);
        return query === null ? [] : [{ name: entry.slice(prefix.length), query }];
      });
  }

  /** A null `query` deletes the saved query. */
  saveQuery(topic: string, name: string, query: Query | null): void {
    this.#store.set(savedPrefix(topic) + name, query);
  }
}
