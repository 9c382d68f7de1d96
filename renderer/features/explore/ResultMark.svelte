<!-- The icon of a verdict or an expectation, with its meaning for screen readers. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import Clock from '@lucide/svelte/icons/clock';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import X from '@lucide/svelte/icons/x';

  const styles = {
    unsafe: { label: 'Unsafe', icon: X, color: 'var(--lost-text)' },
    broken: { label: 'Failed', icon: X, color: 'var(--lost-text)' },
    weak: { label: 'Weak', icon: TriangleAlert, color: 'var(--degraded-text)' },
    sound: { label: 'Sound', icon: Check, color: 'var(--ok-text)' },
    kept: { label: 'Passed', icon: Check, color: 'var(--ok-text)' },
    undecided: { label: 'Undecided', icon: CircleDashed, color: 'var(--text-2)' },
    pending: { label: 'Simulating', icon: Clock, color: 'var(--text-2)' },
    outdated: { label: 'Earlier result', icon: Clock, color: 'var(--text-2)' },
  } as const;
  const { state, size = 14 }: { state: keyof typeof styles; size?: number } = $props();
  const mark = $derived(styles[state]);
</script>

<span class="mark">
  <mark.icon {size} color={mark.color} strokeWidth={2.5} /><span class="visually-hidden">{mark.label}.</span>
</span>

<style>
  .mark {
    position: relative;
    display: inline-flex;
    vertical-align: -0.17em;
  }
</style>
