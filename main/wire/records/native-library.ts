// Loads native libraries on first use. Locating the platform's binary adds 20 ms to startup, and an idle cluster needs
// none of them. If a binary cannot be loaded (an unsupported processor, antivirus software, or an installation without
// optional packages), a portable implementation is used instead.

import { createRequire } from 'node:module';

const load = createRequire(import.meta.url);

export type MissingNativeLibrary = { readonly library: string; readonly problem: string };

/** The native libraries that failed to load in this process, and the listener that `onLibraryMissing` registered. */
const missingLibraries: {
  readonly known: MissingNativeLibrary[];
  notify: ((library: MissingNativeLibrary) => void) | null;
} = {
  known: [],
  notify: null,
};

/**
 * Sets the listener for native libraries that fail to load, replacing any previous listener. Earlier failures are
 * reported to it immediately.
 */
export function onLibraryMissing(notify: (library: MissingNativeLibrary) => void): void {
  missingLibraries.notify = notify;
  for (const each of missingLibraries.known) notify(each);
}

/**
 * Returns a function that loads the native library on its first call. If loading fails, the function returns the slower
 * `portable` implementation instead.
 */
export function createNativeLibraryLoader<Library>(name: string, portable: () => Library): () => Library {
  let library: Library | null = null;
  return () => (library ??= loadWithFallback(name, portable));
}

function loadWithFallback<Library>(name: string, portable: () => Library): Library {
  try {
    return load(name) as Library;
  } catch (error) {
    const problem = error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error);
    const entry = { library: name, problem };
    missingLibraries.known.push(entry);
    missingLibraries.notify?.(entry);
    return portable();
  }
}
