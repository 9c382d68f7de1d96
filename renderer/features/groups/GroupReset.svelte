<!-- The last reset of a group's offsets that was made through Highwater, which explains a jump of its lag. -->
<script lang="ts">
  import { isServiceActive } from '../../../main/contract/declared-services.ts';
  import type { OffsetChangeView } from '../../../main/contract/group-views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { startOnServicesScreen } from '../../state/start-service.ts';
  import { formatTime } from '../../text/date-time.ts';
  import Button from '../../ui/Button.svelte';
  import GroupNote from './GroupNote.svelte';

  /** A change of `version` loads the reset again. */
  const { groupId, version }: { groupId: string; version: string } = $props();
  const { cluster, router, services } = getPage();
  const model = getModel();
  /** A reset needs a group without members, so the next step is to start its services again. */
  const stoppedNames = $derived(
    (model.current.facts.declaredServices ?? []).flatMap(({ name, groupIds }) => {
      const isStopped = services.list.some((each) => each.name === name && !isServiceActive(each));
      return isStopped && groupIds.includes(groupId) ? name : [];
    }),
  );
  const lastChange = new RequestState<OffsetChangeView | null>();
  $effect(() => {
    void version;
    void lastChange.load(cluster.bridge.request('groups.lastOffsetChange', { groupId }));
  });
</script>

{#if lastChange.value?.kind === 'reset'}
  <GroupNote>
    The group’s offsets were reset in Highwater at {formatTime(lastChange.value.wallMs)}.
    {#each stoppedNames as name (name)}
      <Button size="small" onclick={() => startOnServicesScreen({ router, services }, name)}>Start {name}</Button>
    {/each}
  </GroupNote>
{/if}
