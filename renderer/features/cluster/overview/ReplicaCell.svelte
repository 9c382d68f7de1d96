<!--
  One replica's cell in the partition table. It shows the replica's status, its log end offset and its lag behind the
  leader.
-->
<script lang="ts">
  import type { PartitionView, ReplicaView } from '../../../../main/contract/views.ts';
  import { getModel } from '../../../state/context.ts';
  import { replicaLag } from '../../../state/replica-rows.ts';
  import { formatBytes, formatCount, formatCompactNumber, unknownValueText } from '../../../text/format.ts';
  import {
    incomingReplicaStyle,
    deadLeaderStyle,
    frozenLeaderStyle,
    frozenReplicaStyle,
    type StatusStyle,
    replicaStatusStyles,
  } from '../../../state/status-styles.ts';
  import { flashOnChange } from '../../../ui/flash.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { findReplicaMark, markStyles } from '../../stage/model/replica-marks.ts';

  type Props = {
    partition: PartitionView;
    replica: ReplicaView;
    id: string;
    active: boolean;
    columnIndex: number;
    preferred: boolean;
    /** Whether the broker's process is suspended, as with SIGSTOP. */
    frozen: boolean;
    onopen: (element: HTMLElement) => void;
  };
  const { partition, replica, id, active, columnIndex, preferred, frozen, onopen }: Props = $props();

  const model = getModel();
  const isExternal = $derived(model.current.facts.external !== null);
  const kind = $derived.by(() => {
    if (replica.state === 'offline') {
      if (partition.leader === replica.brokerId) return 'dead-leader';
      // The metadata calls every replica of a fenced broker offline, although that broker can still be running.
      const mark = findReplicaMark(model.current, partition, replica.brokerId);
      if (mark === 'old-leader' || mark === 'losing') return mark;
      return mark === 'out-of-sync' ? 'lagging' : 'offline';
    }
    if (replica.state === 'lagging' && partition.move?.adding.includes(replica.brokerId)) return 'copying';
    if (!frozen) return replica.state;
    return replica.state === 'leader' ? 'frozen-leader' : 'frozen';
  });
  const statusStyle = $derived(statusStyleOf(kind));

  function statusStyleOf(replicaKind: typeof kind): StatusStyle {
    if (replicaKind === 'dead-leader') return deadLeaderStyle;
    if (replicaKind === 'old-leader' || replicaKind === 'losing') return markStyles[replicaKind];
    if (replicaKind === 'copying') return incomingReplicaStyle;
    if (replicaKind === 'frozen-leader') return frozenLeaderStyle;
    return replicaKind === 'frozen' ? frozenReplicaStyle : replicaStatusStyles[replicaKind];
  }
  const lag = $derived(replica.state === 'leader' ? null : replicaLag(partition, replica));
  const lagText = $derived(
    lag !== null && lag > 0 ? `−${lag < 10_000 ? formatCount(lag) : formatCompactNumber(lag)}` : '',
  );
  /**
   * Whether the replica reports a longer log than the leader does. This can happen if the replica has diverged and has
   * not truncated its log yet.
   */
  const isAhead = $derived((replica.logEndOffset ?? 0) > (partition.logEndOffset ?? Infinity));
  /** The accessible name must contain the visible text in one piece, so the explanation follows both figures. */
  const figuresLabel = $derived(lagText === '' ? '(log end)' : `${lagText} (log end, and records behind the leader)`);
  const tip = $derived(
    [
      `${partition.topic}-${partition.partition} on broker ${replica.brokerId}: ${statusStyle.word}${preferred ? ', preferred leader' : ''}`,
      statusStyle.meaning,
      isExternal && replica.state !== 'leader'
        ? `Log end ${formatCount(replica.logEndOffset)}`
        : `Log end ${formatCount(replica.logEndOffset)} · high watermark ${formatCount(replica.highWatermark)}`,
      lag === null
        ? ''
        : lag > 0
          ? `${formatCount(lag)} behind the leader`
          : isAhead
            ? 'Longer than the leader’s log: any diverged records will be truncated'
            : 'Caught up with the leader',
      replica.sizeBytes === null ? '' : `${formatBytes(replica.sizeBytes)} on disk`,
      isExternal ? 'As reported to clients, at the last poll' : 'Sampled from the broker’s own report',
    ]
      .filter(Boolean)
      .join('\n'),
  );
</script>

<!-- The grid handles the keyboard through aria-activedescendant, so a cell only needs a click handler. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
<div
  {id}
  role="gridcell"
  aria-colindex={columnIndex}
  aria-label="Broker {replica.brokerId}: {statusStyle.word}, {formatCount(replica.logEndOffset)} {figuresLabel}"
  class={['cell', kind, { active }]}
  data-tip={tip}
  onclick={(event) => onopen(event.currentTarget)}
  {@attach flashOnChange(() => statusStyle.word, 'var(--accent)')}
>
  <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} />
  <span class="word"><span>{statusStyle.word}</span></span>
  <span class="end">{replica.logEndOffset === null ? unknownValueText : formatCount(replica.logEndOffset)}</span>
  <span class="behind">{lagText}</span>
</div>

<style>
  .cell {
    display: grid;
    /* In a narrow cell, the status label shrinks so that the offset is not cut off. The icon still shows the status. */
    grid-template-columns: 12px minmax(0, 1fr) auto 34px;
    align-items: center;
    gap: 3px;
    padding: 0 4px 0 6px;
    min-width: 0;
    border-left: 2px solid transparent;
    overflow: hidden;
    white-space: nowrap;
  }
  .cell:hover {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  .cell.active {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  /*
   * Hide a status label that does not fit. The whole label wraps onto a second line, which is outside the visible 16px.
   */
  .word {
    height: 16px;
    color: var(--text-2);
    overflow: hidden;
    white-space: normal;
  }
  .word::before {
    content: '';
    display: inline-block;
    width: 1px;
  }
  .word > span {
    display: inline-block;
    white-space: nowrap;
  }
  .end {
    text-align: right;
    font-weight: 450;
  }
  .behind {
    color: var(--text-3);
    font-size: var(--size-caption);
    text-align: right;
  }
  .leader {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
  .leader .word {
    color: var(--accent-text);
    font-weight: 550;
  }
  .lagging,
  .old-leader {
    background: repeating-linear-gradient(135deg, var(--hatch) 0 4px, transparent 4px 9px);
    border-left-color: var(--degraded);
  }
  .old-leader .word,
  .lagging .word,
  .lagging .behind {
    color: var(--degraded-text);
  }
  .offline,
  .dead-leader {
    border-left: 2px dashed var(--lost);
  }
  .losing .word,
  .offline .word,
  .dead-leader .word {
    color: var(--lost-text);
  }
  .dead-leader,
  .frozen-leader {
    grid-template-columns: 12px minmax(0, 1fr) auto auto;
  }
  /*
   * The labels of these two statuses have two words. Cut them off with an ellipsis instead of hiding them, because the
   * first word is still informative.
   */
  .dead-leader .word > span,
  .frozen-leader .word > span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .dead-leader .word::before,
  .frozen-leader .word::before {
    display: none;
  }
  .losing,
  .dead-leader {
    background: var(--lost-soft);
  }
  .frozen,
  .frozen-leader {
    border-left-color: var(--frozen);
  }
  .frozen-leader {
    background: var(--frozen-soft);
  }
  .frozen .word,
  .frozen-leader .word {
    color: var(--frozen-text);
  }
  .dead-leader .word,
  .frozen-leader .word {
    font-weight: 550;
  }
  .offline .end,
  .offline .behind,
  .dead-leader .end,
  .dead-leader .behind {
    color: var(--text-3);
  }
</style>
