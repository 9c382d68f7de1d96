// The app-wide preferences, such as appearance, course progress and recent message filters.

import * as v from 'valibot';
import { setTimeZoneSource, type TimeZone } from '../text/time-zone.ts';
import type { PreferenceStore } from './preference-store.svelte.ts';

export type Theme = 'system' | 'dark' | 'light';
export type Density = 'compact' | 'comfortable';
export type ClusterScreenLayout = 'stage' | 'table';

/** The editor for entering values that are encoded with a schema: JSON text or a form. */
export type ValueEditorMode = 'json' | 'form';

const recordFiltersMax = 30;
const recordFiltersSchema = v.array(v.string());

export class Preferences {
  /** Whether the operating system prefers a dark theme. */
  systemDark = $state(true);
  readonly #store: PreferenceStore;
  /** The selected time zone. It is cached because it is read whenever a timestamp is formatted. */
  readonly #timeZone: TimeZone;

  constructor(store: PreferenceStore) {
    this.#store = store;
    this.#timeZone = $derived(store.get<TimeZone>('timeZone', v.picklist(['local', 'utc']), 'local'));
    setTimeZoneSource(() => this.timeZone);
  }

  get theme(): Theme {
    return this.#store.get('theme', v.picklist(['system', 'dark', 'light']), 'system');
  }
  set theme(value: Theme) {
    this.#store.set('theme', value);
  }

  get density(): Density {
    return this.#store.get('density', v.picklist(['compact', 'comfortable']), 'compact');
  }
  set density(value: Density) {
    this.#store.set('density', value);
  }

  /** The view of the Cluster screen that the user last chose, or null to choose by the cluster's size. */
  get clusterView(): ClusterScreenLayout | null {
    return this.#store.get('clusterView', v.nullable(v.picklist(['stage', 'table'])), null);
  }
  set clusterView(value: ClusterScreenLayout | null) {
    this.#store.set('clusterView', value);
  }

  get showInternal(): boolean {
    return this.#store.get('showInternal', v.boolean(), false);
  }
  set showInternal(value: boolean) {
    this.#store.set('showInternal', value);
  }

  /**
   * Whether the user has turned on reduced motion in the app. Motion is also reduced if the operating system requests
   * it.
   */
  get reduceMotion(): boolean {
    return this.#store.get('reduceMotion', v.boolean(), false);
  }
  set reduceMotion(value: boolean) {
    this.#store.set('reduceMotion', value);
  }

  /** Whether the user has skipped, left or finished the tour, which is then no longer offered. */
  get welcomed(): boolean {
    return this.#store.get('welcomed', v.boolean(), false);
  }
  set welcomed(value: boolean) {
    this.#store.set('welcomed', value);
  }

  /** The id of the course step that the user opened last, or null if there is none. */
  get courseStep(): string | null {
    return this.#store.get('course.step', v.nullable(v.string()), null);
  }
  set courseStep(id: string | null) {
    this.#store.set('course.step', id);
  }

  /**
   * Whether the user has completed a course step. Each step is stored as a separate preference, so that two open pages
   * do not overwrite each other's progress.
   */
  isCourseStepDone(id: string): boolean {
    return this.#store.get(`course.done.${id}`, v.boolean(), false);
  }
  setCourseStepDone(id: string, isDone: boolean): void {
    this.#store.set(`course.done.${id}`, isDone ? true : null);
  }

  get valueEditor(): ValueEditorMode {
    return this.#store.get('valueEditor', v.picklist(['json', 'form']), 'json');
  }
  set valueEditor(value: ValueEditorMode) {
    this.#store.set('valueEditor', value);
  }

  get timeZone(): TimeZone {
    return this.#timeZone;
  }
  set timeZone(value: TimeZone) {
    this.#store.set('timeZone', value);
  }

  /** Recently used message filter expressions, newest first. */
  get messageFilters(): readonly string[] {
    return this.#store.get('messageFilters', recordFiltersSchema, []);
  }

  get resolvedTheme(): 'dark' | 'light' {
    if (this.theme !== 'system') return this.theme;
    return this.systemDark ? 'dark' : 'light';
  }

  /** Applies the theme, density and motion preferences to the document. Call it inside an effect root. */
  apply(): void {
    const query = matchMedia('(prefers-color-scheme: dark)');
    this.systemDark = query.matches;
    query.addEventListener('change', () => {
      this.systemDark = query.matches;
    });
    // Use `$effect.pre` so that the theme is set before the components' effects run. Components that draw on a canvas
    // read their colors from the document.
    $effect.pre(() => {
      document.documentElement.dataset['theme'] = this.resolvedTheme;
      document.documentElement.dataset['density'] = this.density;
      document.documentElement.dataset['motion'] = this.reduceMotion ? 'reduced' : 'full';
    });
  }

  rememberFilter(expression: string): void {
    this.#store.update('messageFilters', recordFiltersSchema, [], (filters) =>
      [expression, ...filters.filter((each) => each !== expression)].slice(0, recordFiltersMax),
    );
  }

  nextTheme(): void {
    this.theme = this.theme === 'system' ? 'dark' : this.theme === 'dark' ? 'light' : 'system';
  }
}
