<!-- A tab bar and its content, inside a panel. The tabs of a whole page are a `TabList` in its `PageHead` instead. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import TabList from './TabList.svelte';
  import TabPanel from './TabPanel.svelte';

  type Props = Omit<ComponentProps<typeof TabList>, 'id'> & {
    /** Rendered at the right end of the tab bar. */
    actions?: Snippet;
    children: Snippet;
  };
  const { actions, children, ...list }: Props = $props();
  const id = $props.id();
</script>

<div class="bar">
  <TabList {id} {...list} />
  <span class="space"></span>
  {@render actions?.()}
</div>
<TabPanel {id} current={list.current} {children} />

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 40px;
    flex: none;
    padding: 4px 8px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .space {
    flex: 1;
  }
</style>
