<!-- A group's headline, its diagnosis and its main lag figures, with warnings if the lag may be misleading. -->
<script lang="ts">
  import { nameGroupServices } from '../../../main/cluster/common/group-services.ts';
  import { getModel } from '../../state/context.ts';
  import { isLagIncomplete, listLagWarnings, type GroupLagTimes } from '../../../main/contract/lag-views.ts';
  import type { GroupView } from '../../../main/contract/views.ts';
  import Figure from '../../ui/Figure.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import type { MetricTile } from '../../ui/Tiles.svelte';
  import { buildHeadline, describeExit, chooseGroupStyle } from './group-headline.ts';
  import type { GroupRates } from './lag-explanation.ts';
  import GroupDiagnosis from './GroupDiagnosis.svelte';
  import LagExplanation from './LagExplanation.svelte';
  import MissedRecords from './MissedRecords.svelte';
  import { findExitStyle, lagText } from './group-rows.ts';
  import {
    formatTimeUntilRecordDeletion,
    mayExpireSoon,
    timeUntilDeletionTip,
    formatTimeBehind,
    timeLagTooltip,
    unknownLagStatusTooltip,
  } from './lag-text.ts';

  type Props = {
    group: GroupView;
    rates: GroupRates | undefined;
    times: GroupLagTimes | undefined;
    /** The error message if the group's lag in time (`times`) could not be loaded, otherwise null. */
    failure: string | null;
  };
  const { group, rates, times: measured, failure }: Props = $props();
  const times = $derived(group.judgment?.cause === 'old-offsets' ? undefined : measured);
  const model = getModel();
  const services = $derived(model.current.facts.services);
  const exit = $derived(findExitStyle(group, services));
  const style = $derived(exit ?? chooseGroupStyle(group));
  const headline = $derived(buildHeadline(group, model.current.facts.monotonicMs));
  const scope = $derived(group.judgment?.coverage === 'partial' ? 'visible topics only' : undefined);
  const expiry: MetricTile = $derived({
    label: 'Expires in',
    value: formatTimeUntilRecordDeletion(times),
    tip: timeUntilDeletionTip,
    tone: times?.expiresInMs === 0 ? 'lost' : undefined,
  });
  const tiles: readonly MetricTile[] = $derived([
    {
      label: 'Lag',
      value: lagText(group),
      note: isLagIncomplete(group) && group.partitions.length > 0 ? 'incomplete' : scope,
    },
    {
      label: 'Time behind',
      value: formatTimeBehind(times),
      tone: group.status === 'stalled' ? 'lost' : undefined,
      tip: timeLagTooltip,
    },
    ...(mayExpireSoon(times) ? [expiry] : []),
  ]);
  const warnings = $derived.by(() => {
    const problem = failure ?? times?.partitions.find((each) => each.problem !== null)?.problem ?? null;
    return [...listLagWarnings(group), ...(problem === null ? [] : [`Some times are unknown: ${problem}.`])];
  });
</script>

<section aria-label="Group status">
  <div class="words">
    <h2>
      <span data-tip={style?.meaning ?? unknownLagStatusTooltip}>
        <StateGlyph shape={style?.shape ?? 'clock'} tone={style?.tone ?? 'muted'} size={12} />
      </span>
      {exit === null ? headline : describeExit(nameGroupServices(group.groupId, services))}
    </h2>
    {#if group.diagnosis}<GroupDiagnosis diagnosis={group.diagnosis} awaitedMembers={group.awaitedMembers} />{/if}
    <LagExplanation {group} {rates} {times} />
  </div>
  <dl aria-label="Lag summary">
    {#each tiles as { label, value, tip, tone, note } (label)}
      <div data-tip={tip}>
        <dt class="caption">{label}{note ? ` (${note})` : ''}</dt>
        <dd><Figure {value} {tone} /></dd>
      </div>
    {/each}
  </dl>
</section>
{#if warnings.length > 0 || group.missedRecords}
  <ul aria-label="Lag warnings">
    {#if group.missedRecords}
      <li><MissedRecords groupId={group.groupId} missed={group.missedRecords} /></li>
    {/if}
    {#each warnings as warning, index (index)}
      <li><StateGlyph shape="triangle" tone="degraded" />{warning}</li>
    {/each}
  </ul>
{/if}

<style>
  section {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 32px;
    padding: 12px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-1);
  }
  .words {
    flex: 1 1 360px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h2 {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
  }
  h2 span {
    display: flex;
  }
  dl {
    display: flex;
    gap: 32px;
    margin: 0;
    text-align: right;
    white-space: nowrap;
  }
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
