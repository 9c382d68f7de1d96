<!-- A button for an action on a finding's topic. With several topics, it opens a menu of them. -->
<script lang="ts">
  import { formatCount } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';

  type Props = {
    topics: readonly string[];
    labelOf: (topic: string) => string;
    menuLabel: string;
    /** Explains how to reach the topics for which the menu has no room. */
    overflowHint: string;
    disabled?: boolean;
    onchoose: (topic: string) => void;
  };
  const { topics, labelOf, menuLabel, overflowHint, disabled = false, onchoose }: Props = $props();
  const menuItemsMax = 15;

  const items = $derived(
    topics
      .slice(0, menuItemsMax)
      .map((topic): MenuItem => ({ kind: 'action', label: labelOf(topic), run: () => onchoose(topic) })),
  );
  const overflowItem = $derived<MenuItem>({
    kind: 'action',
    label: `${formatCount(topics.length - menuItemsMax)} more`,
    blocked: overflowHint,
    run: () => undefined,
  });
</script>

{#if topics.length > 1}
  <Menu items={topics.length > menuItemsMax ? [...items, overflowItem] : items}>
    {#snippet trigger({ props })}<Button {...props} size="small" {disabled}>{menuLabel}</Button>{/snippet}
  </Menu>
{:else}
  {#each topics as topic (topic)}
    <Button size="small" {disabled} onclick={() => onchoose(topic)}>{labelOf(topic)}</Button>
  {/each}
{/if}
