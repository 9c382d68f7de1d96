// Builds the salted SCRAM credential that kafka-configs would send. The password itself is never sent to the cluster.

import { deriveSaltedPassword, type ScramMechanism } from '../../wire/net/sasl/scram-keys.ts';
import type { AlterUserScramCredentialsRequest } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import type { Random } from '../../runtime/runtime.ts';

const saltBytes = 20;

/**
 * Builds one AlterUserScramCredentials upsertion with a fresh salt. `iterations` defaults to the mechanism's minimum.
 */
export function buildScramUpsertion(
  mechanism: ScramMechanism,
  { name, password }: { readonly name: string; readonly password: string },
  random: Random,
  iterations = mechanism.iterationsMin,
): AlterUserScramCredentialsRequest['upsertions'][number] {
  const salt = Buffer.from(random.bytes(saltBytes));
  const salted = deriveSaltedPassword(mechanism, password, salt, iterations);
  return { name, mechanism: mechanism.type, iterations, salt, saltedPassword: salted };
}
