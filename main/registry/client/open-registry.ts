// The door to a schema registry that somebody else runs.

import type { SchemaHandlers } from '../schema-handlers.ts';
import { placeOf, type RegistryAccess } from './registry-place.ts';
import { RemoteRegistry } from './remote-registry.ts';

/** Nothing is asked yet. Throws ClusterError naming what can't be used. */
export function openRegistry(access: RegistryAccess): SchemaHandlers {
  return new RemoteRegistry(placeOf(access)).handlers();
}
