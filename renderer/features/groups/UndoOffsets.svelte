<!--
  A button that undoes a reset or deletion of a group's offsets that was made through Highwater. It is hidden if there
  is nothing to undo.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import type { OffsetChangeView } from '../../../main/contract/group-views.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatTime } from '../../text/date-time.ts';
  import { plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';

  type Props = {
    groupId: string;
    /** Changing this value makes the button check again whether an undo is possible. */
    version?: string;
    size?: 'normal' | 'small';
  };
  const { groupId, version = '', size = 'normal' }: Props = $props();
  const { actions, cluster } = getPage();
  const lastChange = new RequestState<OffsetChangeView | null>();
  const reload = (): Promise<void> => lastChange.load(cluster.bridge.request('groups.lastOffsetChange', { groupId }));
  $effect(() => {
    void version;
    void reload();
  });
  let isUndoing = $state(false);

  async function undo({ number }: OffsetChangeView, button: HTMLElement): Promise<void> {
    const next = button.nextElementSibling;
    isUndoing = true;
    await actions.undoOffsets(groupId, number);
    // Check again what can be undone, even if this undo failed. The group may have changed since the previous check.
    await reload();
    isUndoing = false;
    await tick();
    // The Undo button disappears once nothing is left to undo, so move focus to the element next to it.
    if (document.activeElement === document.body && next instanceof HTMLElement) next.focus();
  }
</script>

{#if lastChange.value}
  {const change = $derived(lastChange.value)}
  <Button
    {size}
    disabled={isUndoing || change.problem !== null}
    tip={
      change.problem ??
      `Restores the offsets of ${plural(change.partitions, 'partition')} to their values at ${formatTime(change.wallMs)}`
    }
    onclick={({ currentTarget }) => void undo(change, currentTarget)}
  >
    Undo {change.kind}
  </Button>
{/if}
