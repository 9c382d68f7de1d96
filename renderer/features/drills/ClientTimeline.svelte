<!-- The timeline below the sentence of a result or a verdict, with the pauses and losses of each affected client. -->
<script lang="ts">
  import type { ClientLanes } from '../../../main/wording/client-lanes.ts';

  const { timeline }: { timeline: ClientLanes } = $props();
  const { lanes, failures, origin, axis, note } = $derived(timeline);
</script>

{#if lanes.length > 0}
  <div class="timeline">
    <table aria-label="Affected clients">
      <thead>
        <tr>
          <th scope="col">Client</th>
          <td class="axis" style:--origin="{origin}%"><span>{axis[0]}</span>{axis[1]}</td>
          <th scope="col" class="paused" data-tip="The longest period in which the client waited">Paused</th>
          <th scope="col" data-tip="Lost records were acknowledged, and are not in the log">Records</th>
        </tr>
      </thead>
      <tbody>
        {#each lanes as { label, bars, paused, loss, hasLoss, effects }, index (index)}
          <tr>
            <th scope="row" class="truncate" data-tip={label}>{label}</th>
            <td class="track">
              {#each bars as { left, width, bound }, bar (bar)}
                <i class={bound} style:left="{left}%" style:width="{width}%"></i>
              {/each}
              {#each failures as left (left)}<u style:left="{left}%"></u>{/each}
            </td>
            <td class="paused">{paused}</td>
            <td><span class:lost={hasLoss}>{loss}</span>{(loss ? ['', ...effects] : effects).join(', ')}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if note}<p>{note}</p>{/if}
  </div>
{/if}

<style>
  .timeline {
    min-width: 0;
    font-size: var(--size-table);
    line-height: var(--lane-height, 16px);
  }
  /* The track takes the width that the text leaves, and only then do the effects wrap. */
  table {
    display: grid;
    grid-template-columns: fit-content(min(320px, 38%)) minmax(90px, 1fr) max-content minmax(64px, auto);
    column-gap: 12px;
  }
  thead,
  tbody,
  tr {
    display: contents;
  }
  th,
  td {
    min-width: 0;
    padding: 0;
    text-align: left;
    font-weight: 400;
  }
  thead,
  p {
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-2);
  }
  .axis {
    display: flex;
    white-space: nowrap;
  }
  /* This spacer shrinks if the two labels would overlap. */
  .axis::before {
    content: '';
    flex: 0 1 var(--origin);
  }
  .axis span {
    margin-right: auto;
    padding-right: 4px;
  }
  .track {
    position: relative;
    height: var(--lane-height, 16px);
    background: linear-gradient(var(--line-strong) 0 0) center / 100% 1px no-repeat;
  }
  i {
    position: absolute;
    top: calc(50% - 4px);
    height: 8px;
    min-width: 2px;
    border-radius: 2px;
    background: var(--degraded);
  }
  /* A pause that may be longer fades out, and one that may be shorter is hollow. */
  .minimum {
    mask-image: linear-gradient(to left, #0003, #000 min(24px, 50%));
  }
  .maximum {
    background: var(--degraded-soft);
    box-shadow: inset 0 0 0 1px var(--degraded);
  }
  u {
    position: absolute;
    inset-block: 0;
    border-left: 1px solid var(--text-2);
  }
  .paused {
    text-align: right;
  }
  .lost {
    font-weight: 600;
    color: var(--lost-text);
  }
</style>
