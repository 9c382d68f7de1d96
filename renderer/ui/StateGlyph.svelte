<!--
  Shows a status as a shape, so that it is readable without color. Use it beside a label or inside a labeled element.
-->
<script lang="ts">
  import type { GlyphShape, GlyphTone } from './glyph.ts';

  const { shape, tone, size = 12 }: { shape: GlyphShape; tone: GlyphTone; size?: number } = $props();
</script>

<svg viewBox="0 0 12 12" width={size} height={size} class={tone} aria-hidden="true">
  {#if shape === 'diamond'}
    <path d="M6 .8 11.200 6 6 11.200.8 6z" fill="currentColor" />
  {:else if shape === 'hollow-diamond'}
    <path d="M6 1.500 10.500 6 6 10.500 1.500 6z" fill="none" stroke="currentColor" stroke-width="1.500" />
  {:else if shape === 'disc'}
    <circle cx="6" cy="6" r="3.600" fill="currentColor" />
  {:else if shape === 'half'}
    <circle cx="6" cy="6" r="4" fill="none" stroke="currentColor" stroke-width="1.500" />
    <path d="M6 2a4 4 0 0 0 0 8z" fill="currentColor" />
  {:else if shape === 'ring'}
    <circle
      cx="6"
      cy="6"
      r="4.200"
      fill="none"
      stroke="currentColor"
      stroke-width="1.500"
      stroke-dasharray="2.200 1.600"
    />
  {:else if shape === 'cross'}
    <path d="m2.500 2.500 7 7m0-7-7 7" stroke="currentColor" stroke-width="2" stroke-linecap="round" />
  {:else if shape === 'snow'}
    <path
      d="M6 .8v10.400M1.500 3.400l9 5.200m0-5.200-9 5.200"
      stroke="currentColor"
      stroke-width="1.500"
      stroke-linecap="round"
    />
  {:else if shape === 'square'}
    <rect x="2" y="2" width="8" height="8" rx="1.500" fill="currentColor" />
  {:else if shape === 'clock'}
    <circle cx="6" cy="6" r="4.500" fill="none" stroke="currentColor" stroke-width="1.500" />
    <path d="M6 3.600V6l1.800 1.200" fill="none" stroke="currentColor" stroke-width="1.300" stroke-linecap="round" />
  {:else}
    <path d="M6 1.200 11.200 10.500H.8z" fill="currentColor" />
  {/if}
</svg>

<style>
  svg {
    flex: none;
    display: block;
  }
  .accent {
    color: var(--accent);
  }
  .ok {
    color: var(--ok);
  }
  .degraded {
    color: var(--degraded);
  }
  .lost {
    color: var(--lost);
  }
  .frozen {
    color: var(--frozen);
  }
  .muted {
    color: var(--text-3);
  }
</style>
