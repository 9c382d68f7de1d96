<!-- The button that turns a group's alerts on and off. -->
<script lang="ts">
  import type { GroupView } from '../../../main/contract/views.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';

  const { group }: { group: GroupView } = $props();
  const { cluster, notices } = getPage();

  async function toggle(): Promise<void> {
    const isWatched = group.isWatched !== true;
    // Request the notification permission here, because browsers may show the prompt only in response to a click.
    if (isWatched && 'Notification' in window && Notification.permission === 'default') {
      void Notification.requestPermission();
    }
    try {
      await cluster.bridge.request('groups.watch', { groupId: group.groupId, isWatched });
    } catch (error) {
      notices.refused(`Could not ${isWatched ? 'watch' : 'unwatch'} ${group.groupId}`, toDisplayableError(error));
    }
  }
</script>

<Button size="small" tip="A watched group raises a notification when it stalls or stops" onclick={() => void toggle()}>
  {group.isWatched === true ? 'Unwatch' : 'Watch'}
</Button>
