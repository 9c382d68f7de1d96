<!-- Compares the replicas' logs by their leader epochs and log end offsets. -->
<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { ReplicaLogView, SegmentEndpointOutputs } from '../../../../main/contract/endpoints/segments.ts';
  import type { PartitionView } from '../../../../main/contract/views.ts';
  import { replicaLag } from '../../../state/replica-rows.ts';
  import { formatBytes, formatCount, plural } from '../../../text/format.ts';
  import { replicaStatusStyles } from '../../../state/status-styles.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import EpochMark from '../../../ui/EpochMark.svelte';
  import { buildLeaderEpochRows, leaderEpochSpans } from './lineage.ts';
  import RackName from '../RackName.svelte';

  type Props = {
    view: PartitionView;
    answer: SegmentEndpointOutputs['partition.replicas'] | null;
    refusal: ErrorResponse | null;
    onreload: () => void;
  };
  const { view, answer, refusal, onreload }: Props = $props();

  const logs = $derived(answer?.replicas ?? []);
  const logOf = (brokerId: number): ReplicaLogView | null => logs.find((log) => log.brokerId === brokerId) ?? null;
  const rows = $derived(buildLeaderEpochRows(logs, view.replicas));
  const start = $derived(view.logStartOffset ?? 0);
  const end = $derived(Math.max(start + 1, ...view.replicas.map((replica) => replica.logEndOffset ?? 0)));
  // The offset at which the right half of the bar starts. Replicas differ at the end of the log, so the right half
  // shows only the newest tenth of the log (at least 20 offsets). A log of 20 offsets or fewer is spread over the whole
  // bar.
  const tailStartOffset = $derived(Math.max(start, Math.floor(end - Math.max(20, (end - start) / 10))));
  function share(offset: number): number {
    const inTail = end === tailStartOffset ? 0 : (offset - tailStartOffset) / (end - tailStartOffset);
    if (offset >= tailStartOffset)
      return (tailStartOffset > start ? 50 : 0) + Math.min(1, inTail) * (tailStartOffset > start ? 50 : 100);
    return ((offset - start) / Math.max(1, tailStartOffset - start)) * 50;
  }
</script>

<Toolbar label="Replicas">
  <span class="words">
    Colors are leader epochs, from each replica’s leader-epoch-checkpoint. Log ends and high watermarks are live.
    {#if tailStartOffset > start}The right half shows the newest {formatCount(end - tailStartOffset)} offsets.{/if}
  </span>
  <span class="space"></span>
  <Button size="small" onclick={onreload}>Refresh</Button>
</Toolbar>
<!-- A scrollable region must be focusable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="page" tabindex="0" role="region" aria-label="Replicas of {view.topic}-{view.partition}">
  {#if refusal && !answer}<RefusalBox {refusal} />{/if}
  <section class="lines" aria-label="Logs of the replicas">
    {#each view.replicas as replica (replica.brokerId)}
      {const log = $derived(logOf(replica.brokerId))}
      {const statusStyle = $derived(replicaStatusStyles[replica.state])}
      {const behind = $derived(replicaLag(view, replica))}
      <div class="who">
        <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} /><strong>
          Broker {replica.brokerId}
        </strong><RackName brokerId={replica.brokerId} /><span>{statusStyle.word}</span>
      </div>
      <div class="bar">
        {#if log}
          {#each leaderEpochSpans(log, start, replica.logEndOffset ?? start) as span (span.from)}
            <div
              class="span"
              style:left="{share(span.from)}%"
              style:width="{share(span.to) - share(span.from)}%"
              style:--colour="var(--epoch-{((span.epoch % 6) + 6) % 6})"
              data-tip="Epoch {span.epoch}: offsets {formatCount(span.from)} to {formatCount(span.to - 1)}"
            >
              <span class="truncate">{span.epoch}</span>
            </div>
          {/each}
        {/if}
        {#if replica.highWatermark !== null}
          <i
            class="mark"
            style:left="{share(replica.highWatermark)}%"
            data-tip="High watermark on broker {replica.brokerId}: {formatCount(replica.highWatermark)}"
          ></i>
        {/if}
      </div>
      <div class="ends">
        <b>{formatCount(replica.logEndOffset)}</b>
        {#if behind}<span class="behind">−{formatCount(behind)}</span>{/if}
      </div>
    {/each}
    <span></span>
    <div class="axis">
      <span>{formatCount(start)}</span>{#if tailStartOffset > start}
        <span class="middle">
          {formatCount(tailStartOffset)}
        </span>
      {/if}<span>{formatCount(end)}</span>
    </div>
    <span class="caption">log end</span>
  </section>

  <section aria-labelledby="epochs-title">
    <h2 id="epochs-title">Leader epochs</h2>
    <p>
      The start offset of each epoch. A returning follower names its last epoch in an ordinary fetch. If its log has
      diverged, the response says where to truncate it. Logs have diverged if they assign the same offset to different
      epochs.
    </p>
    <table class="plain-table">
      <thead>
        <tr>
          <th scope="col">Epoch</th>
          {#each view.replicas as replica (replica.brokerId)}
            <th scope="col" class="end">Broker {replica.brokerId} from</th>
          {/each}
          <th scope="col"><span class="visually-hidden">Agreement</span></th>
        </tr>
      </thead>
      <tbody>
        {#each rows as row (row.epoch)}
          <tr class={{ disagrees: row.disagrees }}>
            <th scope="row"><EpochMark epoch={row.epoch} /></th>
            {#each view.replicas as replica (replica.brokerId)}
              <td class="end">{formatCount(row.starts.get(replica.brokerId) ?? null)}</td>
            {/each}
            <td>
              {#if row.disagrees}<Badge tone="lost">logs have diverged</Badge>{/if}
            </td>
          </tr>
        {:else}
          <tr>
            <td colspan={view.replicas.length + 2} class="none">No epochs: nothing was written yet.</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>

  <section aria-labelledby="disk-title">
    <h2 id="disk-title">On disk</h2>
    <table class="plain-table">
      <thead>
        <tr>
          <th scope="col">Replica</th>
          <th scope="col" class="end" data-tip="Size of the .log files">Log</th>
          <th scope="col" class="end">Segments</th>
          <th scope="col" class="end" data-tip="log-start-offset-checkpoint">Log start</th>
          <th scope="col" class="end" data-tip="recovery-point-offset-checkpoint: everything before it is flushed">
            Recovery point
          </th>
          <th scope="col" class="end" data-tip="replication-offset-checkpoint: written every few seconds">
            High watermark
          </th>
          <th scope="col">Directory</th>
        </tr>
      </thead>
      <tbody>
        {#each logs as log (log.brokerId)}
          <tr>
            <th scope="row">Broker {log.brokerId}</th>
            <td class="end">{formatBytes(log.logBytes)}</td>
            <td class="end">{formatCount(log.segmentCount)}</td>
            <td class="end">{formatCount(log.checkpoints.logStartOffset)}</td>
            <td class="end">{formatCount(log.checkpoints.recoveryPoint)}</td>
            <td class="end">{formatCount(log.checkpoints.highWatermark)}</td>
            <td
              class="mono path truncate"
              data-tip="{log.directory}&#10;{log.problem ?? plural(log.files.length, 'file')}"
            >
              {log.problem ?? log.directory}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
</div>

<style>
  .words {
    padding-left: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
  .page {
    display: grid;
    gap: 24px;
    align-content: start;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 16px;
    background: var(--surface-1);
  }
  .page:focus-visible {
    outline-offset: -2px;
  }
  .lines {
    display: grid;
    grid-template-columns: 150px minmax(0, 1fr) 110px;
    gap: 8px 16px;
    align-items: center;
    font-size: var(--size-table);
  }
  .who,
  .ends {
    display: flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
    color: var(--text-2);
  }
  strong,
  .ends b {
    font-weight: 600;
    color: var(--text-1);
  }
  .behind {
    color: var(--degraded-text);
  }
  .bar {
    position: relative;
    height: 28px;
    border-radius: var(--radius-control);
    background: var(--surface-2);
  }
  .span {
    position: absolute;
    inset-block: 3px;
    display: grid;
    place-items: center;
    border: 1px solid var(--colour);
    border-radius: 3px;
    background: color-mix(in srgb, var(--colour) 22%, var(--surface-1));
    color: var(--colour);
    font-size: var(--size-caption);
    font-weight: 600;
    overflow: hidden;
  }
  .mark {
    position: absolute;
    inset-block: 0;
    width: 2px;
    margin-left: -1px;
    background: var(--text-1);
  }
  .axis {
    display: flex;
    justify-content: space-between;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  h2 {
    font-size: var(--size-body);
    font-weight: 600;
  }
  p {
    max-width: 720px;
    margin: 2px 0 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  th,
  td {
    white-space: nowrap;
  }
  .path {
    max-width: 420px;
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  .none {
    color: var(--text-3);
  }
  .disagrees td {
    color: var(--lost-text);
  }
</style>
