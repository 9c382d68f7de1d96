<!--
  A search or filter box. Escape clears the text, or removes focus if the box is already empty. ArrowDown moves focus
  to the next list on the screen.
-->
<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import X from '@lucide/svelte/icons/x';
  import { focusNextList } from './focus-next-list.ts';

  type Props = {
    value: string;
    label: string;
    oninput: (value: string) => void;
    width?: number;
    /** The width below which the toolbar wraps instead of shrinking the box. */
    minWidth?: number;
    /**
     * Whether the `/` key focuses this box. It defaults to true, so set it to false on any additional search box of a
     * screen.
     */
    main?: boolean;
  };
  const { value, label, oninput, width = 220, minWidth = 100, main = true }: Props = $props();

  function onkeydown(event: KeyboardEvent & { readonly currentTarget: HTMLInputElement }): void {
    if (event.key === 'Escape') {
      if (value === '') event.currentTarget.blur();
      oninput('');
      return;
    }
    // Enter moves focus to the list only outside a form. Inside a form, Enter submits the form.
    const movesFocusToList = event.key === 'ArrowDown' || (event.key === 'Enter' && event.currentTarget.form === null);
    if (movesFocusToList && focusNextList(event.currentTarget)) event.preventDefault();
  }
</script>

<label class="search" style:min-width="{minWidth}px" style:max-width="{width}px">
  <span class="visually-hidden">{label}</span>
  <Search size={14} />
  <input
    type="text"
    placeholder={label}
    autocomplete="off"
    spellcheck="false"
    data-search={main ? '' : undefined}
    {value}
    oninput={(event) => oninput(event.currentTarget.value)}
    {onkeydown}
  />
  {#if value}
    <button type="button" aria-label="Clear: {label}" onclick={() => oninput('')}><X size={14} /></button>
  {:else if main}
    <kbd>/</kbd>
  {/if}
</label>

<style>
  .search {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 26px;
    /* The large flex-grow factor lets the search box reach its maximum width before other toolbar items grow. */
    flex: 100 1 100px;
    padding: 0 6px 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    color: var(--text-3);
  }
  .search:focus-within {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
  .search > :global(svg) {
    flex: none;
  }
  input {
    flex: 1;
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    color: var(--text-1);
    outline: none;
  }
  button {
    display: grid;
    color: var(--text-2);
  }
</style>
