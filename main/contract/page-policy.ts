// The page's content security policy. It is embedded in built pages, and the shells also send it as a header. Pure.

/**
 * Builds the page's content security policy. `connect` lists the origins that the page may connect to in addition to
 * its own.
 */
export function buildContentSecurityPolicy(connect: readonly string[]): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "style-src-attr 'unsafe-inline'",
    "font-src 'self'",
    "img-src 'self' data:",
    `connect-src ${["'self'", ...connect].join(' ')}`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

/** Origins of the page's WebSocket in the browser shell. */
export const localWebSocketOrigins = ['ws://127.0.0.1:*', 'ws://localhost:*'];
