<!-- Shows progress as a bar and as text, with an optional Stop button. -->
<script lang="ts">
  import Button from './Button.svelte';

  type Props = { label: string; done: number; of: number; text: string; oncancel?: (() => void) | undefined };
  const { label, done, of, text, oncancel }: Props = $props();
</script>

<div class="progress">
  <progress aria-label={label} value={Math.min(done, of)} max={Math.max(1, of)}></progress>
  <span role="status">{text}</span>
  {#if oncancel}<Button size="small" onclick={oncancel}>Stop</Button>{/if}
</div>

<style>
  .progress {
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 0;
    flex: 1;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  progress {
    appearance: none;
    flex: 1;
    min-width: 80px;
    max-width: 260px;
    height: 6px;
    border: 0;
    border-radius: 3px;
    overflow: hidden;
    background: var(--surface-3);
  }
  progress::-webkit-progress-bar {
    background: var(--surface-3);
  }
  progress::-webkit-progress-value {
    background: var(--accent);
  }
  progress::-moz-progress-bar {
    background: var(--accent);
  }
</style>
