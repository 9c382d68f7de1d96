<!--
  A small chart of a metric's recent values for a table cell. It is hidden from screen readers, because the numbers are
  shown beside it.
-->
<script lang="ts">
  type Props = {
    /** One value per time step, oldest first. Null marks an unknown value. */
    values: readonly (number | null)[];
    /** Number of time steps across the full width. A shorter series is right-aligned. */
    steps: number;
    /** Maximum of the y axis. Use the same value for all rows, so that they are comparable. */
    most: number;
  };
  const { values, steps, most }: Props = $props();
  const height = 16;
  const path = $derived.by(() => {
    let drawn = '';
    let isOn = false;
    for (const [index, value] of values.entries()) {
      if (value !== null) {
        const x = steps - values.length + index;
        drawn += `${isOn ? 'L' : 'M'}${x} ${(height - 1 - (value / most) * (height - 2)).toFixed(1)}`;
      }
      isOn = value !== null;
    }
    return drawn;
  });
</script>

<svg viewBox="0 0 {steps} {height}" preserveAspectRatio="none" aria-hidden="true"><path d={path} /></svg>

<style>
  svg {
    flex: 1;
    min-width: 0;
    height: 16px;
  }
  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 1.25px;
    vector-effect: non-scaling-stroke;
  }
</style>
