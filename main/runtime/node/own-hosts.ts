// Lists the name and the IP addresses of this machine.

import { hostname, networkInterfaces } from 'node:os';

export function listOwnHosts(): string[] {
  try {
    const addresses = Object.values(networkInterfaces()).flatMap((each = []) => each.map(({ address }) => address));
    return [hostname().toLowerCase(), ...addresses];
  } catch {
    // Some sandboxes forbid the list of interfaces. The loopback addresses still count as this machine.
    return [];
  }
}
