// Validates an upgrade of kraft.version from 0 to 1 (KIP-853), like Kafka's
// LeaderState.maybeAppendUpgradedKRaftVersion. No I/O.
//
// The upgrade writes each voter's directory id and endpoints to the log. The leader therefore allows it only after
// every other voter has sent an UpdateRaftVoter request with those details and with support for the new version.

import type { VoterHistoryView } from './quorum-types.ts';
import type { QuorumRole } from './roles/role.ts';
import type { VoterSet } from './voter-set.ts';

/** The outcome of the validation: Kafka's error message, no change, or the voter set to write to the log. */
export type KraftUpgradeValidation =
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'unchanged' }
  | { readonly kind: 'upgrade'; readonly voters: VoterSet };

/** Validates an upgrade to `version`. The highest existing kraft.version is 1. */
export function validateKraftUpgrade(
  role: QuorumRole & { name: 'leader' },
  view: VoterHistoryView,
  version: number,
): KraftUpgradeValidation {
  const { kraftVersion } = view;
  const refused = (message: string): KraftUpgradeValidation => ({ kind: 'refused', message });
  if (version === kraftVersion) return { kind: 'unchanged' };
  if (version < kraftVersion) {
    return refused(
      `Invalid upgrade of kraft.version from version KRAFT_VERSION_${kraftVersion} to KRAFT_VERSION_${version} ` +
        'because the new version is a downgrade',
    );
  }
  const { reportedVoters: updatedVoters } = role;
  const isSupported = updatedVoters.voters.every(
    ({ kraftVersions }) => kraftVersions !== undefined && kraftVersions.min <= version && kraftVersions.max >= version,
  );
  if (isSupported) return { kind: 'upgrade', voters: updatedVoters };
  return refused(
    `Invalid upgrade of kraft.version to KRAFT_VERSION_${version} because not all of the voters support it`,
  );
}
