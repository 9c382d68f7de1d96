<!--
  A bar that shows the current step of the built-in Kafka course, with a button to the next step. Some steps are drills
  (scripted failure scenarios). This component marks such a step as done when the drill passes, even if it was started
  outside the course.
-->
<script lang="ts">
  import GraduationCap from '@lucide/svelte/icons/graduation-cap';
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import type { DrillSummary } from '../../../main/contract/drill-views.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { beginCourseStep, courseSteps, describeCourseStep, nextUnfinishedStep } from './course-progress.ts';

  const page = getPage();
  const { cluster, drills, preferences, router } = page;
  const library = new RequestState<readonly DrillSummary[]>(cluster.responses.last('drill.list', {}));
  const current = $derived(courseSteps.find(({ step }) => step.id === preferences.courseStep));
  $effect(() => {
    if (current?.step.kind === 'drill') untrack(() => void library.load(cluster.responses.request('drill.list', {})));
  });

  const passedDrill = $derived(drills.run?.state === 'passed' ? drills.run.drill : null);
  $effect(() => {
    const passed = courseSteps.find(({ step }) => step.kind === 'drill' && step.id === passedDrill);
    if (passed) preferences.setCourseStepDone(passed.step.id, true);
  });

  function advance(): void {
    if (current === undefined) return;
    const { id, kind } = current.step;
    if (kind === 'exercise') preferences.setCourseStepDone(id, true);
    const next = nextUnfinishedStep((each) => each === id || preferences.isCourseStepDone(each), id);
    if (next?.lesson === current.lesson) {
      beginCourseStep(page, next.step);
      return;
    }
    // No next step was found in the current lesson. Return to the course overview, so that the user reads the next
    // lesson's introduction first.
    preferences.courseStep = null;
    router.go('learn', [], next === null ? {} : { lesson: next.lesson.id });
  }
</script>

{#if current && (router.route.screen !== 'learn' || router.route.path[0] === 'drill')}
  {@const { step, lesson, lessonNumber } = current}
  {@const { title, task } = describeCourseStep(step, library.value ?? [])}
  {@const isDone = preferences.isCourseStepDone(step.id)}
  <section class="course" aria-label="Course">
    <GraduationCap size={16} />
    <a href={router.href('learn', [], { lesson: lesson.id })}
      >Lesson {lessonNumber}, step {lesson.steps.indexOf(step) + 1} of {lesson.steps.length}</a
    >
    <p>
      <b>{title}.</b>
      {#if step.kind === 'exercise'}{task}{:else if isDone}Done.{:else}Predict the outcome, then run the drill.{/if}
    </p>
    <Button size="small" onclick={advance}
      >{isDone ? 'Next step' : step.kind === 'exercise' ? 'Mark as done' : 'Skip this step'}</Button
    >
    <IconButton label="Pause the course" onclick={() => (preferences.courseStep = null)}><X size={14} /></IconButton>
  </section>
{/if}

<style>
  .course {
    display: flex;
    align-items: center;
    gap: 10px;
    flex: none;
    min-height: 36px;
    padding: 2px 8px 2px 16px;
    background: var(--accent-soft);
    border-bottom: 1px solid var(--line);
    font-size: var(--size-table);
    line-height: 16px;
  }
  .course > :global(svg) {
    flex: none;
    color: var(--accent);
  }
  a {
    flex: none;
    color: var(--accent-text);
  }
  p {
    flex: 1;
    min-width: 0;
  }
  b {
    font-weight: 600;
  }
</style>
