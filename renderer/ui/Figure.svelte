<!-- A figure in large type. A zero or an unknown value is quiet, so that the figures that matter stand out. -->
<script lang="ts">
  type Props = {
    value: string;
    /** Small words before the value, such as "at least". */
    bound?: string | undefined;
    tone?: 'degraded' | 'lost' | undefined;
  };
  const { value, bound, tone }: Props = $props();
  const isQuiet = $derived(/^(0( (of )?\S+)?|—|unknown)$/.test(value));
</script>

<span class={['figure', tone ?? '', { quiet: isQuiet }]}>
  {#if bound}<small>{`${bound} `}</small>{/if}{value}
</span>

<style>
  .figure {
    font-size: var(--size-figure);
    line-height: 28px;
    font-weight: 600;
    letter-spacing: -0.01em;
    white-space: nowrap;
  }
  small {
    font-size: var(--size-table);
    font-weight: 400;
    letter-spacing: 0;
  }
  .quiet {
    font-weight: 400;
    color: var(--text-3);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
