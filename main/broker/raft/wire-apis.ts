// The codec of each API that quorum nodes call on each other.

import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { beginQuorumEpochApi } from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import { endQuorumEpochApi } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import { fetchSnapshotApi } from '../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateRaftVoterApi } from '../../wire/protocol/messages/update-raft-voter.ts';
import { voteApi } from '../../wire/protocol/messages/vote.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import type { RaftApiName, RaftApis } from './contract.ts';

export const raftApis: {
  readonly [Name in RaftApiName]: Api<RaftApis[Name]['request'], RaftApis[Name]['response']>;
} = {
  vote: voteApi,
  beginQuorumEpoch: beginQuorumEpochApi,
  endQuorumEpoch: endQuorumEpochApi,
  fetch: fetchApi,
  fetchSnapshot: fetchSnapshotApi,
  addRaftVoter: addRaftVoterApi,
  removeRaftVoter: removeRaftVoterApi,
  updateRaftVoter: updateRaftVoterApi,
  apiVersions: apiVersionsApi,
};
