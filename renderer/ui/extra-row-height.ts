// Context for the user's row density setting. WorkspaceShell sets it.

import { createContext } from 'svelte';

/** Pixels to add to the compact row height of every DataTable. */
export const [getExtraRowHeight, setExtraRowHeight] = createContext<() => number>();
