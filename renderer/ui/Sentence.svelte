<!-- Text that wraps between words, but not at the hyphen of a name or between a number and its unit. -->
<script lang="ts">
  import { splitUnbrokenPhrases } from './unbroken-phrases.ts';

  const { text }: { text: string } = $props();
</script>

{#each splitUnbrokenPhrases(text) as part, index (index)}
  {#if part.isUnbroken}<span>{part.text}</span>{:else}{part.text}{/if}
{/each}

<style>
  span {
    white-space: nowrap;
  }
</style>
