<!-- States whether the topics that are about to be deleted are still written, with the figures of the list of topics. -->
<script lang="ts">
  import { activityTopicsMax } from '../../../main/contract/topic-activity.ts';
  import { getPage } from '../../state/context.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import { describeWrites } from './write-words.ts';

  const { topics }: { topics: readonly string[] } = $props();
  const { cluster } = getPage();
  const activity = pollWhileVisible(() =>
    cluster.bridge.request('topic.activity', {
      topics: topics.slice(0, activityTopicsMax),
      includesOthers: topics.length > activityTopicsMax,
    }),
  );
  const writes = $derived(activity.value && describeWrites(topics, activity.value, activity.readWallMs ?? Date.now()));
</script>

<li class={{ written: writes?.isWritten }}>
  {#if activity.refusal}
    The last write is unknown: {activity.refusal.message}.
  {:else}
    {writes?.text ?? 'Reading the last write…'}
  {/if}
</li>

<style>
  .written {
    color: var(--degraded-text);
    font-weight: 600;
  }
</style>
