<!--
  A menu of actions, opened by a trigger button or anchored to an element. Disabled actions stay visible and show the
  reason. Because screens contain many menus, the dropdown is not mounted until its button is hovered or focused, or
  the menu is opened.

  An open menu never moves, so that a click cannot land on another action than the one that the user aimed at. Its
  position, notes and number of rows are fixed when it opens.
-->
<script lang="ts" module>
  import type { Component } from 'svelte';

  export type MenuItem =
    | {
        readonly kind: 'action';
        readonly label: string;
        readonly hint?: string | undefined;
        readonly icon?: Component<{ size?: number }> | undefined;
        readonly danger?: boolean;
        /** The reason why the action is disabled. Null or absent if it is enabled. */
        readonly blocked?: string | null;
        run(): void;
      }
    | { readonly kind: 'check'; readonly label: string; readonly checked: boolean; toggle(): void }
    | { readonly kind: 'submenu'; readonly label: string; readonly items: readonly MenuItem[] }
    | { readonly kind: 'separator' };
</script>

<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { DropdownMenu } from 'bits-ui';
  import { type Snippet, untrack } from 'svelte';
  import MenuTriggerProps from './MenuTriggerProps.svelte';

  type Props = {
    items: readonly MenuItem[];
    heading?: string | undefined;
    /** Returns the lines of information shown under the heading. It is called once, when the menu opens. */
    notes?: (() => readonly string[]) | undefined;
    /** Renders the trigger button, which must spread the given props. */
    trigger?: Snippet<[{ props: Record<string, unknown> }]>;
    anchor?: HTMLElement | null;
    open?: boolean;
    align?: 'start' | 'end';
    onclosed?: () => void;
  };
  let {
    items,
    heading,
    notes,
    trigger,
    anchor = null,
    open = $bindable(false),
    align = 'end',
    onclosed,
  }: Props = $props();
  const uid = $props.id();

  /** A longer menu opens beside its button, where it has the window's whole height. */
  const rowsBelowMax = 12;
  let isMounted = $state(false);
  // Mount the menu when it is opened. It stays mounted afterwards, because it must restore focus when it closes.
  $effect.pre(() => {
    if (open) isMounted = true;
  });
  let triggerElement = $state<HTMLElement | null>(null);
  const isOpen = $derived(open);
  const anchorElement = $derived(anchor ?? triggerElement);
  const atOpening = $derived.by(() => {
    const element = anchorElement;
    if (!isOpen) return null;
    let rectangle: DOMRect | undefined;
    return untrack(() => ({
      items,
      lines: notes?.() ?? [],
      anchor: element && { getBoundingClientRect: () => (rectangle ??= element.getBoundingClientRect()) },
    }));
  });
  const lines = $derived(atOpening?.lines ?? []);
  const rows = $derived(atOpening === null ? items : keepRows(atOpening.items, items));

  /** Returns the current items. If rows were added or removed, updates the rows that the menu opened with instead. */
  function keepRows(opened: readonly MenuItem[], current: readonly MenuItem[]): readonly MenuItem[] {
    if (opened.length === current.length && opened.every(({ kind }, index) => kind === current[index]?.kind))
      return current;
    return opened.map((item) => {
      if (item.kind === 'separator') return item;
      const updated = current.find((each) => each.kind === item.kind && each.label === item.label);
      return updated ?? { kind: 'action', label: item.label, blocked: 'no longer available', run: () => undefined };
    });
  }

  let triggerProps = $state.raw<Readonly<Record<string, unknown>> | null>(null);
  const mountMenu = (): void => void (isMounted = true);
  const initialTriggerProps = {
    'aria-haspopup': 'menu',
    'aria-expanded': 'false',
    'data-state': 'closed',
    onpointerenter: mountMenu,
    onfocus: mountMenu,
    // Open the menu on a click too, because a screen reader can click the button without hovering over it or focusing
    // it.
    onclick: () => (open = true),
  };
</script>

{#snippet menuRows(list: readonly MenuItem[])}
  {#each list as item, index (index)}
    {#if item.kind === 'separator'}
      <DropdownMenu.Separator class="menu-separator" />
    {:else if item.kind === 'submenu'}
      <DropdownMenu.Sub>
        <DropdownMenu.SubTrigger class="menu-item" textValue={item.label}>
          <span class="menu-icon"></span>
          <span class="menu-label">{item.label}</span>
          <ChevronRight size={14} />
        </DropdownMenu.SubTrigger>
        <DropdownMenu.Portal to="#menus">
          <DropdownMenu.SubContent class="menu" aria-label={item.label} sideOffset={4} collisionPadding={8} loop>
            {@render menuRows(item.items)}
          </DropdownMenu.SubContent>
        </DropdownMenu.Portal>
      </DropdownMenu.Sub>
    {:else if item.kind === 'check'}
      <DropdownMenu.CheckboxItem
        class="menu-item"
        checked={item.checked}
        onCheckedChange={() => item.toggle()}
        closeOnSelect={false}
      >
        {#snippet children({ checked })}
          <span class="menu-icon">
            {#if checked}<Check size={14} />{/if}
          </span>
          <span class="menu-label">{item.label}</span>
        {/snippet}
      </DropdownMenu.CheckboxItem>
    {:else}
      <DropdownMenu.Item
        class={item.danger ? 'menu-item danger' : 'menu-item'}
        disabled={Boolean(item.blocked)}
        onSelect={() => item.run()}
        textValue={item.label}
      >
        {const Icon = $derived(item.icon)}
        <span class="menu-icon">
          {#if Icon}<Icon size={14} />{/if}
        </span>
        <span class="menu-label">{item.label}</span>
        <span class="menu-hint">{item.blocked ?? item.hint ?? ''}</span>
      </DropdownMenu.Item>
    {/if}
  {/each}
{/snippet}

{@render trigger?.({ props: triggerProps ?? initialTriggerProps })}
{#if isMounted}
  <DropdownMenu.Root bind:open>
    {#if trigger}
      <DropdownMenu.Trigger bind:ref={triggerElement}>
        {#snippet child({ props })}<MenuTriggerProps {props} ongiven={(props) => (triggerProps = props)} />{/snippet}
      </DropdownMenu.Trigger>
    {/if}
    <DropdownMenu.Portal to="#menus">
      <DropdownMenu.Content
        class="menu"
        {...rows.length > rowsBelowMax ? ({ side: 'right', align: 'start' } as const) : { align }}
        sideOffset={4}
        collisionPadding={8}
        loop
        aria-describedby={lines.length > 0 ? `${uid}-notes` : undefined}
        customAnchor={atOpening?.anchor ?? anchorElement}
        onCloseAutoFocus={(event) => {
          if (!onclosed) return;
          event.preventDefault();
          onclosed();
        }}
      >
        {#snippet child({ props, wrapperProps })}
          <div {...wrapperProps}>
            <!-- A menu that scrolls must be focusable. The attribute follows the library's props, which set it to -1. -->
            <div {...props} role="menu" tabindex="0">
              {#if heading}<div class="menu-heading">{heading}</div>{/if}
              <!-- An ARIA menu may contain only items, so the notes have no role and serve as the menu's description. -->
              {#if lines.length > 0}
                <div class="menu-notes" id="{uid}-notes">
                  {#each lines as line}<div>{line}</div>{/each}
                </div>
              {/if}
              {@render menuRows(rows)}
            </div>
          </div>
        {/snippet}
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  </DropdownMenu.Root>
{/if}

<style>
  :global(.menu) {
    z-index: 60;
    min-width: 200px;
    max-height: var(--bits-floating-available-height);
    overflow-y: auto;
    padding: 4px;
    border-radius: var(--radius-panel);
    background: var(--surface-2);
    box-shadow: var(--shadow);
    font-size: var(--size-body);
  }
  :global(.menu:focus-visible) {
    outline: none;
  }
  :global(.menu-item) {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 26px;
    padding: 0 8px;
    border-radius: var(--radius-control);
    user-select: none;
  }
  :global(.menu-item:is([data-highlighted], [data-state='open'])) {
    background: var(--surface-3);
    outline: none;
  }
  :global(.menu-item[data-disabled]) {
    color: var(--text-3);
  }
  :global(.menu-item.danger:not([data-disabled])) {
    color: var(--lost-text);
  }
  :global(.menu-separator) {
    height: 1px;
    margin: 4px 0;
    background: var(--line);
  }
  .menu-heading {
    padding: 4px 8px 6px;
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-3);
  }
  .menu-notes {
    display: grid;
    gap: 2px;
    max-width: 280px;
    margin-bottom: 4px;
    padding: 0 8px 6px;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .menu-icon {
    display: grid;
    width: 14px;
    flex: none;
  }
  .menu-label {
    flex: 1;
    white-space: nowrap;
  }
  .menu-hint {
    padding-left: 16px;
    font-size: var(--size-caption);
    color: var(--text-3);
    white-space: nowrap;
  }
</style>
