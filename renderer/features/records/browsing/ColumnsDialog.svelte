<!-- A dialog for choosing which message fields are shown as table columns. -->
<script lang="ts">
  import type { RecordView } from '../../../../main/contract/endpoints/records.ts';
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import { BrowsingPreferences } from './browser-memory.ts';
  import { fieldColumnsMax } from './default-columns.ts';
  import { parseFieldPath, suggestFields } from './field-columns.ts';

  const { topic, messages }: { topic: string; messages: readonly RecordView[] } = $props();
  const browsingPreferences = new BrowsingPreferences(getPage().clusterPreferences);

  let open = $state(false);
  let suggestedFields = $state.raw<readonly string[]>([]);
  let checked = $state<string[]>([]);
  let fieldInput = $state('');
  let error = $state<string | null>(null);
  const fields = $derived([...new Set([...checked, fieldInput.trim()])].filter((field) => field !== ''));

  // The dialog can open before the first messages arrive. Later messages do not change the list under the pointer.
  let awaitsRecords = $state(false);
  $effect(() => {
    if (!open || !awaitsRecords || messages.length === 0) return;
    suggestedFields = [...new Set([...suggestedFields, ...suggestFields(messages)])];
    awaitsRecords = false;
  });

  export function show(current: readonly string[]): void {
    awaitsRecords = messages.length === 0;
    checked = [...current];
    suggestedFields = [...new Set([...checked, ...suggestFields(messages)])];
    fieldInput = '';
    error = null;
    open = true;
  }

  function apply(): void {
    if (fieldInput.trim() !== '' && parseFieldPath(fieldInput.trim()) === null) {
      error = 'Enter a path that starts with key, value or headers, such as value.customer.id.';
      return;
    }
    browsingPreferences.setColumns(topic, fields);
    open = false;
  }

  function check(field: string, isChecked: boolean): void {
    checked = suggestedFields.filter((each) => (each === field ? isChecked : checked.includes(each)));
  }
</script>

<Dialog bind:open title="Columns" description="Choose the fields that are shown as columns for {topic}.">
  <DialogForm
    submit="Apply columns"
    disabled={fields.length > fieldColumnsMax}
    onsubmit={apply}
    onclose={() => (open = false)}
  >
    {#if suggestedFields.length > 0}
      <div class="fields" role="group" aria-label="Fields of the loaded records">
        {#each suggestedFields as field (field)}
          <label>
            <input
              type="checkbox"
              bind:checked={() => checked.includes(field), (isChecked) => check(field, isChecked)}
            />
            <span class="mono truncate">{field}</span>
          </label>
        {/each}
      </div>
    {:else}
      <p class="note">The loaded records have no fields or headers.</p>
    {/if}
    <Field label="Another field" hint="for example value.items[0].sku" {error}>
      {#snippet control(props)}
        <input
          {...props}
          class="mono"
          type="text"
          maxlength="300"
          spellcheck="false"
          autocomplete="off"
          bind:value={fieldInput}
        />
      {/snippet}
    </Field>
    {#snippet before()}{fields.length} of at most {fieldColumnsMax}{/snippet}
  </DialogForm>
</Dialog>

<style>
  .fields {
    max-height: 264px;
    padding: 0 4px;
    overflow-y: auto;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 26px;
  }
</style>
