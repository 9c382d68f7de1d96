<!-- Edits the headers of a record in the Produce dialog. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import X from '@lucide/svelte/icons/x';
  import type { EncoderName } from '../../../../main/serde/decoders/decoders.ts';
  import { formatBytes } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import {
    emptyKeyOrValueDraft,
    encoderChoices,
    isTooLargeToEdit,
    type KeyOrValueDraft,
    type RecordDraft,
  } from '../record-draft.ts';

  type Props = { form: RecordDraft; problem: string | undefined };
  let { form = $bindable(), problem }: Props = $props();

  const hasSchemaHeader = ({ isNull, schema, naming: schemaIdLocation }: KeyOrValueDraft): boolean =>
    !isNull && schema !== null && schemaIdLocation === 'header';
</script>

<fieldset>
  <legend>Headers</legend>
  {#each form.headers as header, index (index)}
    {#if header.names}
      {#if hasSchemaHeader(form[header.names])}
        <p class="header caption"><span class="mono">{header.key}</span> identifies the schema of the {header.names}</p>
      {/if}
    {:else}
      <div class="header">
        <input type="text" aria-label="Name of header {index + 1}" placeholder="name" bind:value={header.key} />
        {#if isTooLargeToEdit(header.value)}
          <span class="space">{formatBytes(header.value.given?.bytes.length ?? 0)}, sent unchanged</span>
        {:else}
          <input
            type="text"
            aria-label="Value of header {index + 1}"
            placeholder={header.value.isNull ? 'null' : 'empty'}
            bind:value={header.value.text}
            oninput={() => (header.value.isNull = false)}
          />
        {/if}
        <select
          aria-label="Value of header {index + 1} as"
          value={header.value.isNull ? 'null' : header.value.encoder}
          onchange={({ currentTarget: { value } }) => {
            header.value.isNull = value === 'null';
            if (value !== 'null') header.value.encoder = value as EncoderName;
          }}
        >
          {#each encoderChoices as one (one.value)}<option value={one.value}>{one.label}</option>{/each}
          <option value="null">null</option>
        </select>
        <IconButton label="Remove header {index + 1}" onclick={() => form.headers.splice(index, 1)}>
          <X size={14} />
        </IconButton>
      </div>
    {/if}
  {/each}
  {#if problem}<span class="problem">{problem}</span>{/if}
  <Button size="small" onclick={() => form.headers.push({ key: '', value: emptyKeyOrValueDraft(false) })}>
    <Plus size={13} /> Header
  </Button>
</fieldset>

<style>
  fieldset {
    border: 0;
    margin: 0;
    padding: 0;
  }
  legend {
    margin-bottom: 4px;
    padding: 0;
    font-weight: 500;
  }
  .header {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-bottom: 4px;
  }
  .header input {
    flex: 1;
    min-width: 0;
  }
  .space {
    flex: 1;
  }
  .problem {
    font-size: var(--size-table);
    color: var(--lost-text);
  }
</style>
