// Routes for the raft quorum's APIs:
// - Vote 0-2, with pre-vote (KIP-996)
// - BeginQuorumEpoch 0-1 and EndQuorumEpoch 0-1
// - Fetch on the controller listener (KIP-595), whose request carries the replica's high watermark from version 18 on
// - FetchSnapshot 0-1 (KIP-630)
// - DescribeQuorum 0-2
// - AddRaftVoter 0-1 and RemoveRaftVoter 0 (KIP-853), rejected at kraft.version 0 as in Kafka
// - UpdateRaftVoter 0 (KIP-853)

import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { beginQuorumEpochApi } from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { endQuorumEpochApi } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import { fetchSnapshotApi } from '../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateRaftVoterApi } from '../../wire/protocol/messages/update-raft-voter.ts';
import { voteApi } from '../../wire/protocol/messages/vote.ts';
import { defineRoute, type Route } from '../../wire/net/route.ts';
import type { RaftRequestHandlers } from '../raft/requests.ts';

const controllerListenerOnly = { listeners: ['controller'] } as const;

/** Returns the Raft routes, which are served only on the controller listener. */
export function raftRoutes(node: { readonly requests: RaftRequestHandlers }): Route[] {
  const { requests } = node;
  return [
    defineRoute(voteApi, controllerListenerOnly, (_context, request) => requests.vote(request)),
    defineRoute(beginQuorumEpochApi, controllerListenerOnly, (_context, request) => requests.beginQuorumEpoch(request)),
    defineRoute(endQuorumEpochApi, controllerListenerOnly, (_context, request) => requests.endQuorumEpoch(request)),
    defineRoute(fetchApi, controllerListenerOnly, (_context, request) => requests.fetch(request)),
    defineRoute(fetchSnapshotApi, controllerListenerOnly, (_context, request) => requests.fetchSnapshot(request)),
    defineRoute(describeQuorumApi, controllerListenerOnly, ({ apiVersion }, request) =>
      requests.describeQuorum(request, apiVersion),
    ),
    defineRoute(updateRaftVoterApi, controllerListenerOnly, (_context, request) => requests.updateRaftVoter(request)),
    defineRoute(addRaftVoterApi, controllerListenerOnly, (_context, request) => requests.addRaftVoter(request)),
    defineRoute(removeRaftVoterApi, controllerListenerOnly, (_context, request) => requests.removeRaftVoter(request)),
  ];
}
