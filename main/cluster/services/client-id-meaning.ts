// Decides which part of a client id the user chose.

import { isDefaultClientId } from '../../core/clients/client-libraries.ts';
import type { ProcessClient } from './senders.ts';

type Client = Pick<ProcessClient, 'clientId' | 'software' | 'groupIds' | 'transactionalIds'>;

/**
 * - `default`: the library chose the whole id
 * - `derived`: the library appended a suffix to the name of the application
 * - `chosen`: the user chose the whole id
 */
type ClientIdMeaning = { readonly kind: 'default' } | { readonly kind: 'derived' | 'chosen'; readonly name: string };

const uuid = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';

/** The defaults of consumers, admin clients and frameworks. `isDefaultClientId` has those of plain producers. */
const otherDefaults = [
  /^(?:adminclient-\d+|console-consumer|nestjs-consumer-(?:client|server)|faststream-\d[\w.]*)$/,
  /^(?:kafka-python|aiokafka)-\d+\.\d[\w.]*$/,
  /\(github\.com\/segmentio\/kafka-go\)$/,
];

/** Kafka Streams and Spring append these to the application's name. */
const javaSuffixes = [
  new RegExp(`(?:-${uuid})?-(?:StreamThread|StateUpdater)-\\d+-.+$`),
  new RegExp(`-${uuid}-(?:admin|global-consumer)$`),
  /-(?:producer|consumer|admin)-\d+$/,
];

const javaLibrary = 'apache-kafka-java';

/**
 * Takes the clients of one process. Spring appends a number to a configured id, as in `billing-0` and `billing-1`. One such
 * id alone may be the user's own choice.
 */
export function interpretClientIds<Each extends Client>(clients: readonly Each[]) {
  const all = clients.map((client) => {
    const meaning = interpretClientId(client);
    const isChosenInJava = meaning.kind === 'chosen' && client.software?.name === javaLibrary;
    return { client, meaning, stem: isChosenInJava ? /^(.+)-\d+$/.exec(client.clientId)?.[1] : undefined };
  });
  const byStem = Map.groupBy(all, ({ stem }) => stem);
  return all.map(({ client, meaning, stem }): { readonly client: Each; readonly meaning: ClientIdMeaning } => {
    const isNumbered = stem !== undefined && (byStem.get(stem)?.length ?? 0) > 1;
    return { client, meaning: isNumbered ? { kind: 'derived', name: stem } : meaning };
  });
}

/** Only Java's clients get suffixes, so `orders-producer-1` is the user's own choice in any other library. */
function interpretClientId(client: Client): ClientIdMeaning {
  const { clientId, software } = client;
  if (isDefaultClientId(clientId) || otherDefaults.some((pattern) => pattern.test(clientId)))
    return { kind: 'default' };
  if (software?.name !== javaLibrary) return { kind: 'chosen', name: clientId };
  if (isJavaDefault(clientId, client)) return { kind: 'default' };
  const suffix = javaSuffixes.find((pattern) => pattern.test(clientId));
  const name = suffix === undefined ? '' : clientId.replace(suffix, '');
  return name === '' ? { kind: 'chosen', name: clientId } : { kind: 'derived', name };
}

/** Java names a consumer after its group, even if it never joins, and a transactional producer after its transactional id. */
function isJavaDefault(clientId: string, { groupIds, transactionalIds }: Client): boolean {
  if ([...transactionalIds].some((id) => clientId === `producer-${id}`)) return true;
  if (groupIds.size === 0) return /^consumer-.+-\d+$|^consumer-\d+$/.test(clientId);
  return [...groupIds].some((groupId) => clientId.startsWith(`consumer-${groupId}-`));
}
