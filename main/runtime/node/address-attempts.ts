// Node tries the addresses of a host name in turn, and allows each address 250 ms by default. That is too short for a
// high-latency link. The connection then fails with the error of the last address, often an unroutable IPv6 one.

/** Returns socket options that give each address a third of the connection timeout, but at least Node's default. */
export function buildPerAddressTimeoutOptions(timeoutMs: number): { readonly autoSelectFamilyAttemptTimeout: number } {
  return { autoSelectFamilyAttemptTimeout: Math.max(usualMs, Math.floor(timeoutMs / 3)) };
}

const usualMs = 250;
