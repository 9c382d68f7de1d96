// Matches the client ids that Highwater uses to manage and inspect a local cluster, and to probe a user's program. The
// clients of drills, labs, benchmarks and the demo workload do not match.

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
