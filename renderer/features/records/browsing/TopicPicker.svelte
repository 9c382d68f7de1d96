<!-- A button that opens a searchable, virtualized list of topics. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Star from '@lucide/svelte/icons/star';
  import { Popover } from 'bits-ui';
  import { tick } from 'svelte';
  import { getModel, getPage } from '../../../state/context.ts';
  import { plural } from '../../../text/format.ts';
  import IconButton from '../../../ui/IconButton.svelte';
  import ColoredText from '../../../ui/ColoredText.svelte';
  import { computeScrollTopForRow, visibleRowWindow } from '../../../ui/window-of-rows.ts';
  import SearchAllButton from '../search/SearchAllButton.svelte';
  import { searchTopics } from './topic-search.ts';

  type Props = { topic: string; favorites: ReadonlySet<string>; onchoose: (topic: string) => void };
  const { topic, favorites, onchoose }: Props = $props();
  const { preferences } = getPage();
  const model = getModel();
  const uid = $props.id();
  const rowHeight = 28;
  const rowsShown = 12;
  const listHeight = rowHeight * rowsShown;

  let open = $state(false);
  let text = $state('');
  let activeIndex = $state(0);
  let scrollTop = $state(0);
  let list = $state<HTMLElement>();
  /** A snapshot of the topics, taken when the list opens, so that options do not move under the pointer. */
  let topics = $state.raw<typeof model.current.topics>([]);
  const matchingTopics = $derived(
    searchTopics(topics, { text, favorites, current: topic, showInternal: preferences.showInternal }),
  );
  const visible = $derived(visibleRowWindow(scrollTop, listHeight, rowHeight, matchingTopics.length));

  function search(typed: string): void {
    text = typed;
    activate(0);
  }

  function activate(index: number): void {
    activeIndex = Math.max(0, Math.min(matchingTopics.length - 1, index));
    const top = computeScrollTopForRow(activeIndex, scrollTop, listHeight, rowHeight, 0);
    if (top === null) return;
    scrollTop = top;
    void tick().then(() => list?.scrollTo({ top }));
  }

  function choose(name: string | undefined): void {
    if (name === undefined) return;
    open = false;
    if (name !== topic) onchoose(name);
  }

  function onkeydown(event: KeyboardEvent): void {
    const actions: Readonly<Record<string, () => void>> = {
      ArrowDown: () => activate(activeIndex + 1),
      ArrowUp: () => activate(activeIndex - 1),
      PageDown: () => activate(activeIndex + rowsShown),
      PageUp: () => activate(activeIndex - rowsShown),
      Enter: () => choose(matchingTopics[activeIndex]),
    };
    const action = actions[event.key];
    if (action === undefined || event.isComposing) return;
    event.preventDefault();
    action();
  }
</script>

<Popover.Root
  bind:open
  onOpenChange={(isOpen) => {
    if (!isOpen) return;
    topics = model.listed.topics;
    search('');
  }}
>
  <Popover.Trigger>
    {#snippet child({ props })}
      <IconButton {...props} label="Topic: {topic}" tip="Switch to another topic" data-topic-picker>
        <ChevronDown size={14} />
      </IconButton>
    {/snippet}
  </Popover.Trigger>
  <Popover.Portal to="#menus">
    <Popover.Content class="menu" role="dialog" aria-label="Topics" align="start" sideOffset={4} collisionPadding={8}>
      <div class="picker">
        <input
          type="text"
          role="combobox"
          aria-label="Find a topic"
          aria-autocomplete="list"
          aria-expanded={matchingTopics.length > 0}
          aria-controls="{uid}-list"
          aria-activedescendant={
            activeIndex >= visible.first && activeIndex < visible.end ? `${uid}-${activeIndex}` : undefined
          }
          placeholder="Find a topic"
          autocomplete="off"
          spellcheck="false"
          value={text}
          oninput={(event) => search(event.currentTarget.value)}
          {onkeydown}
        />
        <div
          bind:this={list}
          id="{uid}-list"
          class="list"
          role="listbox"
          aria-label="Topics"
          tabindex="-1"
          hidden={matchingTopics.length === 0}
          style:height="{Math.min(listHeight, matchingTopics.length * rowHeight)}px"
          onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}
          onmousedown={(event) => event.preventDefault()}
        >
          <div style:height="{matchingTopics.length * rowHeight}px"></div>
          {#each matchingTopics.slice(visible.first, visible.end) as name, offset (name)}
            {const index = $derived(visible.first + offset)}
            <!-- The search field keeps the focus and handles the keyboard for all options. -->
            <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
            <div
              id="{uid}-{index}"
              class={['option', { current: name === topic }]}
              role="option"
              aria-selected={index === activeIndex}
              aria-posinset={index + 1}
              aria-setsize={matchingTopics.length}
              style:top="{index * rowHeight}px"
              style:height="{rowHeight}px"
              onpointermove={() => (activeIndex = index)}
              onclick={() => choose(name)}
            >
              <span class="truncate"><ColoredText text={name} search={text.trim()} isJson={false} /></span>
              {#if favorites.has(name)}<Star size={12} /><span class="visually-hidden">favorite</span>{/if}
            </div>
          {/each}
        </div>
        <div class="foot">
          <p class="caption truncate" role="status">
            {matchingTopics.length === 0 ? `No topic matches “${text}”` : plural(matchingTopics.length, 'topic')}
          </p>
          <SearchAllButton />
        </div>
      </div>
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  .option :global(svg) {
    flex: none;
    color: var(--text-2);
  }
  .option :global(svg) {
    fill: currentColor;
  }
  .picker {
    display: grid;
    grid-template-columns: 400px;
    gap: 4px;
  }
  .list {
    position: relative;
    overflow-y: auto;
  }
  .option {
    position: absolute;
    inset-inline: 0;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding: 0 8px;
    border-radius: var(--radius-control);
    user-select: none;
  }
  .option[aria-selected='true'] {
    background: var(--surface-3);
    box-shadow: inset 2px 0 var(--accent);
  }
  .current {
    font-weight: 600;
  }
  .foot {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  p {
    padding: 2px 8px;
  }
</style>
