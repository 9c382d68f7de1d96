<!-- Lists what a project file, an exported cluster or a drill would do outside its cluster. -->
<script lang="ts">
  /** With `hasCommands`, the lines keep their case and spacing, because they begin with a service's name. */
  const { risks, hasCommands = false }: { risks: readonly string[]; hasCommands?: boolean | undefined } = $props();
</script>

<ul class={['consequences', { commands: hasCommands }]}>
  {#each risks as risk, index (index)}<li>{risk}</li>{/each}
</ul>

<style>
  li {
    overflow-wrap: anywhere;
  }

  .commands li {
    font-family: var(--font-mono);
    font-size: var(--size-table);
    white-space: pre-wrap;
  }

  ul:not(.commands) li::first-letter {
    text-transform: uppercase;
  }
</style>
