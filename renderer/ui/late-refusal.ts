// Svelte context for reporting a request's error when it arrives after its form was closed. WorkspaceShell sets it.

import { createContext } from 'svelte';
import type { ErrorResponse } from '../../main/contract/contract.ts';

export const [getLateRefusalHandler, setLateRefusalHandler] =
  createContext<(what: string, refusal: ErrorResponse) => void>();
