// Fetches the members and offsets of an external cluster's groups from their coordinators.

import type { GroupDetail } from '../../contract/group-views.ts';
import { splitIntoChunks } from '../../core/collections/chunks.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { ObservedGroup } from '../live-state/cluster-report.ts';
import {
  extractCommittedOffsets,
  buildOffsetFetchRequest,
  firstMultiGroupOffsetFetchVersion,
  type OffsetFetchGroupResponse,
} from '../groups/committed-offsets.ts';
import { toClassicMemberDetail } from '../groups/group-description.ts';
import { describeNonClassicGroups, nonClassicGroupTypes } from '../groups/non-classic-groups.ts';
import { fetchShareOffsets, type ShareGroupOffsets } from '../groups/share-offsets.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeGroupsApi } from '../../wire/protocol/messages/describe-groups.ts';
import { listGroupsApi, type ListGroupsResponse } from '../../wire/protocol/messages/list-groups.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { isTransientCoordinatorError } from '../cluster-error.ts';
import type { MissingDataReasons } from './missing-data-reasons.ts';
import type { ClusterObservation } from './observation.ts';

/** The maximum number of groups that a poll describes, or fetches offsets for, in one request. */
const groupsPerRequest = 50;

type ListedGroup = ListGroupsResponse['groups'][number];
type GroupDescription = Pick<GroupDetail, 'protocolType' | 'protocol' | 'state' | 'members'>;

/**
 * The number of polls to keep showing a group whose coordinator has left the cluster. This gives another broker time to
 * become the coordinator.
 */
const orphanPollsMax = 15;

/**
 * Polls the groups of an external cluster. If a coordinator does not respond, its groups keep their last known state,
 * so that they stay in the view when a broker goes down. The coordinator is also recorded as a source of missing data
 * (`gaps`). Otherwise the outdated offsets could be mistaken for a stalled consumer.
 */
export class GroupObserver {
  #last: ClusterObservation['groups'] = new Map();
  readonly #orphanPolls = new Map<string, number>();

  /** The coordinators of the groups that the next poll must read even if they are not listed. */
  readonly #named = new Map<string, number>();

  include(groupId: string, coordinator: number): void {
    this.#named.set(groupId, coordinator);
  }

  /** If the service `omitsStopped` groups from its list, the known groups are read for as long as they have offsets. */
  async poll(
    client: ClusterClient,
    gaps: MissingDataReasons,
    omitsStopped = false,
  ): Promise<ClusterObservation['groups']> {
    const known = new Map(this.#named);
    this.#named.clear();
    if (omitsStopped) for (const [groupId, { coordinator }] of this.#last) known.set(groupId, coordinator);
    const { groups, respondedCoordinators, loading } = await observeGroups(client, gaps, known);
    for (const [groupId, coordinator] of loading) {
      if (groups.has(groupId)) continue;
      // Record the missing data (`gaps`) under the group's last known coordinator, because the view shows the group
      // under that broker.
      const shownCoordinator = this.#last.get(groupId)?.coordinator ?? coordinator;
      gaps.set(
        gaps.nameGroups({ coordinator: shownCoordinator }),
        `the coordinator of group ${groupId} is loading or moving`,
      );
    }
    const unlisted = [...this.#last.values()].filter(
      ({ coordinator, report: { groupId } }) =>
        respondedCoordinators.has(coordinator) && !groups.has(groupId) && !loading.has(groupId),
    );
    const unconfirmed = await findUnconfirmedDeletions(client, unlisted);
    for (const [groupId, group] of this.#last) {
      const polls = (this.#orphanPolls.get(groupId) ?? 0) + 1;
      const isDeleted =
        respondedCoordinators.has(group.coordinator) && !loading.has(groupId) && !unconfirmed.has(groupId);
      if (groups.has(groupId) || isDeleted || polls > orphanPollsMax) {
        this.#orphanPolls.delete(groupId);
        continue;
      }
      groups.set(groupId, group);
      // If the group's coordinator has left the cluster metadata, count the polls until the group is removed. If the
      // coordinator is merely unresponsive, the group stays listed.
      if (!client.nodeIds.includes(group.coordinator)) {
        this.#orphanPolls.set(groupId, polls);
        gaps.set(
          gaps.nameGroups({ coordinator: group.coordinator }),
          'the broker is no longer in the cluster metadata',
        );
      } else if (unconfirmed.has(groupId)) {
        this.#orphanPolls.set(groupId, polls);
        gaps.set(
          gaps.nameGroups({ coordinator: group.coordinator }),
          `the coordinator of group ${groupId} is loading or moving`,
        );
      }
    }
    this.#last = groups;
    return groups;
  }
}

/**
 * Returns the ids of the unlisted groups that may still exist. ListGroups omits, without an error, the groups that a
 * broker does not coordinate at the moment, for example just after its restart. OffsetFetch reports an error for those.
 */
async function findUnconfirmedDeletions(
  client: ClusterClient,
  unlisted: readonly { readonly coordinator: number; readonly report: ObservedGroup }[],
): Promise<ReadonlySet<string>> {
  const unconfirmed = new Set<string>();
  for (const [coordinator, groups] of Map.groupBy(unlisted, (group) => group.coordinator)) {
    const reports = groups.map(({ report }) => report);
    for (const chunk of splitIntoChunks(reports, groupsPerRequest)) {
      const responses = await fetchOffsetsOfListedGroups(client, coordinator, chunk).catch(() => null);
      if (responses === null) for (const { groupId } of chunk) unconfirmed.add(groupId);
      for (const [groupId, response] of responses ?? []) {
        const { errorCode, offsets } = extractCommittedOffsets(response, (topicId) => topicId);
        if (isTransientCoordinatorError(errorCode) || offsets.length > 0) unconfirmed.add(groupId);
      }
    }
  }
  return unconfirmed;
}

type ObservedGroups = Map<string, { coordinator: number; report: ObservedGroup }>;
type GroupPollResult = {
  readonly groups: ObservedGroups;
  /** The ids of the coordinators whose groups were fetched successfully. */
  readonly respondedCoordinators: ReadonlySet<number>;
  /**
   * Maps each group that is still loading to its coordinator. A group counts as loading if its coordinator listed it
   * but then returned a transient error, such as COORDINATOR_LOAD_IN_PROGRESS.
   */
  readonly loading: ReadonlyMap<string, number>;
};

async function observeGroups(
  client: ClusterClient,
  gaps: MissingDataReasons,
  known: ReadonlyMap<string, number>,
): Promise<GroupPollResult> {
  const nameOf = new Map(client.topics().map(({ topicId, name }) => [topicId, name]));
  const groups: ObservedGroups = new Map();
  const respondedCoordinators = new Set<number>();
  const loading = new Map<string, number>();
  await Promise.all(
    client.nodeIds.map(async (coordinator) => {
      try {
        const response = await client.send(coordinator, listGroupsApi, {});
        if (response.errorCode !== ErrorCode.NONE) {
          gaps.refuse(gaps.nameGroups({ coordinator }), errorName(response.errorCode));
          return;
        }
        const listedIds = new Set(response.groups.map(({ groupId }) => groupId));
        const stopped = [...known]
          .filter(([groupId, id]) => id === coordinator && !listedIds.has(groupId))
          .map(([groupId]) => ({ groupId, protocolType: 'consumer', groupState: 'Empty', groupType: '' }));
        for (const chunkOfGroups of splitIntoChunks([...response.groups, ...stopped], groupsPerRequest)) {
          const described = await describeListedGroups(client, coordinator, chunkOfGroups);
          const offsets = await fetchOffsetsOfListedGroups(client, coordinator, chunkOfGroups);
          const shared = await shareOffsetsOf(client, coordinator, chunkOfGroups, gaps);
          for (const group of chunkOfGroups) {
            const { groupId } = group;
            const observed = buildObservedGroup(
              group,
              described.get(groupId) ?? null,
              offsets.get(groupId) ?? null,
              nameOf,
              gaps,
            );
            if (observed === null) loading.set(groupId, coordinator);
            else if (listedIds.has(groupId))
              groups.set(groupId, {
                coordinator,
                report: { ...observed, shareOffsets: shared.get(groupId)?.offsets ?? [] },
              });
            else if (observed.offsets.length > 0) {
              const state = observed.state === 'Dead' ? 'Empty' : observed.state;
              groups.set(groupId, { coordinator, report: { ...observed, state } });
            }
          }
        }
        respondedCoordinators.add(coordinator);
      } catch (error) {
        gaps.fail(gaps.nameGroups({ coordinator }), error);
      }
    }),
  );
  return { groups, respondedCoordinators, loading };
}

type DescribedGroups = ReadonlyMap<string, { readonly errorCode: number; readonly detail: GroupDescription }>;

/** Describes the given groups on their coordinator, with one request per group type. */
export async function describeListedGroups(
  client: ClusterClient,
  coordinator: number,
  groups: readonly ListedGroup[],
): Promise<DescribedGroups> {
  const described = new Map<string, { errorCode: number; detail: GroupDescription }>();
  const idsOf = (...types: readonly string[]): string[] =>
    groups.filter(({ groupType }) => types.includes(groupType.toLowerCase())).map(({ groupId }) => groupId);
  // Older brokers report no group type, and have only classic groups.
  const classic = idsOf('', 'classic');
  if (classic.length > 0) {
    const response = await client.send(coordinator, describeGroupsApi, { groups: classic });
    for (const {
      groupId,
      errorCode,
      groupState: state,
      protocolType,
      protocolData,
      members: each,
    } of response.groups) {
      const members = each.map((member) => toClassicMemberDetail(member, protocolType));
      described.set(groupId, { errorCode, detail: { protocolType, protocol: protocolData, state, members } });
    }
  }
  for (const type of nonClassicGroupTypes) {
    const groupIds = idsOf(type);
    if (groupIds.length === 0) continue;
    for (const each of await describeNonClassicGroups(client, coordinator, type, groupIds)) {
      described.set(each.detail.groupId, each);
    }
  }
  return described;
}

/** Fetches committed offsets by group id. Share groups are skipped, because they do not commit offsets. */
export async function fetchOffsetsOfListedGroups(
  client: ClusterClient,
  coordinator: number,
  groups: readonly Pick<ListedGroup, 'groupId' | 'protocolType'>[],
): Promise<ReadonlyMap<string, OffsetFetchGroupResponse>> {
  const [first, ...others] = groups.filter((each) => each.protocolType !== 'share').map(({ groupId }) => groupId);
  if (first === undefined) return new Map();
  let isBatched = true;
  const response = await client.send(coordinator, offsetFetchApi, (version) => {
    isBatched = version >= firstMultiGroupOffsetFetchVersion;
    return buildOffsetFetchRequest(first, false, others)(version);
  });
  if (isBatched) return new Map(response.groups.map((group) => [group.groupId, group]));
  const offsets = new Map<string, OffsetFetchGroupResponse>([[first, response]]);
  const fetchOne = async (groupId: string): Promise<void> => {
    offsets.set(groupId, await client.send(coordinator, offsetFetchApi, buildOffsetFetchRequest(groupId, false)));
  };
  // This broker needs one OffsetFetch request per group. Send them in chunks, because a connection limits the number of
  // requests in flight.
  for (const chunk of splitIntoChunks(others, groupsPerRequest)) await Promise.all(chunk.map(fetchOne));
  return offsets;
}

/** Fetches the offsets of the share groups. If that fails, the groups stay listed with an unknown lag. */
async function shareOffsetsOf(
  client: ClusterClient,
  coordinator: number,
  groups: readonly ListedGroup[],
  gaps: MissingDataReasons,
): Promise<ReadonlyMap<string, ShareGroupOffsets>> {
  const groupIds = groups.filter(({ protocolType }) => protocolType === 'share').map(({ groupId }) => groupId);
  try {
    const fetched = await fetchShareOffsets(client, coordinator, groupIds);
    for (const [groupId, { errorCode }] of fetched) {
      const isRefused = errorCode !== ErrorCode.NONE && !isTransientCoordinatorError(errorCode);
      if (isRefused) gaps.refuse(gaps.nameGroups({ groupId }), errorName(errorCode));
    }
    return fetched;
  } catch (error) {
    for (const groupId of groupIds) gaps.fail(gaps.nameGroups({ groupId }), error);
    return new Map();
  }
}

/**
 * Combines a group's description and offsets into a report. Returns null if the coordinator is loading or moving,
 * because a report would then wrongly show no members or offsets.
 */
function buildObservedGroup(
  { groupId, protocolType, groupState }: ListedGroup,
  response: { readonly errorCode: number; readonly detail: GroupDescription } | null,
  offsets: OffsetFetchGroupResponse | null,
  nameOf: ReadonlyMap<string, string>,
  gaps: MissingDataReasons,
): ObservedGroup | null {
  if (response !== null && isTransientCoordinatorError(response.errorCode)) return null;
  const described = response?.errorCode === ErrorCode.NONE ? response.detail : null;
  const committed =
    offsets === null ? null : extractCommittedOffsets(offsets, (topicId) => nameOf.get(topicId) ?? null);
  if (committed !== null && committed.errorCode !== ErrorCode.NONE) {
    if (isTransientCoordinatorError(committed.errorCode)) return null;
    gaps.refuse(gaps.nameGroups({ groupId }), errorName(committed.errorCode));
  }
  const unassignedTopics = listUnassignedTopics(described?.members ?? []);
  const areMembersHidden = described === null && groupState !== 'Empty' && groupState !== 'Dead';
  return {
    groupId,
    protocolType: described?.protocolType ?? protocolType,
    state: described?.state ?? groupState,
    generation: null,
    ...(described?.protocol ? { assignor: described.protocol } : {}),
    members: (described?.members ?? []).map(({ memberId, clientId, host, assignment }) => ({
      memberId,
      clientId,
      host,
      partitions: assignment.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition }))),
    })),
    offsets: committed?.offsets ?? [],
    ...(unassignedTopics.length > 0 && { unassignedTopics }),
    ...(areMembersHidden && { areMembersHidden }),
  };
}

function listUnassignedTopics(members: GroupDescription['members']): string[] {
  const unassigned = new Set<string>();
  for (const { topics } of members) for (const topic of topics) unassigned.add(topic);
  for (const { assignment } of members)
    for (const { topic, partitions } of assignment) if (partitions.length > 0) unassigned.delete(topic);
  return [...unassigned];
}
