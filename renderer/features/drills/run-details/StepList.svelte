<!-- The steps of a run in order, with their state and result. -->
<script lang="ts">
  import type { DrillStepRecord } from '../../../../main/contract/drill-views.ts';
  import { formatCount } from '../../../text/format.ts';
  import type { GlyphShape, GlyphTone } from '../../../ui/glyph.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';

  type Props = { steps: readonly DrillStepRecord[]; onseek?: (atMs: number) => void };
  const { steps, onseek }: Props = $props();

  function glyph(step: DrillStepRecord): { shape: GlyphShape; tone: GlyphTone } {
    if (step.outcome === 'running') return { shape: 'clock', tone: 'accent' };
    if (step.outcome === 'failed') return { shape: 'cross', tone: 'lost' };
    return { shape: 'disc', tone: step.kind === 'fault' ? 'lost' : 'ok' };
  }
</script>

<ol class="steps" aria-label="Steps">
  {#each steps as step (step.index)}
    {const stepStyle = $derived(glyph(step))}
    <li class={{ running: step.outcome === 'running' }}>
      <StateGlyph shape={stepStyle.shape} tone={stepStyle.tone} />
      <span class="what">
        {#if onseek}
          <button type="button" onclick={() => onseek(step.startMs)}>
            {step.text}
          </button>
        {:else}
          {step.text}
        {/if}
        {#if step.detail !== ''}<span class="detail">{step.detail}</span>{/if}
      </span>
      <span class="took">{step.endMs === null ? '…' : `${formatCount(Math.round(step.endMs - step.startMs))} ms`}</span>
    </li>
  {/each}
</ol>

<style>
  .steps {
    padding: 4px 16px 12px;
    font-size: var(--size-table);
    line-height: 16px;
  }
  li {
    display: flex;
    gap: 8px;
    padding: 4px 0;
    align-items: baseline;
  }
  .running .what {
    font-weight: 550;
  }
  .what {
    flex: 1;
    min-width: 0;
  }
  button {
    text-align: left;
    border-radius: 2px;
  }
  button:hover {
    text-decoration: underline;
  }
  .detail {
    display: block;
    color: var(--text-2);
    font-weight: 400;
  }
  .took {
    color: var(--text-2);
    white-space: nowrap;
  }
</style>
