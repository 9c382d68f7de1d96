<!--
  A labeled form control with a hint and an error message, in the app's standard style. The control must spread
  `{...props}`, which associates it with the label, hint and error.
-->
<script lang="ts" module>
  export type ControlProps = {
    readonly id: string;
    readonly 'aria-invalid': boolean;
    readonly 'aria-describedby': string | undefined;
  };
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    label: string;
    /** Secondary text beside the label, such as the unit, the default or the allowed values. */
    hint?: string | undefined;
    error?: string | null | undefined;
    wide?: boolean;
    /** Places the label to the left of the control instead of above it. */
    inline?: boolean;
    control: Snippet<[ControlProps]>;
  };
  const { label, hint, error = null, wide = false, inline = false, control }: Props = $props();
  const uid = $props.id();
  const describedBy = $derived(
    [error ? `${uid}-error` : '', hint ? `${uid}-hint` : ''].filter(Boolean).join(' ') || undefined,
  );
</script>

<div class={['field', { wide, inline }]}>
  <div class="words">
    <label for={uid}>{label}</label>
    {#if hint}<span class="hint" id="{uid}-hint">{hint}</span>{/if}
  </div>
  {@render control({ id: uid, 'aria-invalid': Boolean(error), 'aria-describedby': describedBy })}
  {#if error}<span class="error" id="{uid}-error" role="alert">{error}</span>{/if}
</div>

<style>
  .field {
    display: grid;
    gap: 4px;
    align-content: start;
    min-width: 0;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .inline {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 4px 8px;
  }
  .inline .error {
    grid-column: 1 / -1;
  }
  .words {
    display: flex;
    align-items: baseline;
    gap: 6px;
    min-width: 0;
  }
  label {
    font-weight: 500;
    white-space: nowrap;
  }
  .inline label {
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-2);
  }
  .hint {
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-3);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .error {
    font-size: var(--size-table);
    color: var(--lost-text);
  }
  .field > :global(:is(input:not([type='checkbox']), select, textarea)) {
    width: 100%;
    min-height: 28px;
    padding: 4px 8px;
    font-size: inherit;
  }
  .inline > :global(:is(input:not([type='checkbox']), select)) {
    min-height: 26px;
    padding: 2px 6px;
    font-size: var(--size-table);
  }
  .field > :global(select:not([multiple], [size])) {
    padding-right: 22px;
  }
  .field > :global(textarea) {
    font-size: var(--size-table);
  }
</style>
