<!--
  Selects how a key or value is encoded: as text, a number or raw bytes, or with a schema. The schema can come from the
  registry or be saved in the app.
-->
<script lang="ts">
  import { type SavedSchema, savedSchemaKindLabels } from '../../../../main/serde/decoders/schema-decoders.ts';
  import { encoderChoices, type KeyOrValueDraft } from '../record-draft.ts';
  import { schemaKindLabels } from '../../../text/schema-words.ts';
  import type { ControlProps } from '../../../ui/Field.svelte';
  import type { SubjectChoices } from './subjects-for.ts';

  type Props = {
    part: KeyOrValueDraft;
    subjects: SubjectChoices;
    onschema: (subject: string) => void;
    own: readonly SavedSchema[];
    onown: (schema: SavedSchema) => void;
    /** Called when the user wants to paste a new schema. */
    onpaste: () => void;
    /** Called when the user chooses a format that needs no schema, such as text. */
    onplain: () => void;
    control?: ControlProps;
    label?: string;
  };
  let { part = $bindable(), subjects, onschema, own, onown, onpaste, onplain, control, label }: Props = $props();

  const schemaPrefix = 'schema:';
  const savedSchemaPrefix = 'own:';
  const pasteOptionValue = 'another';
  const offeredSubjects = $derived([
    ...(subjects.topicSubject === null ? [] : [subjects.topicSubject]),
    ...subjects.others,
  ]);
  /**
   * The selected schema. Its subject may not be in `offeredSubjects`, for example when the form was filled from an
   * existing message that uses another topic's schema.
   */
  const current = $derived(part.schema?.schema ?? null);
  const chosen = $derived(
    current === null
      ? part.encoder
      : `${isSavedSchema(current.subject) ? savedSchemaPrefix : schemaPrefix}${current.subject}`,
  );
  const isOffered = $derived(
    current === null ||
      isSavedSchema(current.subject) ||
      offeredSubjects.some(({ subject }) => subject === current.subject),
  );
  /**
   * Whether the selected schema is saved in the app under `name`. A registry subject may have the same name, so also
   * check the version, which is 0 for saved schemas.
   */
  function isSavedSchema(name: string): boolean {
    return current?.version === 0 && own.some((schema) => schema.name === name);
  }

  function choose(select: HTMLSelectElement): void {
    const { value } = select;
    if (value === pasteOptionValue || value.startsWith(schemaPrefix) || value.startsWith(savedSchemaPrefix)) {
      // Keep showing the current format until the chosen schema has loaded, because loading can fail.
      select.value = chosen;
    }
    if (value === pasteOptionValue) return onpaste();
    const pasted = own.find((schema) => value === `${savedSchemaPrefix}${schema.name}`);
    if (pasted !== undefined) return onown(pasted);
    if (value.startsWith(schemaPrefix)) return onschema(value.slice(schemaPrefix.length));
    onplain();
    part.schema = null;
    part.encoder = encoderChoices.find((each) => each.value === value)?.value ?? 'text';
  }
</script>

<select {...control} aria-label={label} value={chosen} onchange={({ currentTarget }) => choose(currentTarget)}>
  {#each encoderChoices as one (one.value)}<option value={one.value}>{one.label}</option>{/each}
  {#if offeredSubjects.length > 0 || !isOffered}
    <optgroup label="Schemas">
      {#if !isOffered}<option value={chosen}>{current?.subject}</option>{/if}
      {#each offeredSubjects as { subject, latest } (subject)}
        <option value="{schemaPrefix}{subject}">
          {subject}{latest === null ? '' : ` (${schemaKindLabels[latest.kind]})`}
        </option>
      {/each}
    </optgroup>
  {/if}
  <optgroup label="Saved schemas (no schema id)">
    {#each own as { name, kind } (name)}
      <option value="{savedSchemaPrefix}{name}">{name} ({savedSchemaKindLabels[kind]})</option>
    {/each}
    <option value={pasteOptionValue}>Paste a schema…</option>
  </optgroup>
</select>
