// Reads the first uncommitted records of a group that is stuck or down, and looks for an odd one among them.

import { listGroupTopics } from '../../main/contract/lag-views.ts';
import { listGroupServices } from '../../main/contract/service-views.ts';
import type { GroupView } from '../../main/contract/views.ts';
import { partitionName } from '../../main/core/ids.ts';
import type { ClusterModel } from './cluster-model.ts';
import { getModel, getPage } from './context.ts';
import { findMainGroup, isCrashing, isResetSinceExit } from './declared-troubles.ts';
import {
  findOddRecord,
  findRefetchedRecord,
  neighborsPerSide,
  type OddRecord,
  type PartitionSample,
} from './odd-record.ts';
import { pollWhileVisible } from './polled.svelte.ts';
import { mayBeStoppedByRecord } from './skip-record.ts';

const partitionsMax = 32;
/** Java's default for `max.poll.records`. A consumer that commits after each poll cannot get further than this. */
const uncommittedRecordsMax = 500;
const previewBytes = 8192;

type Start = Omit<PartitionSample, 'records'> & { readonly logStartOffset: number; readonly endOffset: number };

/** Also covers the partitions without a commit, which a group no longer lists once its members are gone. */
function listStarts(group: GroupView, { partitions, facts }: ClusterModel): Start[] {
  const own = new Map(group.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  const read = own.size > 0 ? [] : listGroupServices(group.groupId, facts.services).flatMap((each) => each.readTopics);
  return [...new Set([...listGroupTopics(group), ...read])]
    .flatMap((topic) => partitions.get(topic) ?? [])
    .flatMap(({ topic, partition, highWatermark, ...rest }) => {
      const { committedOffset, firstFetchOffset, logEndOffset } = own.get(partitionName(topic, partition)) ?? {};
      const logStartOffset = rest.logStartOffset ?? 0;
      const position = Math.max(committedOffset ?? firstFetchOffset ?? 0, logStartOffset);
      const endOffset = Math.min(logEndOffset ?? highWatermark ?? 0, position + uncommittedRecordsMax);
      return endOffset > position ? { topic, partition, position, logStartOffset, endOffset } : [];
    })
    .slice(0, partitionsMax);
}

/** Call it while a component initializes. It reads nothing unless a record can explain the group's state. */
export function followOddRecord(findGroup: () => GroupView | undefined): { readonly record: OddRecord | null } {
  const { cluster, services } = getPage();
  const model = getModel();
  const group = $derived(findGroup());
  // The crash of a service that Highwater runs is known at once, long before the brokers show that its group is stuck.
  const crashed = $derived(
    services.list.find(
      (each) =>
        group?.protocolType !== 'share' &&
        isCrashing(each, model.current.facts.wallMs) &&
        findMainGroup(each.name, model.current)?.groupId === group?.groupId,
    ),
  );
  const starts = $derived(
    group !== undefined && (crashed !== undefined || mayBeStoppedByRecord(group))
      ? listStarts(group, model.current)
      : [],
  );
  /** The samples of the last poll. A partition is read again only if its range has changed. */
  let samples = new Map<string, PartitionSample>();

  async function readSample({
    topic,
    partition,
    position,
    logStartOffset,
    endOffset,
  }: Start): Promise<PartitionSample> {
    const limit = uncommittedRecordsMax + neighborsPerSide;
    const { messages, problems } = await cluster.bridge.request('messages.read', {
      topic,
      positions: [{ partition, offset: Math.max(logStartOffset, position - neighborsPerSide) }],
      until: [{ partition, offset: endOffset }],
      isolation: 'read_committed',
      limit,
      scanMax: limit,
      waitMs: 0,
      text: '',
      expression: '',
      control: false,
      previewBytes,
    });
    if (problems[0] !== undefined) throw new Error(problems[0].message);
    return { topic, partition, position, records: messages };
  }

  async function search() {
    const groupId = group?.groupId;
    const current = new Map<string, PartitionSample>();
    for (const start of starts) {
      const topicId = model.current.topics.find(({ topic }) => topic === start.topic)?.topicId;
      const key = JSON.stringify([topicId, start]);
      // A partition that cannot be read must not hide a record in another, and the next poll tries it again.
      const sample = samples.get(key) ?? (await readSample(start).catch(() => null));
      if (sample !== null) current.set(key, sample);
    }
    samples = current;
    return { groupId, odd: findOddRecord([...current.values()]) };
  }

  const polled = pollWhileVisible(search, { isActive: () => starts.length > 0 });
  const record = $derived.by(() => {
    const { groupId, odd: unlike } = polled.value ?? {};
    const keepsExiting = crashed !== undefined && crashed.crashes > 1 && !isResetSinceExit(crashed, model.current);
    const odd = unlike ?? (keepsExiting ? findRefetchedRecord(group?.partitions ?? []) : null);
    const start = starts.find(({ topic, partition }) => topic === odd?.topic && partition === odd.partition);
    return odd !== null && groupId === group?.groupId && start !== undefined && odd.offset >= start.position
      ? odd
      : null;
  });
  return {
    get record() {
      return record;
    },
  };
}
