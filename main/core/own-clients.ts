// Matches the client ids that Highwater's UI and supervisor use on a local cluster. Producers and consumers that
// Highwater runs to generate load do not match.

const internalClientIdPattern = /^highwater(-(ui|supervisor|quorum-reader)(-|$)|$)/;

export function isHighwaterClientId(clientId: string | null): boolean {
  return clientId !== null && internalClientIdPattern.test(clientId);
}

const drillOrLabNamePattern = /^(drill-|highwater-(trial|lab)-|lab-(compaction|retention)$)/;

/**
 * Whether the name of a topic or group shows that Highwater created it for a drill (failure scenario), a lab or a
 * producer benchmark.
 */
export function isDrillOrLabResource(name: string): boolean {
  return drillOrLabNamePattern.test(name);
}
