<!-- Links to the other tools that test the user's own cluster and program. -->
<script lang="ts">
  import { isExperimentTopic } from '../../../../main/contract/ownership.ts';
  import { findTopicsInUse } from '../../../state/activity.ts';
  import { getPage } from '../../../state/context.ts';
  import { searchTabId } from '../../../state/topic-search.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';

  const { isStopped }: { isStopped: boolean } = $props();
  const { cluster, probes, router } = getPage();
  const topicsMax = 15;

  /** The topics in use come first. */
  const topics = $derived.by(() => {
    const { model } = cluster;
    if (model === null) return [];
    const own = model.topics.flatMap(({ topic, internal }) =>
      internal || isExperimentTopic(model.facts, topic) ? [] : topic,
    );
    return [...new Set([...[...findTopicsInUse(model)].filter((topic) => own.includes(topic)), ...own])];
  });
  const items = $derived<MenuItem[]>([
    ...topics.slice(0, topicsMax).map((topic) => ({
      kind: 'action' as const,
      label: topic,
      run: () => router.go('topics', [topic], { tab: searchTabId }),
    })),
    ...(topics.length > topicsMax
      ? [{ kind: 'action', label: 'All topics', run: () => router.go('topics') } as const]
      : []),
  ]);
  const tip = $derived(isStopped ? 'Start this cluster first' : undefined);
</script>

<footer>
  Also for your setup:
  <Button look="link" disabled={isStopped} {tip} onclick={() => router.go('drills', ['probe'])}>
    {probes.isRunning ? 'Watch the probe' : 'Crash a program at each of its requests'}
  </Button>
  <span aria-hidden="true">·</span>
  <Menu {items} align="start">
    {#snippet trigger({ props })}
      <Button
        {...props}
        look="link"
        disabled={isStopped || topics.length === 0}
        tip={tip ?? (topics.length === 0 ? 'This cluster has no topic yet' : undefined)}
      >
        Find what breaks a topic
      </Button>
    {/snippet}
  </Menu>
  <span aria-hidden="true">·</span>
  <Button look="link" disabled={isStopped} {tip} onclick={() => router.go('check', [], { tab: 'what-if' })}>
    Predict the loss of a broker or rack
  </Button>
</footer>

<style>
  footer {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
    margin-top: auto;
    color: var(--text-2);
  }
</style>
