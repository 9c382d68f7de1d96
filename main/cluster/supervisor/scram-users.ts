// Creates SCRAM credentials for the secured listener's users, as `kafka-configs` would.

import { RpcClient } from '../../wire/net/rpc-client.ts';
import { scramMechanisms } from '../../wire/net/sasl/scram-keys.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { alterUserScramCredentialsApi } from '../../wire/protocol/messages/alter-user-scram-credentials.ts';
import { describeUserScramCredentialsApi } from '../../wire/protocol/messages/describe-user-scram-credentials.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { buildScramUpsertion } from '../admin/scram-upsertion.ts';
import type { Topology } from './topology.ts';

const requestTimeoutMs = 10_000;

/**
 * Creates SCRAM credentials for users that have none. Also replaces the credentials of the users in `renewed`, whose
 * passwords may have changed.
 */
export async function ensureScramUsers(
  { network, clock, random }: Runtime,
  { host, brokers, secured }: Topology,
  renewed: Iterable<string>,
): Promise<void> {
  const users = Object.entries(secured?.users ?? {});
  if (users.length === 0) return;
  const port = brokers[0]?.port ?? 0;
  const connectOptions = {
    network,
    clock,
    host,
    port,
    clientId: 'highwater',
    connectTimeoutMs: 2000,
    requestTimeoutMs,
  };
  const client = await RpcClient.connect(connectOptions);
  try {
    const known = await client.send(describeUserScramCredentialsApi, { users: null });
    const mustRenew = new Set(renewed);
    // Send one request per mechanism, because a user may appear only once in a request.
    for (const mechanism of scramMechanisms) {
      const has = (user: string): boolean =>
        known.results.some(
          (each) => each.user === user && each.credentialInfos.some((one) => one.mechanism === mechanism.type),
        );
      const upsertions = users
        .filter(([user]) => mustRenew.has(user) || !has(user))
        .map(([name, password]) => buildScramUpsertion(mechanism, { name, password }, random));
      if (upsertions.length === 0) continue;
      const { results } = await client.send(alterUserScramCredentialsApi, { deletions: [], upsertions });
      const failed = results.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
      if (failed === undefined) continue;
      const name = errorName(failed.errorCode);
      throw new ClusterError(name, `user ${failed.user}: ${failed.errorMessage ?? name}`);
    }
  } finally {
    client.close();
  }
}
