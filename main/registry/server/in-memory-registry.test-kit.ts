// A registry for tests that keeps its log in memory instead of in a topic.

import { createRegistryRoutes } from './http/routes.ts';
import { Registry } from './operations/registry.ts';
import { parseRegistryRecord, serializeRegistryRecord, type SerializedRegistryRecord } from './state/records.ts';
import { RegistryState } from './state/registry-state.ts';

/** Every record is serialized and parsed again, as it would be by the topic, and gets the timestamp `writtenMs`. */
export function createInMemoryRegistry(clusterId: string, writtenMs: number) {
  const registry = new Registry(new RegistryState());
  const log: SerializedRegistryRecord[] = [];
  const routes = createRegistryRoutes(
    registry,
    (decide) => {
      const { records, result } = decide();
      for (const text of records.map(serializeRegistryRecord)) {
        log.push(text);
        const record = parseRegistryRecord(text);
        if (record !== null) registry.state.apply(record, writtenMs);
      }
      return Promise.resolve(result);
    },
    () => clusterId,
  );
  return { registry, routes, log };
}
