<!-- One step of a lesson: its picture beside its panel. A task is ticked when the picture reports its effect. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { onMount, untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import type { DrillSummary } from '../../../main/contract/drill-views.ts';
  import { lessonSeed, type Task } from '../../../main/learn/common/course/lesson.ts';
  import { getPage } from '../../state/context.ts';
  import { findStoppedWorkspace } from '../../state/stopped-workspace.ts';
  import type { RequestState } from '../../state/loaded.svelte.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Menu from '../../ui/Menu.svelte';
  import PageBody from '../../ui/PageBody.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import BatchLab from './labs/BatchLab.svelte';
  import StorageLab from './labs/StorageLab.svelte';
  import NeedsLocal from '../navigation/NeedsLocal.svelte';
  import type { WhatIfRuns } from '../what-if/what-if-runs.svelte.ts';
  import type { CoursePosition } from './course-progress.ts';
  import LessonKeys from './LessonKeys.svelte';
  import LessonPanel from './LessonPanel.svelte';
  import LessonReader from './LessonReader.svelte';
  import LessonReplay from './LessonReplay.svelte';

  type Props = { position: CoursePosition; library: RequestState<readonly DrillSummary[]>; whatIfRuns: WhatIfRuns };
  const { position, library, whatIfRuns }: Props = $props();
  const page = getPage();
  const { cluster, preferences, router } = page;
  const { lesson, step } = $derived(position);
  const { picture } = $derived(step);
  /** The pictures of a log and of batches state their own origin, and the first one is only a drawing. */
  const origin = $derived(
    { drill: 'Simulated', keys: 'Calculated', reader: null, log: null, batches: null }[picture.kind],
  );
  const doneTasks = new SvelteSet<number>();
  const furtherDrills = $derived(library.value?.filter(({ name }) => lesson.furtherDrills.includes(name)) ?? []);
  const source = $derived(
    picture.kind === 'drill' ? library.value?.find(({ name }) => name === picture.drill)?.source : undefined,
  );
  const run = $derived(whatIfRuns.path.find((each) => each.run.source === source)?.run);

  function tickTasks<Fact>(tasks: readonly Task<Fact>[]): (fact: Fact) => void {
    return (fact) => {
      for (const [index, task] of tasks.entries()) if (task.isMetBy(fact)) doneTasks.add(index);
    };
  }

  onMount(() => {
    preferences.courseStep = step.id;
  });
  $effect(() => {
    if (source === undefined) return;
    untrack(() => run ?? whatIfRuns.open({ source, seed: lessonSeed, changes: [] }));
    return () => whatIfRuns.cancel();
  });
</script>

<PageHead title={lesson.title} crumbs={[{ label: 'Learn', href: router.href('learn') }]}>
  {#snippet facts()}
    {#if origin}<Badge>{origin}</Badge>{/if}
  {/snippet}
  {#snippet actions()}
    {#if furtherDrills.length > 0}
      <Menu
        items={furtherDrills.map(({ name, title }) => ({
          kind: 'action',
          label: title,
          run: () => router.go('learn', ['drill', name]),
        }))}
      >
        {#snippet trigger({ props })}
          <Button {...props} look="quiet">More drills <ChevronDown size={12} /></Button>
        {/snippet}
      </Menu>
    {/if}
    <Button look="quiet" onclick={() => router.go('learn')}>All lessons</Button>
  {/snippet}
</PageHead>

<div class="sides">
  <LessonPanel {position} {doneTasks} />
  <section class="picture" aria-label="Picture">
    {#if picture.kind === 'batches'}
      <BatchLab controls={picture.controls} start={picture.start} onfact={tickTasks(picture.tasks)} />
    {:else if picture.kind === 'reader'}
      <PageBody><LessonReader onfact={tickTasks(picture.tasks)} /></PageBody>
    {:else if picture.kind === 'keys'}
      <PageBody><LessonKeys {picture} onfact={tickTasks(picture.tasks)} /></PageBody>
    {:else if cluster.model?.facts.external}
      <PageBody>
        <NeedsLocal title="This picture needs a local cluster">Your progress is the same on every cluster.</NeedsLocal>
      </PageBody>
    {:else if picture.kind === 'log' && findStoppedWorkspace(page)}
      <PageBody>
        <EmptyState title="This picture needs a running cluster">Start the cluster to see it.</EmptyState>
      </PageBody>
    {:else if picture.kind === 'log'}
      <StorageLab scenario={picture.scenario} onfact={tickTasks(picture.tasks)} />
    {:else}
      {const refusal = $derived(library.refusal ?? whatIfRuns.refusal)}
      <PageBody>
        {#if run}
          <LessonReplay {picture} {run} onreached={(task) => doneTasks.add(task)} />
        {:else if refusal}
          <RefusalBox {refusal} />
        {:else}
          <EmptyState title="Simulating the cluster…">Your own cluster is not affected.</EmptyState>
        {/if}
      </PageBody>
    {/if}
  </section>
</div>

<style>
  .sides {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(290px, 25%, 360px);
    gap: var(--panel-gap);
    flex: 1;
    min-height: 0;
  }
  /* The panel comes first in the document, so that its instructions are read before the picture. */
  .picture {
    display: flex;
    flex-direction: column;
    gap: var(--panel-gap);
    order: -1;
    overflow: auto;
  }
  @media (max-width: 959px) {
    .sides {
      grid-template: max-content minmax(560px, max-content) / minmax(0, 1fr);
      overflow: auto;
    }
    .picture {
      order: 0;
    }
  }
</style>
