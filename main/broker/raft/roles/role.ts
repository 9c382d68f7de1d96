// The roles of a quorum node, and their legal transitions:
//
// - unattached → prospective (election timeout), follower (leader discovered)
// - prospective → candidate (pre-vote won), follower (leader discovered, or timeout with a known leader), unattached
//   (timeout without one)
// - candidate → leader (election won), prospective (election lost or timed out), follower (another node won)
// - follower → prospective (fetch timeout, or the leader resigned)
// - leader → resigned (check quorum failed, removal from the voters, shutdown or an explicit request)
// - resigned → unattached in the next epoch (election timeout)
//
// On seeing a higher epoch, any role becomes follower if the leader is known and unattached otherwise. Kafka's former
// "voted" state corresponds to unattached with a vote.

import type { Follower } from './follower.ts';
import type { Leader } from './leader.ts';
import type { CandidateRole, ProspectiveRole } from './nominee.ts';
import type { ResignedRole } from './resigned.ts';
import type { UnattachedRole } from './unattached.ts';

export type QuorumRole = UnattachedRole | ProspectiveRole | CandidateRole | Follower | Leader | ResignedRole;
