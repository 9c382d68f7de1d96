<!--
  Changes a stopped connector's offsets: a field per partition for a sink, and the plugin's own JSON for a source.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ConnectorOffset } from '../../../../main/contract/connect-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { plural } from '../../../text/format.ts';
  import CodeEditor from '../../../ui/CodeEditor.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import {
    buildSinkOffsetChange,
    validateSinkOffset,
    parseSourceOffsetChanges,
    sourceOffsetsText,
    type SinkOffset,
  } from './offset-plan.ts';

  type Props = {
    name: string;
    offsets: readonly ConnectorOffset[];
    /** The per-partition offsets of a sink connector, or null if the connector is not known to be a sink. */
    sinkRows: readonly SinkOffset[] | null;
    onchanged: (message: string) => void;
    onclose: () => void;
  };
  const { name, offsets, sinkRows, onchanged, onclose }: Props = $props();
  const { cluster } = getPage();

  const initial = untrack(() => offsets);
  /**
   * Whether to show one input field per partition. Source connectors, and sinks whose partitions are unknown, get a
   * JSON editor instead.
   */
  const hasFields = untrack(() => sinkRows !== null && sinkRows.length > 0);
  let text = $state(sourceOffsetsText(initial));
  const offsetInputs = $state<Record<string, string>>({});
  const keyOf = ({ topic, partition }: SinkOffset): string => `${topic}-${partition}`;
  const enteredOffsetOf = (row: SinkOffset): string => offsetInputs[keyOf(row)]?.trim() ?? row.offset;

  const plan = $derived.by(() => {
    if (!hasFields) return parseSourceOffsetChanges(text, initial);
    const changed = (sinkRows ?? []).filter((row) => enteredOffsetOf(row) !== row.offset);
    const invalid = changed.find((row) => validateSinkOffset(row, enteredOffsetOf(row)) !== null);
    if (invalid !== undefined) return { problem: `Correct the offset of ${keyOf(invalid)}.` };
    return { changes: changed.map((row) => buildSinkOffsetChange(row, enteredOffsetOf(row))) };
  });
  const changes = $derived('changes' in plan ? plan.changes : []);

  async function save(): Promise<void> {
    onchanged((await cluster.bridge.request('connect.alterOffsets', { name, offsets: [...changes] })).message);
  }
</script>

<Dialog
  changesCluster
  bind:open={() => true, () => onclose()}
  title="Offsets of {name}"
  description="An earlier offset copies data again, and a later one skips data."
  width={620}
>
  <DialogForm
    onsubmit={save}
    {onclose}
    submit="Change offsets"
    submitting="Changing…"
    disabled={changes.length === 0}
    columns={hasFields ? 2 : 1}
  >
    {#if hasFields}
      {#each sinkRows ?? [] as row (keyOf(row))}
        <Field
          label={keyOf(row)}
          hint="now {row.offset || 'none'}{row.logEndOffset === null ? '' : `, log end ${row.logEndOffset}`}"
          error={validateSinkOffset(row, enteredOffsetOf(row))}
        >
          {#snippet control(props)}
            <input
              {...props}
              type="text"
              inputmode="numeric"
              bind:value={() => offsetInputs[keyOf(row)] ?? row.offset, (value) => (offsetInputs[keyOf(row)] = value)}
              placeholder="no offset"
              autocomplete="off"
            />
          {/snippet}
        </Field>
      {/each}
    {:else}
      <CodeEditor bind:text language="json" label="Offsets as JSON" height={260} numbered />
      <p class="note">
        Each entry has a <span class="mono">partition</span> and an <span class="mono">offset</span> in the plugin’s
        format. A null offset removes it. Partitions that you leave out stay unchanged.
      </p>
    {/if}
    {#snippet before()}
      <span class="caption" role="status">
        {'problem' in plan ? plan.problem : `${plural(changes.length, 'offset')} changed`}
      </span>
    {/snippet}
  </DialogForm>
</Dialog>
