// The content security policy of the UI. It is embedded in the built HTML, and also sent as a response header.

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

/** The origins of the page's WebSocket when Highwater runs in a browser. */
export const localWebSocketOrigins = ['ws://127.0.0.1:*', 'ws://localhost:*'];
