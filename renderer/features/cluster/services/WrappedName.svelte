<!-- The name of a service or a topic. It wraps at its separators, and a very long one ends after the third line. -->
<script lang="ts">
  const { name }: { name: string } = $props();
  const longNameLengthMin = 30;
</script>

<b data-tip={name.length >= longNameLengthMin ? name : undefined} data-no-terms>
  <bdi>
    {#each name.split(/(?<=[._])/) as part, index (index)}
      {#if index > 0}<wbr />{/if}{part}
    {/each}
  </bdi>
</b>

<style>
  b {
    display: -webkit-box;
    overflow: hidden;
    font-weight: 600;
    line-height: 1.25;
    color: var(--text-1);
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
</style>
