// Node tries the addresses of a host name in turn, and by default abandons each one except the last after 250 ms. That
// is too short for a high-latency link. The connection then fails if the last address is unreachable, as an IPv6
// address often is.

/** Returns socket options that give each address a third of the connection timeout, but at least Node's default. */
export function buildPerAddressTimeoutOptions(timeoutMs: number): { readonly autoSelectFamilyAttemptTimeout: number } {
  return { autoSelectFamilyAttemptTimeout: Math.max(defaultAttemptTimeoutMs, Math.floor(timeoutMs / 3)) };
}

const defaultAttemptTimeoutMs = 250;
