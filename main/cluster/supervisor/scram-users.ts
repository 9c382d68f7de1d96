// Creates SCRAM credentials for the secured listener's users, as `kafka-configs` would.

import { scramMechanisms } from '../../wire/net/sasl/scram-keys.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { alterUserScramCredentialsApi } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { describeUserScramCredentialsApi } from '../../wire/protocol/messages/describe-user-scram-credentials.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { buildScramUpsertion } from '../admin/scram-upsertion.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { waitUntilAvailable } from '../topics/first-topics.ts';
import type { Topology } from './topology.ts';

/** Gives the named users the passwords that the topology has for them, and waits until every broker lists them. */
export async function writeScramUsers(
  { clock, random }: Runtime,
  client: ClusterClient,
  { secured }: Topology,
  names: readonly string[],
): Promise<void> {
  const users = Object.entries(secured?.users ?? {}).filter(([name]) => names.includes(name));
  if (users.length === 0) return;
  // Send one request per mechanism, because a user may appear only once in a request.
  for (const mechanism of scramMechanisms) {
    const upsertions = users.map(([name, password]) => buildScramUpsertion(mechanism, { name, password }, random));
    const { results } = await client.sendToAny(alterUserScramCredentialsApi, { deletions: [], upsertions });
    const failed = results.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
    if (failed === undefined) continue;
    const name = errorName(failed.errorCode);
    throw new ClusterError(name, `user ${failed.user}: ${failed.errorMessage ?? name}`);
  }
  await client.refresh([]);
  const request = { users: users.map(([name]) => ({ name })) };
  for (const brokerId of client.nodeIds) {
    await waitUntilAvailable(clock, async () => {
      const { results } = await client.send(brokerId, describeUserScramCredentialsApi, request);
      const missing = results.find(({ credentialInfos }) => credentialInfos.length < scramMechanisms.length);
      return missing === undefined ? null : `broker ${brokerId} does not list user ${missing.user}`;
    });
  }
}
