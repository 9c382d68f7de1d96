<!-- Marks the Overview's stage as a past frame, and has the controls of its playback and the way back to the present. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import History from '@lucide/svelte/icons/history';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import type { Rewind } from './rewind.svelte.ts';

  type Props = {
    rewind: Rewind;
    /** The cluster's present monotonic time. */
    nowMs: number;
    onleave: () => void;
  };
  const { rewind, nowMs, onleave }: Props = $props();

  const time = $derived.by(() => {
    const { atMs, timeline } = rewind;
    if (timeline.cause === null) return `${Math.max(0, Math.round((nowMs - timeline.originMs - atMs) / 1000))} s ago`;
    return `${(Math.abs(atMs) / 1000).toFixed(2)} s ${atMs < 0 ? 'before' : 'after'} the failure`;
  });
</script>

<Button size="small" look="primary" onclick={onleave}>Back to live</Button>
<IconButton label={rewind.isPlaying ? 'Pause' : 'Play'} onclick={() => (rewind.isPlaying = !rewind.isPlaying)}>
  {#if rewind.isPlaying}<Pause size={14} />{:else}<Play size={14} />{/if}
</IconButton>
<IconButton repeats label="Previous event" onclick={() => rewind.step(-1)}><ChevronLeft size={16} /></IconButton>
<IconButton repeats label="Next event" onclick={() => rewind.step(1)}><ChevronRight size={16} /></IconButton>
<span class="past"><History size={12} />Past: {time}{rewind.isPlaying && rewind.speed < 1 ? ' · ¼ speed' : ''}</span>

<style>
  .past {
    display: flex;
    flex: none;
    align-items: center;
    gap: 5px;
    height: 22px;
    padding: 0 9px;
    border-radius: 999px;
    background: var(--text-1);
    color: var(--surface-1);
    font-size: var(--size-table);
    font-weight: 600;
  }
</style>
