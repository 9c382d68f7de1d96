// Svelte context for reporting an error that has no form to display it, for example because the form was closed before
// the response arrived. WorkspaceShell sets it.

import { createContext } from 'svelte';
import type { ErrorResponse } from '../../main/contract/contract.ts';

export const [getFallbackErrorReporter, setFallbackErrorReporter] =
  createContext<(what: string, refusal: ErrorResponse) => void>();
