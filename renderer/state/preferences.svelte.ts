// Display preferences, stored in the browser.

import { setTimeZoneSource, type TimeZone } from '../text/time-zone.ts';

export type Theme = 'system' | 'dark' | 'light';
export type Density = 'compact' | 'comfortable';

/** The editor for entering values that are encoded with a schema. */
export type ValueEditor = 'json' | 'form';

type Saved = {
  theme: Theme;
  density: Density;
  showInternal: boolean;
  reduceMotion: boolean;
  welcomed: boolean;
  valueEditor: ValueEditor;
  timeZone: TimeZone;
  messageFilters: readonly string[];
};

const messageFiltersMax = 30;
const storageKey = 'highwater.preferences';
const initial: Saved = {
  theme: 'system',
  density: 'compact',
  showInternal: false,
  reduceMotion: false,
  welcomed: false,
  valueEditor: 'json',
  timeZone: 'local',
  messageFilters: [],
};

export class Preferences {
  theme = $state<Theme>(initial.theme);
  density = $state<Density>(initial.density);
  showInternal = $state(initial.showInternal);
  /** Reduces motion even if the operating system does not request it. The system's setting always applies. */
  reduceMotion = $state(initial.reduceMotion);
  /** Whether the user has followed or dismissed the invitation to the first drill. */
  welcomed = $state(initial.welcomed);
  valueEditor = $state<ValueEditor>(initial.valueEditor);
  timeZone = $state<TimeZone>(initial.timeZone);
  /** Recently used message filter expressions, newest first. */
  messageFilters = $state.raw<readonly string[]>(initial.messageFilters);
  /** Whether the operating system prefers a dark theme. */
  systemDark = $state(true);

  constructor() {
    const saved = read();
    this.theme = saved.theme;
    this.density = saved.density;
    this.showInternal = saved.showInternal;
    this.reduceMotion = saved.reduceMotion;
    this.welcomed = saved.welcomed;
    this.valueEditor = saved.valueEditor;
    this.timeZone = saved.timeZone;
    this.messageFilters = saved.messageFilters;
    setTimeZoneSource(() => this.timeZone);
  }

  get resolvedTheme(): 'dark' | 'light' {
    if (this.theme !== 'system') return this.theme;
    return this.systemDark ? 'dark' : 'light';
  }

  /** Applies the preferences to the document and saves them on every change. Call it inside an effect root. */
  apply(): void {
    const query = matchMedia('(prefers-color-scheme: dark)');
    this.systemDark = query.matches;
    query.addEventListener('change', () => {
      this.systemDark = query.matches;
    });
    $effect(() => {
      document.documentElement.dataset['theme'] = this.resolvedTheme;
      document.documentElement.dataset['density'] = this.density;
      document.documentElement.dataset['motion'] = this.reduceMotion ? 'reduced' : 'full';
      const { theme, density, showInternal, reduceMotion, welcomed, valueEditor, timeZone, messageFilters } = this;
      write({ theme, density, showInternal, reduceMotion, welcomed, valueEditor, timeZone, messageFilters });
    });
  }

  rememberFilter(expression: string): void {
    const others = this.messageFilters.filter((each) => each !== expression);
    this.messageFilters = [expression, ...others].slice(0, messageFiltersMax);
  }

  nextTheme(): void {
    this.theme = this.theme === 'system' ? 'dark' : this.theme === 'dark' ? 'light' : 'system';
  }
}

function read(): Saved {
  try {
    const saved = JSON.parse(localStorage.getItem(storageKey) ?? '{}') as Partial<Saved>;
    return {
      theme: saved.theme === 'dark' || saved.theme === 'light' ? saved.theme : 'system',
      density: saved.density === 'comfortable' ? 'comfortable' : 'compact',
      showInternal: saved.showInternal === true,
      reduceMotion: saved.reduceMotion === true,
      welcomed: saved.welcomed === true,
      valueEditor: saved.valueEditor === 'form' ? 'form' : 'json',
      timeZone: saved.timeZone === 'utc' ? 'utc' : 'local',
      messageFilters: Array.isArray(saved.messageFilters)
        ? saved.messageFilters.filter((each) => typeof each === 'string')
        : [],
    };
  } catch {
    // Storage may be blocked or contain invalid data. Use the defaults.
    return initial;
  }
}

function write(saved: Saved): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify(saved));
  } catch {
    // Storage is blocked or full. The preferences still apply, but are not saved.
  }
}
