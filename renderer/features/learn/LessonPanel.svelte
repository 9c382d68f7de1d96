<!-- The panel beside a step's picture: its introduction, tasks and question, and the way through the course. -->
<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { lessons } from '../../../main/learn/common/course/course.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import { type CoursePosition, courseSteps, isStepDone, queryOfStep } from './course-progress.ts';
  import LessonQuestion from './LessonQuestion.svelte';
  import LessonText from './LessonText.svelte';

  const { position, doneTasks }: { position: CoursePosition; doneTasks: ReadonlySet<number> } = $props();
  const { preferences, router } = getPage();
  const { lesson, step } = $derived(position);
  const index = $derived(courseSteps.indexOf(position));
  const isDone = $derived(isStepDone(preferences, step));
  const currentTask = $derived(step.picture.tasks.findIndex((_, task) => !doneTasks.has(task)));

  /** The course's page comes before the first step and after the last. */
  function move(by: 1 | -1): void {
    const target = courseSteps[index + by];
    router.go('learn', [], target && queryOfStep(target));
  }
</script>

<section class="panel-surface" aria-label="Lesson">
  <div class="content">
    <header>
      <nav aria-label="Steps">
        <span class="caption">Lesson {lessons.indexOf(lesson) + 1} of {lessons.length}</span>
        {#each lesson.steps as each (each.id)}
          {const done = $derived(isStepDone(preferences, each))}
          <a
            href={router.href('learn', [], queryOfStep({ lesson, step: each }))}
            class={{ done }}
            aria-current={each === step ? 'step' : undefined}
            aria-label="{each.title}{done ? ', done' : ''}"
            data-tip={each.title}
          ></a>
        {/each}
      </nav>
      <h2>{step.title}</h2>
      <p><LessonText text={step.introduction} /></p>
    </header>
    <ol aria-label="Tasks" aria-live="polite">
      {#each step.picture.tasks as { text }, task (text)}
        <li class={{ current: task === currentTask, done: doneTasks.has(task) }}>
          {#if doneTasks.has(task)}
            <CircleCheck size={16} /><span class="visually-hidden">Done:</span>
          {:else}
            <Circle size={16} />
          {/if}
          <span><LessonText {text} /></span>
        </li>
      {/each}
    </ol>
    <LessonQuestion {step} onright={() => preferences.setCourseStepDone(step.id, true)} />
    {#if isDone && step.link}
      <a class="further" href={router.href(step.link.screen, step.link.path, step.link.query)}>{step.link.label}</a>
    {:else if isDone && step.picture.kind === 'drill'}
      <a class="further" href={router.href('learn', ['drill', step.picture.drill])}>Run it on real brokers</a>
    {/if}
  </div>
  <footer>
    <Button look="quiet" repeats onclick={() => move(-1)}>Back</Button>
    <Button look={isDone ? 'primary' : 'plain'} repeats onclick={() => move(1)}>
      {index === courseSteps.length - 1 ? 'Finish' : 'Next'}
    </Button>
  </footer>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .content {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 16px;
    overflow: auto;
    padding: 10px 16px 4px;
    font-size: 14px;
    line-height: 21px;
  }
  nav {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  nav span {
    flex: 1;
  }
  nav a {
    display: grid;
    align-items: center;
    width: 24px;
    height: 24px;
  }
  nav a::before {
    content: '';
    height: 4px;
    border-radius: 4px;
    background: var(--line-strong);
  }
  nav a[aria-current]::before {
    height: 8px;
    background: var(--accent);
  }
  nav a.done::before {
    background: var(--ok);
  }
  h2 {
    margin: 2px 0 6px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  ol {
    display: grid;
    gap: 4px;
  }
  li {
    display: grid;
    grid-template-columns: 16px 1fr;
    align-items: center;
    gap: 10px;
    padding: 7px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    font-size: var(--size-body);
    line-height: 18px;
    color: var(--text-2);
  }
  li.current {
    border-color: transparent;
    background: var(--accent-soft);
    color: var(--text-1);
  }
  li.done > :global(svg) {
    color: var(--ok-text);
  }
  .further {
    font-size: var(--size-body);
    color: var(--accent-text);
  }
  footer {
    display: flex;
    justify-content: space-between;
    padding: 8px 16px 12px;
  }
  @media (max-height: 760px) {
    .content {
      gap: 10px;
      font-size: var(--size-body);
      line-height: 18px;
    }
  }
</style>
