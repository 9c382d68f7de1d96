// The group coordinator's API for streams groups (KIP-1071), with one method per request type.

import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { StreamsGroupHeartbeatRequest } from '../../../../wire/protocol/messages/streams-group-heartbeat.ts';
import { toCoordinatorErrorCode } from '../../runtime/coordinator-error.ts';
import type { CoordinatorRuntime } from '../../runtime/coordinator-runtime.ts';
import type { ClientIdentity } from '../group-context.ts';
import type { GroupStateMachine } from '../group-machine.ts';
import { describeStreamsGroup, type DescribedStreamsGroup } from './streams-group-description.ts';
import type { StreamsHeartbeatOutcome } from './streams-heartbeat.ts';
import { validateStreamsHeartbeat } from './streams-request.ts';

export type StreamsGroupsOptions = {
  readonly runtime: CoordinatorRuntime<GroupCoordinatorRecord, GroupStateMachine>;
  readonly partitionFor: (groupId: string) => number;
};

export class StreamsGroupService {
  readonly #options: StreamsGroupsOptions;

  constructor(options: StreamsGroupsOptions) {
    this.#options = options;
  }

  async heartbeat(client: ClientIdentity, request: StreamsGroupHeartbeatRequest): Promise<StreamsHeartbeatOutcome> {
    const refusal = validateStreamsHeartbeat(request);
    if (refusal !== null) return { response: refusal, missingTopics: [] };
    const { runtime, partitionFor } = this.#options;
    return new Promise((resolve) =>
      runtime.write<StreamsHeartbeatOutcome>(
        partitionFor(request.groupId),
        (machine) => machine.streamsHeartbeat.heartbeat(client, request),
        (code, outcome) =>
          resolve(outcome ?? { response: { errorCode: toCoordinatorErrorCode(code) }, missingTopics: [] }),
      ),
    );
  }

  async describe(groupId: string): Promise<DescribedStreamsGroup> {
    if (groupId === '') return { groupId, errorCode: ErrorCode.INVALID_GROUP_ID };
    const { runtime, partitionFor } = this.#options;
    return new Promise((resolve) =>
      runtime.read(
        partitionFor(groupId),
        (machine) => describeStreamsGroup(machine.groups.get(groupId), groupId),
        (code, described) => resolve(described ?? { groupId, errorCode: toCoordinatorErrorCode(code) }),
      ),
    );
  }
}
