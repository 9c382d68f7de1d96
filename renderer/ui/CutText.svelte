<!--
  Truncates a name before its last hyphen, because the suffix (a partition number, a member id) is what distinguishes
  it from similar names.
-->
<script lang="ts">
  const { text }: { text: string } = $props();
  /**
   * Only names of about this many characters or more are truncated before their last hyphen. Shorter names fit wherever
   * this component is used.
   */
  const longFrom = 24;
  const end = $derived(Math.max(0, text.lastIndexOf('-')));
</script>

{#if text.length < longFrom}<span class="truncate">{text}</span>{:else}
  <!-- Screen readers would read the two spans below as separate words, so give them the full text. -->
  <span class="visually-hidden">{text}</span>
  <span class="cut" aria-hidden="true" data-tip={text}
    ><span class="truncate">{text.slice(0, end)}</span><span class="end">{text.slice(end)}</span></span
  >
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
