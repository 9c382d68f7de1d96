// What a registry says of a schema that is not registered yet: whether it fits with all versions that the level asks for.

import type { InputOf } from '../../contract/contract.ts';
import { isObject, RemoteRefusal, type Json, type RegistryClient } from './registry-client.ts';
import { listOf } from './remote-schema.ts';

export type Sent = Pick<InputOf<'schemas.check'>, 'subject' | 'kind' | 'text' | 'references'>;

/** The newest version that it does not fit with, and why in the registry's own words; null: compatible. */
export type RemoteConflict = { readonly version: number | 'latest'; readonly reasons: readonly string[] };

export async function conflictWith(
  client: RegistryClient,
  sent: Sent,
  concerned: () => Promise<readonly (number | 'latest')[]>,
): Promise<RemoteConflict | null> {
  const path = `/compatibility/subjects/${encodeURIComponent(sent.subject)}/versions`;
  try {
    return readConflict(await client.ask('POST', `${path}?verbose=true`, bodyOf(sent)), 'latest');
  } catch (error) {
    if (!(error instanceof RemoteRefusal) || ![404, 405].includes(error.errorCode)) throw error;
  }
  // Karapace, Redpanda and Apicurio judge against one version at a time.
  for (const version of await concerned()) {
    const answer = await client.ask('POST', `${path}/${version}?verbose=true`, bodyOf(sent));
    const conflict = readConflict(answer, version);
    if (conflict !== null) return conflict;
  }
  return null;
}

/** Older registries know Avro only, and no name for it. */
export function bodyOf({ kind, text, references }: Sent): Json {
  return {
    schema: text,
    ...(kind === 'AVRO' ? {} : { schemaType: kind }),
    ...(references.length === 0 ? {} : { references: references.map((each) => ({ ...each })) }),
  };
}

function readConflict(answer: Json, asked: number | 'latest'): RemoteConflict | null {
  const { is_compatible: isCompatible, messages } = isObject(answer) ? answer : {};
  if (isCompatible === true) return null;
  const texts = listOf(messages).filter((each) => typeof each === 'string');
  const version = texts.map((each) => /^\{oldSchemaVersion: (\d+)\}$/.exec(each)?.[1]).find((each) => each);
  // Confluent's registry writes more than people want to read: the whole old schema, its level, names of error types.
  const reasons = texts
    .filter((each) => !/^\{(?:oldSchema|validateFields|compatibility)/.test(each))
    .map((each) => /description:'([\s\S]*?)'(?:, additionalInfo:[\s\S]*)?\}$/.exec(each)?.[1] ?? each);
  return { version: version === undefined ? asked : Number(version), reasons };
}
