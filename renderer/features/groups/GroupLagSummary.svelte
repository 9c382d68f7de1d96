<!-- A group's status and main lag figures, with warnings if the lag may be misleading. -->
<script lang="ts">
  import { listLagWarnings, type GroupLagTimes } from '../../../main/contract/lag-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import { lagStatusStyles } from '../../state/status-styles.ts';
  import { unknownValueText } from '../../text/format.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import Tiles, { type MetricTile } from '../../ui/Tiles.svelte';
  import { lagText } from './group-rows.ts';
  import {
    formatTimeUntilRecordDeletion,
    timeUntilDeletionTip,
    formatTimeBehind,
    timeLagTooltip,
    unknownLagStatusTooltip,
  } from './lag-text.ts';

  type Props = {
    group: GroupView;
    times: GroupLagTimes | undefined;
    /** The error message if the group's lag in time (`times`) could not be loaded, otherwise null. */
    failure: string | null;
  };
  const { group, times: measured, failure }: Props = $props();
  const times = $derived(group.judgment?.cause === 'old-offsets' ? undefined : measured);
  const status = $derived(group.judgment?.cause === 'caught-up-where-visible' ? 'caught-up' : group.status);
  const style = $derived(status ? lagStatusStyles[status] : null);
  const scope = $derived(group.judgment?.coverage === 'partial' ? 'visible topics only' : undefined);
  const tiles: readonly MetricTile[] = $derived([
    {
      label: 'Progress',
      value: style?.word ?? unknownValueText,
      note: scope,
      tip: style?.meaning ?? unknownLagStatusTooltip,
      tone: style?.tone === 'lost' || style?.tone === 'degraded' ? style.tone : undefined,
    },
    {
      label: 'Total lag',
      value: lagText(group),
      note: group.totalLag === null && group.partitions.length > 0 ? 'incomplete' : scope,
    },
    { label: 'Time behind', value: formatTimeBehind(times), tip: timeLagTooltip },
    {
      label: 'Unread records expire in',
      value: formatTimeUntilRecordDeletion(times),
      tip: timeUntilDeletionTip,
      tone: times?.expiresInMs === 0 ? 'lost' : undefined,
    },
  ]);
  const warnings = $derived.by(() => {
    const problem = failure ?? times?.partitions.find((each) => each.problem !== null)?.problem ?? null;
    return [...listLagWarnings(group), ...(problem === null ? [] : [`Some times are unknown: ${problem}.`])];
  });
</script>

<Tiles label="Lag summary" {tiles} />
{#if warnings.length > 0}
  <ul aria-label="Lag warnings">
    {#each warnings as warning, index (index)}
      <li><StateGlyph shape="triangle" tone="degraded" />{warning}</li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    flex: none;
    padding: 6px 16px;
    background: var(--degraded-soft);
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
  }
  li {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 20px;
  }
</style>
