<!--
  A Lorenz curve of the partition loads, compared with an even distribution. The same data is available as a table.
-->
<script lang="ts">
  import { formatPercent, plural } from '../../../text/format.ts';
  import { partitionsHoldingHalfTheLoad, rankPartitionsByLoad } from './load-curve.ts';

  type Props = {
    label: string;
    loads: readonly { readonly partition: number; readonly share: number }[];
    /** Available height in pixels. */
    room: number;
  };
  const { label, loads, room }: Props = $props();

  const ranked = $derived(rankPartitionsByLoad(loads));
  const halfLoadPartitions = $derived(partitionsHoldingHalfTheLoad(ranked));
  const maxShare = $derived(Math.max(...ranked.map(({ share }) => share), 0.001));
  let width = $state(400);
  const marginLeft = 48;
  const marginBottom = 22;
  const height = $derived(Math.max(160, Math.min(room - 56, 320)));
  const step = $derived((width - marginLeft - 8) / Math.max(1, ranked.length));
  const x = (rank: number): number => marginLeft + rank * step;
  const y = (share: number): number => 6 + (1 - share) * (height - marginBottom - 6);
  const curve = $derived(
    [`M${x(0)} ${y(0)}`, ...ranked.map(({ cumulative }, rank) => `L${x(rank + 1)} ${y(cumulative)}`)].join(''),
  );
</script>

<figure bind:clientWidth={width}>
  <svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label={label}>
    {#each [0, 0.25, 0.5, 0.75, 1] as share (share)}
      <line class="grid" x1={marginLeft} x2={width - 8} y1={y(share)} y2={y(share)} />
      <text x={marginLeft - 6} y={y(share) + 4} text-anchor="end">{formatPercent(share)}</text>
    {/each}
    {#each ranked as { partition, share }, rank (partition)}
      <rect x={x(rank) + step * 0.15} y={y(share)} width={Math.max(1, step * 0.7)} height={y(0) - y(share)} />
    {/each}
    <path class="gap" d="{curve}L{x(ranked.length)} {y(1)}L{x(0)} {y(0)}z" />
    <line class="even" x1={x(0)} y1={y(0)} x2={x(ranked.length)} y2={y(1)} />
    <path class="curve" d={curve} />
    <text x={x(0)} y={height - 6}>quietest</text>
    <text x={x(ranked.length)} y={height - 6} text-anchor="end">busiest partition</text>
  </svg>
  <figcaption>
    Half of all records are in {plural(halfLoadPartitions.count, 'partition')} of {ranked.length}. Dashed: an even
    share; the busiest has {formatPercent(maxShare)}.
  </figcaption>
</figure>
<details>
  <summary>As a table</summary>
  <table class="plain-table" aria-label={label}>
    <thead>
      <tr>
        <th>Partition</th>
        <th>Share</th>
        <th>Cumulative share</th>
        <th>Even share</th>
      </tr>
    </thead>
    <tbody>
      {#each ranked as { partition, share, cumulative }, rank (partition)}
        <tr>
          <th scope="row">{partition}</th>
          <td>{formatPercent(share)}</td>
          <td>{formatPercent(cumulative)}</td>
          <td>{formatPercent((rank + 1) / ranked.length)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</details>

<style>
  figure {
    min-width: 0;
    margin: 0;
    padding-top: 8px;
  }
  svg {
    display: block;
    max-width: 100%;
  }
  text {
    font-size: var(--size-caption);
    fill: var(--text-3);
  }
  .grid {
    stroke: var(--line);
  }
  rect {
    fill: var(--accent);
    fill-opacity: 0.35;
  }
  .gap {
    fill: var(--degraded);
    fill-opacity: 0.14;
  }
  .even {
    stroke: var(--text-2);
    stroke-dasharray: 4 3;
  }
  .curve {
    fill: none;
    stroke: var(--degraded);
    stroke-width: 2;
  }
  figcaption,
  details {
    padding: 2px 16px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  summary {
    cursor: pointer;
  }
  table {
    margin-top: 4px;
  }
  th,
  td {
    text-align: right;
  }
</style>
