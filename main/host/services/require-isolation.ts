// Refuses services that would reach data outside their cluster through an inherited variable. This module does no I/O.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { describeExternalVariables } from '../../contract/declared-services.ts';
import { describeForeignBrokers, type InheritedAddress } from './inherited-addresses.ts';

export type ServiceAddress = InheritedAddress & { readonly service: string };

/** Returns complete sentences for each service that would inherit the brokers of another cluster. */
export function listBrokerRefusals(found: readonly ServiceAddress[]): string[] {
  const byService = Map.groupBy(
    found.filter(({ kind }) => kind === 'brokers'),
    ({ service }) => service,
  );
  return [...byService].map(([service, own]) => describeForeignBrokers(service, own));
}

export const listExternal = (found: readonly ServiceAddress[]) =>
  found.flatMap(({ kind, service, variable }) => (kind === 'database' ? { service, variable } : []));

/** Throws ClusterError. No option admits other brokers, because the cluster would then not see the service at all. */
export function requireIsolation(
  found: readonly ServiceAddress[],
  { allowsExternal }: { allowsExternal: boolean },
): void {
  const refusals = listBrokerRefusals(found);
  const external = allowsExternal ? [] : listExternal(found);
  const advice = found.some(({ kind, form }) => kind === 'database' && form === 'sourced')
    ? 'Set the value in the command, after it has loaded the .env file'
    : 'Write the value out under "env" in the project file';
  if (external.length > 0) refusals.push(`${describeExternalVariables(external)} ${advice}, or add --allow-external.`);
  if (refusals.length > 0) throw new ClusterError('SERVICE_NOT_STARTED', refusals.join('\n'));
}
