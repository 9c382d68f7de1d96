// Applies the app's theme to the parts of a window that the system draws, such as the menu bar.

import { nativeTheme } from 'electron';
import * as v from 'valibot';
import type { AppApi } from '../../main/contract/host.ts';

const themeSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.picklist(['system', 'dark', 'light'])), 'system');

/** Applies the stored theme. Returns an API that applies it again whenever a page stores another one. */
export function followTheme(api: AppApi, readPreference: (name: string) => unknown): AppApi {
  const apply = (): void => void (nativeTheme.themeSource = v.parse(themeSchema, readPreference('theme')));
  apply();
  return {
    cluster: (workspace) => api.cluster(workspace),
    stoppedHandlers: (workspace) => api.stoppedHandlers(workspace),
    subscribe: (channel, workspace, receive) => api.subscribe(channel, workspace, receive),
    handlers: {
      ...api.handlers,
      async 'preferences.write'(input) {
        await api.handlers['preferences.write'](input);
        if (input.name === 'theme') apply();
        return null;
      },
    },
  };
}
