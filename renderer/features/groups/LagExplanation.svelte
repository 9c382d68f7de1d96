<!-- Explains a group's status and lag. It samples the keys of the partition that holds most of the lag. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { recordsPerReadMax } from '../../../main/contract/endpoints/records.ts';
  import type { GroupLagTimes } from '../../../main/contract/lag-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { followOddRecord } from '../../state/odd-record.svelte.ts';
  import { describeOddRecord, queryForOddRecord } from '../../state/odd-record.ts';
  import { queryForStall } from '../../state/skip-record.ts';
  import { explainLag, findWaitingRecords } from './group-headline.ts';
  import {
    findHotKey,
    findLaggingPartition,
    type GroupRates,
    type HotKey,
    planKeySample,
    queryForFirstUnread,
  } from './lag-explanation.ts';

  type Props = { group: GroupView; rates: GroupRates | undefined; times: GroupLagTimes | undefined };
  const { group, rates, times }: Props = $props();
  const { cluster, router } = getPage();
  const waiting = $derived(findWaitingRecords(group, times));
  const odd = followOddRecord(() => group);
  const waitingTimes = $derived(
    times?.partitions.find(({ topic, partition }) => topic === waiting?.topic && partition === waiting.partition),
  );
  const sampleIntervalMs = 15_000;
  const lagging = $derived(findLaggingPartition(group));
  const laggingKey = $derived(lagging?.key);
  let sample = $state.raw<{ key: string; hotKey: HotKey | null; problem: string | null } | null>(null);
  const current = $derived(sample?.key === laggingKey ? sample : null);
  // “No record is waiting” would distract from a diagnosis above it.
  const sentence = $derived(
    group.diagnosis && group.totalLag === 0 && group.judgment?.coverage !== 'old'
      ? null
      : explainLag(group, current?.hotKey ?? null, rates),
  );

  async function sampleKeys(): Promise<void> {
    if (lagging === null || document.hidden) return;
    const { key, topic, partition } = lagging;
    try {
      const reads = [];
      for (const { from, to, limit } of planKeySample(lagging, recordsPerReadMax))
        reads.push(
          await cluster.bridge.request('messages.read', {
            topic,
            positions: [{ partition, offset: from }],
            until: [{ partition, offset: to }],
            isolation: 'read_uncommitted',
            limit,
            scanMax: recordsPerReadMax,
            waitMs: 0,
            text: '',
            expression: '',
            control: false,
            previewBytes: 256,
          }),
        );
      const hotKey = findHotKey(
        reads.flatMap(({ messages }) => messages),
        reads.every(({ atEnd }) => atEnd),
      );
      const [problem] = reads.flatMap(({ problems }) => problems);
      if (key === laggingKey) sample = { key, hotKey, problem: problem?.message ?? null };
    } catch (error) {
      if (key === laggingKey) sample = { key, hotKey: null, problem: toDisplayableError(error).message };
    }
  }
  $effect(() => {
    if (laggingKey === undefined) return;
    untrack(() => void sampleKeys());
    const timer = setInterval(() => void sampleKeys(), sampleIntervalMs);
    return () => clearInterval(timer);
  });
</script>

{#if sentence !== null}
  <p>
    {sentence}
    {#if waiting !== null && odd.record === null}
      <a
        href={router.href('messages', [waiting.topic], {
          ...queryForFirstUnread(waiting, waitingTimes),
          ...queryForStall(group, waiting),
        })}
      >
        Open those records
      </a>
    {/if}
    {#if current?.problem}<span class="caption">Its keys could not be read: {current.problem}</span>{/if}
  </p>
{/if}
{#if odd.record !== null}
  <p>
    {describeOddRecord(odd.record, 'The group')}
    <a href={router.href('messages', [odd.record.topic], queryForOddRecord(group.groupId, odd.record))}>
      Open the record
    </a>
  </p>
{/if}

<style>
  p {
    margin-top: 4px;
    color: var(--text-2);
  }
  a {
    white-space: nowrap;
    text-decoration: underline;
  }
</style>
