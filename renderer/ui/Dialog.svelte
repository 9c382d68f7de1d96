<!--
  A modal dialog that traps focus and restores it on close. Once the user has edited an input field, clicking outside
  no longer closes the dialog.
-->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { Dialog } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { provideDialogDismissal } from './dialog-dismissal.ts';
  import Button from './Button.svelte';
  import IconButton from './IconButton.svelte';
  import { getConnectionPermission } from './read-only.ts';

  type Props = {
    open: boolean;
    title: string;
    description?: string;
    children: Snippet;
    width?: number;
    /** Set this if the dialog changes the displayed cluster. A read-only connection then gets a notice. */
    changesCluster?: boolean;
  };
  let { open = $bindable(), title, description, children, width = 480, changesCluster = false }: Props = $props();
  const permission = getConnectionPermission();
  let dialog = $state<HTMLElement>();
  /** Render nothing until the dialog is first opened. Screens contain many dialogs, which would slow their loading. */
  let wasOpened = $state(false);
  let isEdited = $state(false);
  /** True during the second click of the double click that opened the dialog, which must neither close it nor act in it. */
  let isStrayClick = false;
  let hasOwnClick = false;
  $effect.pre(() => {
    if (open) wasOpened = true;
    else isEdited = hasOwnClick = isStrayClick = false;
  });

  function notePress(event: MouseEvent): void {
    hasOwnClick ||= event.detail <= 1;
    isStrayClick = !hasOwnClick;
    if (isStrayClick) event.preventDefault();
  }
  function ignoreStrayClick(event: Event): void {
    if (!isStrayClick || (event.type === 'click' && (event as MouseEvent).detail <= 1)) return;
    event.preventDefault();
    if (event.type === 'click') event.stopPropagation();
  }

  const dismissal = provideDialogDismissal();
  function dismiss(): void {
    dismissal.wasDismissed = true;
    open = false;
  }

  /** Focuses the form's first enabled control. In a plain confirmation dialog, that is the Cancel button. */
  function focusFirst(event: Event): void {
    const first = dialog?.querySelector<HTMLElement>('form :is(input, select, textarea, button):not(:disabled)');
    if (!first) return;
    event.preventDefault();
    first.focus();
    // Select any prefilled text, so that typing replaces it.
    if (first instanceof HTMLInputElement) first.select();
  }
</script>

{#if wasOpened}
  <Dialog.Root bind:open onOpenChange={(isOpen) => (dismissal.wasDismissed = !isOpen)}>
    <Dialog.Portal>
      <Dialog.Overlay class="dialog-overlay" onmousedown={notePress} />
      <!--
        Turn off `preventOverflowTextSelection`, which restyles the whole page on every click. The overlay already
        prevents selecting text behind the dialog. Turn off `preventScroll` too: the body never scrolls, and the
        lock, which blocks the pointer, is never released if the dialog is removed in the update that creates it.
      -->
      <Dialog.Content
        onOpenAutoFocus={focusFirst}
        preventOverflowTextSelection={false}
        preventScroll={false}
        onInteractOutside={ignoreStrayClick}
        interactOutsideBehavior={isEdited ? 'ignore' : 'close'}
      >
        {#snippet child({ props })}
          <div
            {...props}
            class={['dialog', { large: width >= 1100 }]}
            bind:this={dialog}
            style:width="{width}px"
            onmousedowncapture={notePress}
            onclickcapture={ignoreStrayClick}
            oninput={() => (isEdited = true)}
          >
            <div class="top">
              <Dialog.Title class="dialog-title" level={2}>{title}</Dialog.Title>
              <IconButton label="Close" onclick={dismiss}><X size={16} /></IconButton>
            </div>
            {#if changesCluster && permission?.isReadOnly}
              <div class="read-only" role="note">
                <p>This connection is read-only, so it will refuse this change.</p>
                <Button size="small" onclick={() => permission.askToAllowChanges()}>Allow changes…</Button>
              </div>
            {/if}
            {#if description}<Dialog.Description class="dialog-description">{description}</Dialog.Description>{/if}
            {@render children()}
          </div>
        {/snippet}
      </Dialog.Content>
    </Dialog.Portal>
  </Dialog.Root>
{/if}

<style>
  :global(.dialog-overlay) {
    position: fixed;
    inset: 0;
    /* An overlay also covers a dialog that was opened earlier. */
    z-index: 51;
    background: var(--scrim);
  }
  .dialog {
    position: fixed;
    z-index: 51;
    top: 12vh;
    left: 50%;
    translate: -50% 0;
    max-width: calc(100vw - 32px);
    max-height: 80vh;
    overflow: auto;
    /* Keep the focused control clear of the sticky title and buttons when it is scrolled into view. */
    scroll-padding: 44px 0 56px;
    border-radius: var(--radius-panel);
    background: var(--surface-1);
    box-shadow: var(--shadow);
  }
  /* A dialog that fills the width of a small window, such as a replay, may also fill its height. */
  @media (max-height: 860px) {
    .large {
      top: 8px;
      max-height: calc(100vh - 16px);
    }
  }
  .dialog:focus-visible {
    outline: none;
  }
  .top {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: 8px;
    position: sticky;
    z-index: 1;
    top: 0;
    padding: 12px 12px 4px 16px;
    background: var(--surface-1);
  }
  .read-only {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin: 4px 16px;
    padding: 8px 12px;
    border-radius: var(--radius-control);
    background: var(--degraded-soft);
  }
  .dialog :global(.dialog-title) {
    font-size: var(--size-headline);
    line-height: 20px;
    font-weight: 600;
    padding: 2px 0;
    min-width: 0;
    /* A topic name can be 249 characters long with no break opportunity. */
    overflow-wrap: anywhere;
  }
  .dialog :global(.dialog-description) {
    padding: 0 16px 6px;
    color: var(--text-2);
  }
</style>
