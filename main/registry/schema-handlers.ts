// Forwards the `schemas.*` endpoints to a cluster's registry, and fails them while no registry is running. Imports no
// registry code, which is loaded only for clusters that have one.

import type { SchemaOutputs } from '../contract/endpoints/schemas.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { ClusterError } from '../cluster/cluster-error.ts';

export type SchemaHandlers = Pick<EndpointHandlers, keyof SchemaOutputs>;

export function delegatingSchemaHandlers(
  current: () => SchemaHandlers | null,
  advice = 'stop the cluster, switch the schema registry on in its settings, and start it again',
): SchemaHandlers {
  const served = (): SchemaHandlers => {
    const handlers = current();
    if (handlers !== null) return handlers;
    throw new ClusterError('NO_SCHEMA_REGISTRY', 'no schema registry is known for this cluster', advice);
  };
  return {
    'schemas.list': (input) => served()['schemas.list'](input),
    'schemas.rows': (input) => served()['schemas.rows'](input),
    'schemas.subject': (input) => served()['schemas.subject'](input),
    'schemas.check': (input) => served()['schemas.check'](input),
    'schemas.register': (input) => served()['schemas.register'](input),
    'schemas.setLevel': (input) => served()['schemas.setLevel'](input),
    'schemas.delete': (input) => served()['schemas.delete'](input),
    'schemas.byIds': (input) => served()['schemas.byIds'](input),
    'schemas.byGuids': (input) => served()['schemas.byGuids'](input),
    'schemas.resolve': (input) => served()['schemas.resolve'](input),
    'schemas.forWriting': (input) => served()['schemas.forWriting'](input),
    'schemas.export': (input) => served()['schemas.export'](input),
  };
}
