// Matches the client ids that Highwater's screens and supervisor use on a local cluster. The demo workload, labs and
// drills count as ordinary clients.

const ownClients = /^highwater(-(ui|supervisor|quorum-reader)(-|$)|$)/;

export function isHighwaterClientId(clientId: string | null): boolean {
  return clientId !== null && ownClients.test(clientId);
}

const drillOrLabNamePattern = /^(drill-|highwater-(trial|lab)-|lab-(compaction|retention)$)/;

/** Whether a topic or group was created by a drill, a lab or a producer benchmark, judging by its name. */
export function isDrillOrLabResource(name: string): boolean {
  return drillOrLabNamePattern.test(name);
}
