<!--
  A table cell that shows one field of a message, such as `value.customer.id`. It is empty if the field is missing.
-->
<script lang="ts">
  import type { MessageView } from '../../../../main/contract/endpoints/messages.ts';
  import ColoredText from '../../../ui/ColoredText.svelte';
  import { excerptAtMatch } from '../message-parts.ts';
  import { fieldValue, parseFieldPath } from './field-columns.ts';

  const { message, field, search }: { message: MessageView; field: string; search: string } = $props();
  const path = $derived(parseFieldPath(field));
  const value = $derived(path && fieldValue(message, path));
</script>

{#if value?.kind === 'text'}<span class="mono truncate">
    <ColoredText text={excerptAtMatch(value.text, search) ?? value.text} {search} />
  </span>{:else if value?.kind === 'unknown'}<i data-tip="Too large for the list, or not decoded. Open the record.">
    unknown
  </i>{/if}

<style>
  i {
    color: var(--text-2);
  }
</style>
