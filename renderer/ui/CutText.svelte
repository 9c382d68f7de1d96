<!--
  Shows a long name with an ellipsis in the middle, keeping its last part. That suffix, such as a partition number,
  distinguishes similar names.
-->
<script lang="ts">
  const { text }: { text: string } = $props();
  /**
   * Names with at least this many characters keep their suffix visible when truncated. Shorter names are rendered as
   * ordinary text.
   */
  const longTextLengthMin = 16;
  const suffixLengthMax = 9;
  const suffixStart = $derived(Math.max(text.lastIndexOf('-'), text.lastIndexOf('.'), text.length - suffixLengthMax));
</script>

{#if text.length < longTextLengthMin}
  <span class="truncate">{text}</span>
{:else}
  <!--
    This hidden copy lets screen readers read the name as one word. They would read the two spans below separately.
  -->
  <span class="visually-hidden">{text}</span>
  <span class="cut" aria-hidden="true" data-tip={text}>
    <span class="truncate">{text.slice(0, suffixStart)}</span><span class="end">{text.slice(suffixStart)}</span>
  </span>
{/if}

<style>
  .cut {
    display: flex;
    min-width: 0;
  }
  .end {
    flex: none;
  }
</style>
