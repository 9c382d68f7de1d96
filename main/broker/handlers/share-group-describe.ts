// ShareGroupDescribe, version 1 (KIP-932). The handler lists every group operation as authorized. If an authorizer is
// configured, the API's authorization guard removes those that the client may not perform.

import type { ShareGroups } from '../coordinators/group/share/share-groups.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  ShareGroupDescribeRequest,
  ShareGroupDescribeResponse,
} from '../../wire/protocol/messages/share-group-describe.ts';
import type { Writable } from '../../wire/protocol/schema.ts';
import { withGroupOperations } from './authorized-operations.ts';
import { limitRepeatedNames } from './repeated-names.ts';

export function createShareGroupDescribeHandler(
  shareGroupsOrError: () => ShareGroups | { readonly errorCode: number },
): Handler<ShareGroupDescribeRequest, Writable<ShareGroupDescribeResponse>> {
  return async (_context, { groupIds, includeAuthorizedOperations }) => {
    const shares = shareGroupsOrError();
    const described = limitRepeatedNames(groupIds).map(async (groupId) => {
      if ('errorCode' in shares) return { groupId, ...shares };
      if (groupId === '') return { groupId, errorCode: ErrorCode.INVALID_GROUP_ID as number };
      return withGroupOperations(await shares.describe(groupId), includeAuthorizedOperations);
    });
    return { groups: await Promise.all(described) };
  };
}
