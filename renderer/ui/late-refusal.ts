// Svelte context for reporting an error that cannot be shown where it occurred, for example because the dialog was
// closed before the response arrived. WorkspaceShell provides the function, which shows a notice.

import { createContext } from 'svelte';
import type { ErrorResponse } from '../../main/contract/contract.ts';

export const [getFallbackErrorReporter, setFallbackErrorReporter] =
  createContext<(title: string, refusal: ErrorResponse) => void>();
