// Node tries a host name's addresses in turn. By default, it allows only 250 ms (500 ms in newer versions) for each
// address except the last, which can be too short for a high-latency link. On such a link, the connection fails if the
// last address is unreachable, as IPv6 addresses often are.

/** Returns socket options that set the timeout for each address to a third of `timeoutMs`, but to at least 250 ms. */
export function buildPerAddressTimeoutOptions(timeoutMs: number): { readonly autoSelectFamilyAttemptTimeout: number } {
  return { autoSelectFamilyAttemptTimeout: Math.max(defaultAttemptTimeoutMs, Math.floor(timeoutMs / 3)) };
}

const defaultAttemptTimeoutMs = 250;
