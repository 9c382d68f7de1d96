// Compares the users of a cluster's definition with the credentials in its metadata log. Logins are checked against the
// credentials, so a start replaces them only if it was given the user. The module does no I/O.

import { matchesScramCredential, scramMechanisms } from '../../wire/net/sasl/scram-keys.ts';
import type { StoredMetadata } from './stored-metadata.ts';

export type UserStep = {
  readonly user: string;
  /** `forget` removes a deleted user from the definition, and `keep` leaves a different password in effect. */
  readonly action: 'create' | 'set-password' | 'forget' | 'keep';
};

export type UserPlanInput = {
  readonly users: Readonly<Record<string, string>>;
  /** Whether this start was given the user's password, or the password has never been applied. */
  readonly isRequested: (user: string) => boolean;
  /** A restored checkpoint lacks the users that were added after it, although they were never deleted. */
  readonly wasRestored: boolean;
  readonly metadata: () => StoredMetadata;
};

export function planUsers({ users, isRequested, wasRestored, metadata }: UserPlanInput): UserStep[] {
  return Object.entries(users).flatMap(([user, password]): UserStep[] => {
    const credentials = metadata().credentialsOf(user);
    if (credentials.size === 0) return [{ user, action: isRequested(user) || wasRestored ? 'create' : 'forget' }];
    const isInEffect = scramMechanisms.every((mechanism) =>
      matchesScramCredential(mechanism, password, credentials.get(mechanism.type)),
    );
    return isInEffect ? [] : [{ user, action: isRequested(user) ? 'set-password' : 'keep' }];
  });
}

export function describeUserStep({ user, action }: UserStep): string {
  const advice = `set one on the Users tab, or start with --user ${user}:PASSWORD`;
  const texts: Record<UserStep['action'], string> = {
    create: `created user ${user}`,
    'set-password': `set the password of user ${user}`,
    forget: `user ${user} was deleted while the cluster was running, and has no password; ${advice}`,
    keep: `the saved password of user ${user} is not in effect, because a client or a restored checkpoint replaced it; ${advice}`,
  };
  return texts[action];
}
