<!--
  A dialog's form: fields in one or two columns, an error box, and a footer with buttons. It cannot be submitted again
  while a request is pending.

  Children can use these classes:
  - `wide` spans all columns.
  - `note` is secondary text.
  - `consequences` lists what will happen.
-->
<script lang="ts">
  import { onDestroy, tick, type Snippet } from 'svelte';
  import type { ErrorResponse } from '../../main/contract/contract.ts';
  import { toDisplayableError } from '../engine/engine-link.ts';
  import { actOnce } from './act-once.ts';
  import Button from './Button.svelte';
  import { getDialogDismissal } from './dialog-dismissal.ts';
  import { getFallbackErrorReporter } from './late-refusal.ts';
  import RefusalBox from './RefusalBox.svelte';

  type Props = {
    /** Errors thrown by this handler are displayed in the form, or as a notice if the form has been closed. */
    onsubmit?: () => void | Promise<void>;
    onclose: () => void;
    /** Label of the submit button. If omitted, the form has no submit button. */
    submit?: string;
    /** Label of the submit button while the request is pending. */
    submitting?: string;
    close?: string;
    disabled?: boolean;
    /** Styles the submit button as destructive. */
    danger?: boolean;
    columns?: 1 | 2;
    refusal?: ErrorResponse | null;
    /** Error codes that the parent displays itself, usually beside a field. The form's error box omits them. */
    shownByFields?: readonly string[];
    children: Snippet;
    before?: Snippet;
  };
  let {
    onsubmit,
    onclose,
    submit,
    submitting = submit,
    close = 'Cancel',
    disabled = false,
    danger = false,
    columns = 1,
    refusal = $bindable(null),
    shownByFields = [],
    children,
    before,
  }: Props = $props();
  let sending = $state(false);
  const reportLateRefusal = getFallbackErrorReporter();
  const dismissal = getDialogDismissal();
  let isClosed = false;
  /** Repeats the refusal of an outdated preview, whose dialog closes by itself if its topic was replaced. */
  let repeatRefusal: (() => void) | null = null;
  onDestroy(() => {
    isClosed = true;
    if (repeatRefusal !== null && !dismissal.wasDismissed) queueMicrotask(repeatRefusal);
  });

  function dismiss(): void {
    dismissal.wasDismissed = true;
    onclose();
  }

  async function send(event: SubmitEvent & { readonly currentTarget: HTMLFormElement }): Promise<void> {
    event.preventDefault();
    // The form has `novalidate`, so the browser does not focus the first invalid field by itself.
    if (!event.currentTarget.checkValidity()) {
      event.currentTarget.querySelector<HTMLElement>(':is(input, select, textarea):invalid')?.focus();
      return;
    }
    const [form, submitLabel] = [event.currentTarget, submit ?? ''];
    sending = true;
    refusal = null;
    repeatRefusal = null;
    dismissal.wasDismissed = false;
    try {
      await onsubmit?.();
    } catch (error) {
      const response = toDisplayableError(error);
      const showNotice = (): void => reportLateRefusal(`“${submitLabel}” failed`, response);
      if (isClosed) showNotice();
      else refusal = response;
      if (response.code === 'PREVIEW_OUTDATED') repeatRefusal = showNotice;
      // Scroll the error into view. In a long form, it could otherwise be hidden behind the footer.
      void tick().then(() => form.querySelector(':scope > .refusal')?.scrollIntoView({ block: 'center' }));
    } finally {
      sending = false;
    }
  }

  /** Ctrl+Enter or ⌘+Enter also submits from an editor, where Enter starts a new line. */
  function submitOnShortcut(event: KeyboardEvent & { readonly currentTarget: HTMLFormElement }): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || danger) return;
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.querySelector<HTMLElement>(':scope > .last > [type=submit]')?.click();
  }
</script>

<!-- The form only listens for the submit shortcut that is pressed in its fields. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<form class={{ two: columns === 2 }} onsubmit={actOnce(() => send)} onkeydowncapture={submitOnShortcut} novalidate>
  {@render children()}
  {#if refusal && !shownByFields.includes(refusal.code)}<RefusalBox {refusal} />{/if}
  <div class="last">
    <div class="before">{@render before?.()}</div>
    <Button look="quiet" onclick={dismiss}>{close}</Button>
    {#if submit !== undefined}
      <Button look={danger ? 'danger' : 'primary'} type="submit" disabled={disabled || sending}>
        {sending ? submitting : submit}
      </Button>
    {/if}
  </div>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px 16px;
    padding: 8px 16px 16px;
  }
  .two {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  form > :global(.wide),
  form > :global(.note),
  form > :global(.consequences),
  .last {
    grid-column: 1 / -1;
  }
  form > :global(.note) {
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  form > :global(.consequences) {
    display: grid;
    gap: 6px;
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  /* Align the switch's content with the left edge of the fields. */
  form :global([role='switch']) {
    margin-left: -4px;
  }
  .last,
  .before {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .last {
    position: sticky;
    z-index: 1;
    bottom: 0;
    margin: 0 -16px -16px;
    padding: 0 16px 16px;
    background: var(--surface-1);
    box-shadow: 0 -6px 6px var(--surface-1);
  }
  .before {
    flex: 1;
    min-width: 0;
  }
</style>
