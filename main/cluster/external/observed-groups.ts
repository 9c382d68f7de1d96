// Fetches every group's members and committed offsets from its coordinator.

import type { GroupDetail } from '../../contract/group-views.ts';
import { splitIntoChunks } from '../../core/chunks.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { ObservedGroup } from '../view/cluster-report.ts';
import {
  extractCommittedOffsets,
  buildOffsetFetchRequest,
  firstMultiGroupOffsetFetchVersion,
  type GroupOffsets,
} from '../groups/committed-offsets.ts';
import { toClassicMemberDetail } from '../groups/group-description.ts';
import { describeNonClassicGroups, nonClassicGroupTypes } from '../groups/non-classic-groups.ts';
import { fetchShareOffsets, type ShareGroupOffsets } from '../groups/share-offsets.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeGroupsApi } from '../../wire/protocol/messages/describe-groups.ts';
import { listGroupsApi, type ListGroupsResponse } from '../../wire/protocol/messages/list-groups.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import type { MissingPollData } from './missing-poll-data.ts';
import type { ClusterObservation } from './observation.ts';

/** Number of groups per DescribeGroups or OffsetFetch request. */
const groupsAtOnce = 50;

type Listed = ListGroupsResponse['groups'][number];
type Described = Pick<GroupDetail, 'protocolType' | 'state' | 'members'>;

/**
 * When a group's coordinator leaves the cluster, the group stays in the view for this many polls while another broker
 * loads it.
 */
const orphanPollsMax = 15;

/**
 * Polls the groups. It keeps the last known groups of unresponsive coordinators, so that they do not disappear when a
 * broker goes down.
 */
export class GroupObserver {
  #last: ClusterObservation['groups'] = new Map();
  readonly #orphanLooks = new Map<string, number>();

  async poll(client: ClusterClient, gaps: MissingPollData): Promise<ClusterObservation['groups']> {
    const { groups, answered, loading } = await observeGroups(client, gaps);
    for (const [groupId, group] of this.#last) {
      const looks = (this.#orphanLooks.get(groupId) ?? 0) + 1;
      const isGone = answered.has(group.coordinator) && !loading.has(groupId);
      if (groups.has(groupId) || isGone || looks > orphanPollsMax) {
        this.#orphanLooks.delete(groupId);
        continue;
      }
      groups.set(groupId, group);
      // Count this poll towards the group's removal only if its coordinator has left the cluster metadata. A
      // coordinator that is still listed is merely unresponsive.
      if (!client.nodeIds.includes(group.coordinator)) this.#orphanLooks.set(groupId, looks);
    }
    this.#last = groups;
    return groups;
  }
}

type SeenGroups = Map<string, { coordinator: number; report: ObservedGroup }>;
type Seen = {
  readonly groups: SeenGroups;
  /** Coordinators that listed their groups. */
  readonly answered: ReadonlySet<number>;
  /** Groups that their coordinator lists but has not finished loading. */
  readonly loading: ReadonlySet<string>;
};

async function observeGroups(client: ClusterClient, gaps: MissingPollData): Promise<Seen> {
  const nameOf = new Map(client.topics().map(({ topicId, name }) => [topicId, name]));
  const groups: SeenGroups = new Map();
  const answered = new Set<number>();
  const loading = new Set<string>();
  await Promise.all(
    client.nodeIds.map(async (coordinator) => {
      try {
        const answer = await client.send(coordinator, listGroupsApi, {});
        if (answer.errorCode !== ErrorCode.NONE) {
          if (!isTransient(answer.errorCode)) gaps.set('groups', errorName(answer.errorCode));
          return;
        }
        for (let from = 0; from < answer.groups.length; from += groupsAtOnce) {
          const some = answer.groups.slice(from, from + groupsAtOnce);
          const described = await describeListedGroups(client, coordinator, some);
          const offsets = await fetchListedOffsets(client, coordinator, some);
          const shared = await shareOffsetsOf(client, coordinator, some, gaps);
          for (const group of some) {
            const { groupId } = group;
            const seen = report(group, described.get(groupId) ?? null, offsets.get(groupId) ?? null, nameOf, gaps);
            if (seen === null) loading.add(groupId);
            else
              groups.set(groupId, {
                coordinator,
                report: { ...seen, shareOffsets: shared.get(groupId)?.offsets ?? [] },
              });
          }
        }
        answered.add(coordinator);
      } catch (error) {
        gaps.fail(`groups of broker ${coordinator}`, error);
      }
    }),
  );
  return { groups, answered, loading };
}

type Answers = ReadonlyMap<string, { readonly errorCode: number; readonly detail: Described }>;

/** Describes groups of any type that one broker coordinates, with one request per type. */
export async function describeListedGroups(
  client: ClusterClient,
  coordinator: number,
  groups: readonly Listed[],
): Promise<Answers> {
  const described = new Map<string, { errorCode: number; detail: Described }>();
  const idsOf = (...types: readonly string[]): string[] =>
    groups.filter(({ groupType }) => types.includes(groupType.toLowerCase())).map(({ groupId }) => groupId);
  // Older brokers report no group type, and have only classic groups.
  const classic = idsOf('', 'classic');
  if (classic.length > 0) {
    const answer = await client.send(coordinator, describeGroupsApi, { groups: classic });
    for (const { groupId, errorCode, groupState: state, protocolType, members: each } of answer.groups) {
      const members = each.map((member) => toClassicMemberDetail(member, protocolType));
      described.set(groupId, { errorCode, detail: { protocolType, state, members } });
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
export async function fetchListedOffsets(
  client: ClusterClient,
  coordinator: number,
  groups: readonly Listed[],
): Promise<ReadonlyMap<string, GroupOffsets>> {
  const [first, ...others] = groups.filter((each) => each.protocolType !== 'share').map(({ groupId }) => groupId);
  if (first === undefined) return new Map();
  let together = true;
  const answer = await client.send(coordinator, offsetFetchApi, (version) => {
    together = version >= firstMultiGroupOffsetFetchVersion;
    return buildOffsetFetchRequest(first, false, others)(version);
  });
  if (together) return new Map(answer.groups.map((group) => [group.groupId, group]));
  const offsets = new Map<string, GroupOffsets>([[first, answer]]);
  const fetchOne = async (groupId: string): Promise<void> => {
    offsets.set(groupId, await client.send(coordinator, offsetFetchApi, buildOffsetFetchRequest(groupId, false)));
  };
  // A connection allows only a limited number of requests in flight.
  for (const chunk of splitIntoChunks(others, groupsAtOnce)) await Promise.all(chunk.map(fetchOne));
  return offsets;
}

/** Fetches the offsets of the share groups. If that fails, the groups stay listed with an unknown lag. */
async function shareOffsetsOf(
  client: ClusterClient,
  coordinator: number,
  groups: readonly Listed[],
  gaps: MissingPollData,
): Promise<ReadonlyMap<string, ShareGroupOffsets>> {
  const groupIds = groups.filter(({ protocolType }) => protocolType === 'share').map(({ groupId }) => groupId);
  try {
    const fetched = await fetchShareOffsets(client, coordinator, groupIds);
    for (const [groupId, { errorCode }] of fetched) {
      const isRefused = errorCode !== ErrorCode.NONE && !isTransient(errorCode);
      if (isRefused) gaps.set(`offsets of group ${groupId}`, errorName(errorCode));
    }
    return fetched;
  } catch (error) {
    for (const groupId of groupIds) gaps.fail(`offsets of group ${groupId}`, error);
    return new Map();
  }
}

/**
 * Builds a group's report. Returns null while the coordinator is loading the group, because the group would appear to
 * have no members or offsets.
 */
function report(
  { groupId, protocolType, groupState }: Listed,
  answer: { readonly errorCode: number; readonly detail: Described } | null,
  offsets: GroupOffsets | null,
  nameOf: ReadonlyMap<string, string>,
  gaps: MissingPollData,
): ObservedGroup | null {
  if (answer !== null && isTransient(answer.errorCode)) return null;
  const described = answer?.errorCode === ErrorCode.NONE ? answer.detail : null;
  const committed =
    offsets === null ? null : extractCommittedOffsets(offsets, (topicId) => nameOf.get(topicId) ?? null);
  if (committed !== null && committed.errorCode !== ErrorCode.NONE) {
    if (isTransient(committed.errorCode)) return null;
    gaps.set(`offsets of group ${groupId}`, errorName(committed.errorCode));
  }
  return {
    groupId,
    protocolType: described?.protocolType ?? protocolType,
    state: described?.state ?? groupState,
    generation: null,
    members: (described?.members ?? []).map(({ memberId, clientId, host, assignment }) => ({
      memberId,
      clientId,
      host,
      partitions: assignment.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition }))),
    })),
    offsets: committed?.offsets ?? [],
  };
}

/** Whether the error is transient and likely to be gone by the next poll. */
function isTransient(errorCode: number): boolean {
  return passing.has(errorCode);
}

const passing: ReadonlySet<number> = new Set([
  ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
  ErrorCode.COORDINATOR_NOT_AVAILABLE,
  ErrorCode.NOT_COORDINATOR,
]);
