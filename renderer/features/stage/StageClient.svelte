<!-- A producer's or consumer group's card in the cluster diagram: its rate, its backlog or lag, and its errors or members. -->
<script lang="ts">
  import { formatInterval, isUnknown } from '../../../main/core/interval.ts';
  import { formatCompactNumber, formatCount, formatDuration, formatRate, plural } from '../../text/format.ts';
  import { formatProducerErrors, formatRejected } from '../../text/producer-errors.ts';
  import { type Box, clientHeights, extraHeightOf } from './stage-layout.ts';
  import type { StageConsumerGroup, StageProducer } from './stage-state.ts';
  import { formatPartitions, formatMemberName } from './stage-text.ts';
  import { splitName } from './name-lines.ts';
  import { listCardWarnings } from './stage-harms.ts';

  type Props = {
    client: StageProducer | StageConsumerGroup;
    /** The names of all clients in the same column. */
    names: readonly string[];
    box: Box;
    focus: number | null;
    isMisdirected: boolean;
  };
  const { client, names, box, focus, isMisdirected }: Props = $props();

  /** A backlog or lag of this many records fills half of the bar. */
  const halfBarRecords = 300;
  const producer = $derived('backlog' in client ? client : null);
  const queued = $derived('backlog' in client ? client.backlog : client.lag);
  const isStalled = $derived((producer?.stalledMs ?? 0) > 0);
  const warnings = $derived(listCardWarnings(client));
  const lost = $derived(producer?.lost ?? null);
  const isEstimated = $derived('isEstimated' in client && client.isEstimated && (client.perSecond ?? 0) > 0);
  const observed = $derived(producer?.observed);
  const recent = $derived(producer?.recent);
  /** Errors whose records were accepted in a retry need no attention. */
  const mayHaveFailed = $derived(
    formatRejected(observed ? [observed] : [], recent) !== null || recent?.areFailedSendsUnknown === true,
  );
  const members = $derived('members' in client ? client.members : []);
  const rowCount = $derived(
    Math.max(
      0,
      Math.floor((box.height - clientHeights.group - extraHeightOf(client, box.width)) / clientHeights.member),
    ),
  );
  const shownMembers = $derived(members.slice(0, members.length > rowCount ? Math.max(0, rowCount - 1) : rowCount));
  const rowHeight = 16;
  const spareRows = $derived(Math.max(0, Math.floor((box.height - 44) / rowHeight)));
  const hasLoss = $derived(lost !== null && lost.most !== 0);
  /** The name gets its room first, except for one row if the client has a loss or a warning. */
  const nameLines = $derived(
    splitName(client.name, box.width, Math.min(3, spareRows + (hasLoss || warnings.length > 0 ? 0 : 1)), names),
  );
  /** The room for rows below the name and the rate. */
  const noteCount = $derived(spareRows - nameLines.length + 1);
  /** The rows that fit, chosen in order of importance. */
  const shown = $derived.by(() => {
    const wanted = {
      loss: hasLoss,
      ...Object.fromEntries(warnings.map((warning) => [warning, true])),
      misdirected: isMisdirected,
      blocked: Boolean(observed) && isStalled && client.perSecond !== 0,
      queue: queued !== null || producer === null,
      errors: mayHaveFailed || (observed?.failedRequests ?? 0) > 0,
      detail: warnings.length === 0 || members.length === 0,
      wasBlocked: !isStalled && recent?.wait !== undefined,
      noLoss: lost !== null && !hasLoss && warnings.length === 0,
    };
    return new Set(
      Object.entries(wanted)
        .flatMap(([row, isWanted]) => (isWanted ? row : []))
        .slice(0, noteCount),
    );
  });
</script>

<div
  class={[
    'client',
    {
      stalled: isStalled || warnings.length > 0,
      paused: isStalled && client.perSecond === 0,
      misdirected: isMisdirected,
      loser: hasLoss,
    },
  ]}
  aria-hidden="true"
  style:left="{box.x}px"
  style:top="{box.y}px"
  style:width="{box.width}px"
  style:height="{box.height}px"
>
  <div class="name" data-tip={splitName(client.name, box.width).length > 1 ? client.name : undefined}>
    {#each nameLines as line, index (index)}<span class="truncate keep-end"><bdi>{line}</bdi></span>{/each}
  </div>
  {#if shown.has('detail')}<div class="detail truncate">{client.detail}</div>{/if}
  <div class="rate">
    {#if producer && isStalled && client.perSecond === 0}
      <small>{producer.isSlow ? 'slow' : 'paused'}</small> {formatDuration(producer.stalledMs)}
    {:else}
      {isEstimated ? '≈ ' : ''}{formatRate(client.perSecond)} <small>records/s</small>
    {/if}
  </div>
  {#if shown.has('queue')}
    <div class="queue">
      <span>{producer ? 'backlog' : 'lag'} <b>{queued === null ? '—' : formatCompactNumber(queued)}</b></span>
      <span class="bar"><i style:scale="{(queued ?? 0) / ((queued ?? 0) + halfBarRecords)} 1"></i></span>
    </div>
  {/if}
  {#if observed && shown.has('errors')}
    <div
      class={['truncate', { problem: mayHaveFailed || isStalled }]}
      data-tip={observed.lastError &&
        `${plural(observed.failedRequests, 'failed request')}, including those that were retried. Last error: ${observed.lastError}`}
    >
      {formatProducerErrors([observed], recent)}
    </div>
  {/if}
  {#each warnings.filter((each) => shown.has(each)) as warning (warning)}<div
      class="warning truncate"
      data-tip={warning}
    >
      {warning}
    </div>{/each}
  {#if shown.has('misdirected')}<div class="warning">to the old leader</div>{/if}
  {#if producer && shown.has('blocked')}
    <div class="problem truncate" data-tip="Writes to some partitions have been paused for this long">
      {observed?.isBlockAssumed ? 'maybe paused' : 'paused'}
      {formatDuration(producer.stalledMs)}
    </div>
  {/if}
  {#if shown.has('wasBlocked')}
    <div class="problem truncate" data-tip="The longest wait in the last failure, which has ended">{recent?.wait}</div>
  {/if}
  {#if shownMembers.length > 0}
    <div class="members">
      {#each shownMembers as member, index (index)}
        {const { name, partitions } = $derived(member)}
        <div class={['member', { problem: name === null, owner: focus !== null && partitions.includes(focus) }]}>
          <span class="truncate keep-end" data-tip={name}><bdi>{formatMemberName(member)}</bdi></span><b
            class="truncate"
          >
            {formatPartitions(partitions)}
          </b>
        </div>
      {/each}
      {#if shownMembers.length < members.length}<div>and {members.length - shownMembers.length} more</div>{/if}
    </div>
  {/if}
  {#if lost !== null && (shown.has('loss') || shown.has('noLoss'))}
    {const count = $derived(isUnknown(lost) ? 'unknown' : formatInterval(lost, formatCount))}
    <div
      class="losses truncate"
      data-tip={producer?.lostPeriod && `Acknowledged, then lost ${producer.lostPeriod}: ${count}`}
    >
      {lost.most === 0 ? '✓ none lost' : isUnknown(lost) ? 'losses unknown' : `${count} lost`}
    </div>
  {/if}
</div>

<style>
  .client {
    position: absolute;
    display: flex;
    flex-direction: column;
    justify-content: center;
    padding: 0 10px;
    border-radius: 8px;
    background: var(--surface-2);
    outline: 1px solid var(--line-strong);
    outline-offset: -1px;
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-2);
    white-space: nowrap;
  }
  .client > div {
    flex: none;
  }
  .queue {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .bar {
    flex: 1;
  }
  .name {
    display: grid;
    font-size: var(--size-body);
    font-weight: 600;
    font-variant-numeric: normal;
    color: var(--text-1);
  }
  .rate {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
    color: var(--text-1);
  }
  small {
    font-size: var(--size-caption);
    font-weight: 400;
    color: var(--text-2);
  }
  b {
    font-weight: 550;
    color: var(--text-1);
  }
  .bar,
  i {
    display: block;
    height: 4px;
    border-radius: 2px;
    background: var(--surface-3);
  }
  i {
    background: var(--text-3);
    transform-origin: left;
  }
  /* A card that states its pause needs no outline, which would compete with the color of lost records. */
  .stalled:not(.paused, .misdirected) {
    outline-color: var(--degraded);
  }
  .stalled .rate {
    color: var(--degraded-text);
  }
  .members {
    margin-top: 6px;
  }
  .member {
    display: flex;
    justify-content: space-between;
    gap: 6px;
    margin-inline: -5px;
    padding: 1px 5px;
    border-radius: var(--radius-control);
  }
  .member b {
    flex: none;
    max-width: 60%;
  }
  .owner {
    background: var(--accent-soft);
  }
  .problem,
  .problem b {
    font-weight: 550;
    color: var(--degraded-text);
  }
  .client.misdirected {
    outline: 2px solid var(--lost);
  }
  .warning {
    font-weight: 600;
    color: var(--lost-text);
  }
  .loser .losses {
    margin: 2px -6px 0;
    border-radius: var(--radius-control);
    background: var(--lost-text);
    color: var(--surface-1);
    font-weight: 650;
    text-align: center;
  }
</style>
