// Svelte context with which a dialog's content can distinguish a dialog that the user closed from one that was removed
// together with its screen.

import { getContext, setContext } from 'svelte';

type DialogDismissal = { wasDismissed: boolean };
const key = Symbol('dialog dismissal');

export const provideDialogDismissal = (): DialogDismissal => setContext(key, { wasDismissed: false });

/** A form outside a dialog gets a state of its own. */
export const getDialogDismissal = (): DialogDismissal =>
  getContext<DialogDismissal | undefined>(key) ?? { wasDismissed: false };
