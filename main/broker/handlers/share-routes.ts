// Routes for share groups (KIP-932): membership, records and acknowledgements, offsets, and the share state APIs used
// between brokers.

import type { AccessControl } from '../access/access.ts';
import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { ShareGroupService } from '../coordinators/group/share/share-groups.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { defineRoute, type Route } from '../../wire/net/route.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterShareGroupOffsetsApi } from '../../wire/protocol/messages/alter-share-group-offsets.ts';
import { deleteShareGroupOffsetsApi } from '../../wire/protocol/messages/delete-share-group-offsets.ts';
import { deleteShareGroupStateApi } from '../../wire/protocol/messages/delete-share-group-state.ts';
import { describeShareGroupOffsetsApi } from '../../wire/protocol/messages/describe-share-group-offsets.ts';
import { initializeShareGroupStateApi } from '../../wire/protocol/messages/initialize-share-group-state.ts';
import { readShareGroupStateSummaryApi } from '../../wire/protocol/messages/read-share-group-state-summary.ts';
import { readShareGroupStateApi } from '../../wire/protocol/messages/read-share-group-state.ts';
import { shareAcknowledgeApi } from '../../wire/protocol/messages/share-acknowledge.ts';
import { shareFetchApi } from '../../wire/protocol/messages/share-fetch.ts';
import { shareGroupDescribeApi } from '../../wire/protocol/messages/share-group-describe.ts';
import { shareGroupHeartbeatApi } from '../../wire/protocol/messages/share-group-heartbeat.ts';
import { writeShareGroupStateApi } from '../../wire/protocol/messages/write-share-group-state.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import type { ShareGroupServices } from '../share-group-services.ts';
import { getClientIdentity } from './client-identity.ts';
import { servesShareGroups } from './group-protocols.ts';
import { createShareAcknowledgeHandler } from './share-acknowledge.ts';
import { createShareFetchHandler } from './share-fetch.ts';
import { createShareGroupDescribeHandler } from './share-group-describe.ts';

export type ShareGroupRoutesDependencies = {
  readonly access: AccessControl | null;
  readonly groups: GroupCoordinator;
  readonly shares: ShareGroupServices;
  readonly replicas: ReplicaManager;
  readonly image: () => MetadataImage;
};

const clientListenerOnly = { listeners: ['client'] } as const;
const unsupported = { errorCode: ErrorCode.UNSUPPORTED_VERSION } as const;
const unavailable = { errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE } as const;

export function createShareGroupRoutes(dependencies: ShareGroupRoutesDependencies): Route[] {
  const { shares } = dependencies;
  const { coordinator } = shares;
  return [
    ...memberRoutes(dependencies),
    defineRoute(shareFetchApi, clientListenerOnly, createShareFetchHandler(dependencies)),
    defineRoute(shareAcknowledgeApi, clientListenerOnly, createShareAcknowledgeHandler(dependencies)),
    defineRoute(initializeShareGroupStateApi, clientListenerOnly, (_context, request) =>
      coordinator.initialize(request),
    ),
    defineRoute(readShareGroupStateApi, clientListenerOnly, (_context, request) => coordinator.read(request)),
    defineRoute(writeShareGroupStateApi, clientListenerOnly, (_context, request) => coordinator.write(request)),
    defineRoute(deleteShareGroupStateApi, clientListenerOnly, (_context, request) => coordinator.delete(request)),
    defineRoute(readShareGroupStateSummaryApi, clientListenerOnly, (_context, request) =>
      coordinator.readSummary(request),
    ),
  ];
}

/** The routes that the group coordinator serves. */
function memberRoutes({ groups, image }: ShareGroupRoutesDependencies): Route[] {
  /** Returns the group coordinator's share groups, or the error to respond with if they are unavailable. */
  const shareGroupsOrError = (): ShareGroupService | typeof unsupported | typeof unavailable =>
    servesShareGroups(image()) ? (groups.shares ?? unavailable) : unsupported;
  return [
    defineRoute(shareGroupHeartbeatApi, clientListenerOnly, (context, request) => {
      const shares = shareGroupsOrError();
      return 'errorCode' in shares ? shares : shares.heartbeat(getClientIdentity(context), request);
    }),
    defineRoute(shareGroupDescribeApi, clientListenerOnly, createShareGroupDescribeHandler(shareGroupsOrError)),
    defineRoute(describeShareGroupOffsetsApi, clientListenerOnly, async (_context, request) => {
      const shares = shareGroupsOrError();
      const described = request.groups.map((group) =>
        'errorCode' in shares ? { groupId: group.groupId, ...shares } : shares.describeOffsets(group),
      );
      return { groups: await Promise.all(described) };
    }),
    defineRoute(alterShareGroupOffsetsApi, clientListenerOnly, (_context, request) => {
      const shares = shareGroupsOrError();
      return 'errorCode' in shares ? shares : shares.alterOffsets(request);
    }),
    defineRoute(deleteShareGroupOffsetsApi, clientListenerOnly, (_context, request) => {
      const shares = shareGroupsOrError();
      return 'errorCode' in shares ? shares : shares.deleteOffsets(request);
    }),
  ];
}
