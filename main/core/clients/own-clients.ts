// Lists the client ids that Highwater reserves. `contract/ownership.ts` identifies its experiments and its demo.
//
// `isHighwaterClientId` matches the clients that manage and inspect a local cluster or probe a user's program. It does
// not match the clients of drills, labs, benchmarks or the demo workload.

import { schemasTopic } from '../partitions/internal-topics.ts';

export const demoClientId = 'highwater-demo';

const internalClientIdPattern = /^highwater(-(ui|supervisor|quorum-reader)(-|$)|$)/;

export function isHighwaterClientId(clientId: string | null): boolean {
  return clientId !== null && internalClientIdPattern.test(clientId);
}

/** Whether a producer is Highwater's schema registry. Its client id is not reserved, so the topic must match too. */
export const isSchemaRegistryWriter = ({ clientId, topic }: Readonly<Record<'clientId' | 'topic', string>>): boolean =>
  clientId === 'schema-registry' && topic === schemasTopic;

/** The command line and the connections use these ids. They run in other processes, so no cluster records them. */
export const readingToolClientIds: ReadonlySet<string> = new Set([
  'highwater-messages',
  'highwater-check',
  'highwater-watch',
  'highwater-canary',
]);

/** Whether a client is one of Highwater's tools, such as `highwater produce`, and therefore none of the user's services. */
export const isOwnToolClientId = (clientId: string): boolean =>
  isHighwaterClientId(clientId) || readingToolClientIds.has(clientId);

/** The account of the producers follows at most this many pairs of client id and topic at a time. */
export const maxObservedProducers = 1000;
