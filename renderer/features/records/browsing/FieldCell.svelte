<!--
  A table cell that shows one field of a message, such as `value.customer.id`. It is empty if the field is missing.
-->
<script lang="ts">
  import type { RecordView } from '../../../../main/contract/endpoints/records.ts';
  import ColoredText from '../../../ui/ColoredText.svelte';
  import { excerptAtMatch } from '../record-parts.ts';
  import { fieldValue, parseFieldPath } from './field-columns.ts';

  type Props = {
    message: RecordView;
    field: string;
    /** The cell shows the first of these texts that it contains. */
    searches: readonly string[];
    keepsEnd: boolean;
  };
  const { message, field, searches, keepsEnd }: Props = $props();
  const textLengthMax = 400;
  const path = $derived(parseFieldPath(field));
  const value = $derived(path && fieldValue(message, path));
</script>

{#if value?.kind === 'text'}
  {const search = $derived(searches.find((each) => excerptAtMatch(value.text, each) !== null) ?? '')}
  <span class={['mono truncate', { 'keep-end': keepsEnd && search === '' && value.text.length <= textLengthMax }]}>
    <bdi dir="ltr">
      <ColoredText text={excerptAtMatch(value.text, search) ?? value.text.slice(0, textLengthMax)} {search} />
    </bdi>
  </span>
{:else if value?.kind === 'unknown'}
  <i data-tip="Too large for the list, or not decoded. Open the record.">unknown</i>
{/if}

<style>
  i {
    color: var(--text-2);
  }
</style>
