<!-- Chooses the versions of the topic's schemas with which an import encodes plain keys and values. -->
<script lang="ts">
  import Field from '../../../ui/Field.svelte';
  import type { ImportSchemas } from './import-schemas.svelte.ts';

  const { schemas, disabled }: { schemas: ImportSchemas; disabled: boolean } = $props();
</script>

{#each schemas.parts as { part, versions, version } (part)}
  <Field label={part === 'key' ? 'Key schema' : 'Value schema'}>
    {#snippet control(props)}
      <select
        {...props}
        {disabled}
        value={String(version ?? '')}
        onchange={({ currentTarget }) => schemas.choose(part, Number(currentTarget.value) || null)}
      >
        {#each versions as each, at (each)}
          <option value={String(each)}>version {each}{at === 0 ? ' (latest)' : ''}</option>
        {/each}
        <option value="">none</option>
      </select>
    {/snippet}
  </Field>
{/each}
