<!-- The last reset of a group's offsets that was made through Highwater, which explains a jump of its lag. -->
<script lang="ts">
  import type { OffsetChangeView } from '../../../main/contract/group-views.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { formatTime } from '../../text/date-time.ts';
  import GroupNote from './GroupNote.svelte';

  /** A change of `version` loads the reset again. */
  const { groupId, version }: { groupId: string; version: string } = $props();
  const { cluster } = getPage();
  const lastChange = new RequestState<OffsetChangeView | null>();
  $effect(() => {
    void version;
    void lastChange.load(cluster.bridge.request('groups.lastOffsetChange', { groupId }));
  });
</script>

{#if lastChange.value?.kind === 'reset'}
  <GroupNote>The group’s offsets were reset in Highwater at {formatTime(lastChange.value.wallMs)}.</GroupNote>
{/if}
