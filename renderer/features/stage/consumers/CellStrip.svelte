<!-- A row of cells. All cells of one kind are a single path, so that an update changes only a few attributes. -->
<script lang="ts">
  import { type CellKind, cellPitch } from './offset-cells.ts';

  const { cells, height, pitch = cellPitch }: { cells: readonly CellKind[]; height: number; pitch?: number } = $props();

  const paths = $derived.by(() => {
    const byKind = new Map<CellKind, string>();
    const [across, down] = [pitch - 6, height - 4];
    const outline = `h${across}q2 0 2 2v${down}q0 2-2 2h-${across}q-2 0-2-2v-${down}q0-2 2-2`;
    for (const [index, kind] of cells.entries())
      byKind.set(kind, `${byKind.get(kind) ?? ''}M${index * pitch + 3} 0${outline}`);
    return [...byKind];
  });
</script>

<svg width={cells.length * pitch} {height} aria-hidden="true">
  {#each paths as [kind, d] (kind)}<path class={kind} {d} />{/each}
</svg>

<style>
  svg {
    display: block;
    flex: none;
    overflow: visible;
  }
  .empty {
    fill: var(--surface-2);
  }
  .committed {
    fill: var(--line-strong);
  }
  .processed,
  .copied {
    fill: var(--ok);
  }
  .fetched {
    fill: var(--accent);
  }
  .uncommitted {
    fill: var(--degraded-soft);
    stroke: var(--degraded);
  }
  .waiting,
  .paused {
    fill: var(--degraded);
  }
  .skipped,
  .deleted,
  .stuck {
    fill: var(--lost);
  }
  .repeated {
    fill: var(--frozen);
  }
  .aborted {
    fill: none;
    stroke: var(--text-3);
    stroke-dasharray: 3 2;
  }
  .open {
    fill: var(--ok-soft);
    stroke: var(--ok);
  }
</style>
