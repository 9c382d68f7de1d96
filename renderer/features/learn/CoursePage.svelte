<!-- The course: the user's progress, and a card for each lesson. -->
<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { lessons } from '../../../main/learn/common/course/course.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import { courseSteps, findStepToContinue, isStepDone, queryOfStep } from './course-progress.ts';
  import LessonThumbnail from './LessonThumbnail.svelte';

  const { cluster, preferences, router } = getPage();
  const doneCount = $derived(courseSteps.filter(({ step }) => isStepDone(preferences, step)).length);
  const next = $derived(findStepToContinue(preferences));
  const isNew = $derived(doneCount === 0 && next === courseSteps[0]);
</script>

<section class="panel-surface" aria-label="Progress">
  <div class="invitation">
    <h2>{next === undefined ? 'You have completed the course' : isNew ? 'See how Kafka works' : next.lesson.title}</h2>
    <p>
      {#if cluster.model?.facts.external}
        Most pictures need a local cluster. <a href={router.href('workspaces')}>Open one</a>
      {:else if next === undefined}
        Now find a hidden fault in a running cluster.
      {:else if isNew}
        Each step is a picture, a task and a question. Your own cluster is not changed.
      {:else}
        Your next step is “{next.step.title}”.
      {/if}
    </p>
  </div>
  <ProgressBar
    label="Course progress"
    done={doneCount}
    of={courseSteps.length}
    text="{doneCount} of {courseSteps.length} steps done"
  />
  {#if next}
    <Button look="primary" onclick={() => router.go('learn', [], queryOfStep(next))}>
      {isNew ? 'Start the course' : 'Continue the course'}
    </Button>
  {:else}
    <Button look="primary" onclick={() => router.go('drills', ['on-call'])}>Go on call</Button>
  {/if}
</section>
<nav aria-label="Lessons" data-no-terms>
  {#each lessons as lesson, index (lesson.id)}
    <div class={['card panel-surface', { current: lesson === next?.lesson }]}>
      <LessonThumbnail subject={lesson.id} />
      <h3>
        <a href={router.href('learn', [], { lesson: lesson.id })}><span>{index + 1}</span> {lesson.title}</a>
      </h3>
      <ol>
        {#each lesson.steps as step (step.id)}
          {const done = $derived(isStepDone(preferences, step))}
          <li>
            <a class={{ done }} href={router.href('learn', [], queryOfStep({ lesson, step }))}>
              {#if done}
                <CircleCheck size={14} /><span class="visually-hidden">Done:</span>
              {:else}
                <Circle size={14} />
              {/if}
              {step.title}
            </a>
          </li>
        {/each}
      </ol>
    </div>
  {/each}
  <div class="card panel-surface">
    <LessonThumbnail subject="on-call" />
    <h3><a href={router.href('drills', ['on-call'])}>Test yourself</a></h3>
    <p>Go on call: an alert arrives, and you find and repair its cause.</p>
  </div>
</nav>

<style>
  section {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 20px;
    margin-bottom: var(--panel-gap);
    padding: 12px 16px;
  }
  .invitation {
    flex: 1 1 260px;
  }
  h2 {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
  }
  p {
    color: var(--text-2);
  }
  p a {
    color: var(--accent-text);
  }
  nav {
    display: grid;
    flex: none;
    grid-template-columns: repeat(auto-fill, minmax(max(250px, 21%), 1fr));
    gap: var(--panel-gap);
  }
  .card {
    position: relative;
    padding: 8px;
  }
  .card:hover {
    border-color: var(--line-strong);
  }
  .card.current {
    border-color: var(--accent);
  }
  .card a {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 24px;
    color: inherit;
    text-decoration: none;
  }
  .card a:hover {
    color: var(--accent-text);
  }
  h3 {
    padding: 6px 8px 0;
    font-size: 14px;
    font-weight: 600;
  }
  h3 span {
    min-width: 14px;
    text-align: center;
    color: var(--text-3);
  }
  h3 a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  ol,
  .card p {
    padding: 0 8px;
    color: var(--text-2);
  }
  li {
    position: relative;
  }
  .done > :global(svg) {
    color: var(--ok-text);
  }
</style>
