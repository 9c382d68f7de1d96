// The cause of a member's removal, as the journal records it.

/** A description, or the timeout of a session that has expired. */
export type RemovalCause = string | { readonly expiredSessionMs: number };

export function describeRemoval(cause: RemovalCause): { readonly reason: string; readonly expiredSessionMs?: number } {
  if (typeof cause === 'string') return { reason: cause };
  return { ...cause, reason: `no heartbeat within ${cause.expiredSessionMs} ms` };
}
