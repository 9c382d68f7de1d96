<!--
  One lesson of the Kafka course: its introduction, its steps, and links to further drills (scripted failure scenarios)
  and glossary entries.
-->
<script lang="ts">
  import type { DrillSummary } from '../../../main/contract/drill-views.ts';
  import type { Lesson } from '../../../main/course/course.ts';
  import { getPage } from '../../state/context.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import { beginCourseStep, describeCourseStep } from './course-progress.ts';
  import { distinctTermsIn } from './find-terms.ts';

  type Props = { lesson: Lesson; number: number; drills: readonly DrillSummary[] };
  const { lesson, number, drills }: Props = $props();
  const page = getPage();
  const { preferences, router } = page;

  function setStepDone(id: string, isDone: boolean): void {
    // Pin this lesson in the URL. Otherwise the page may default to the first unfinished lesson, and would jump to
    // another lesson when the user completes this one.
    router.setQuery({ lesson: lesson.id });
    preferences.setCourseStepDone(id, isDone);
  }
</script>

<section aria-label="Lesson">
  <h2>{number}. {lesson.title}</h2>
  <p class="introduction">{lesson.introduction}</p>
  <h3>Steps</h3>
  <ol class="steps">
    {#each lesson.steps as step (step.id)}
      {@const { title, task } = describeCourseStep(step, drills)}
      <li>
        <input
          type="checkbox"
          aria-label="Done: {title}"
          checked={preferences.isCourseStepDone(step.id)}
          onchange={(event) => setStepDone(step.id, event.currentTarget.checked)}
        />
        <div>
          <strong>{title}</strong>
          <Badge>{step.kind}</Badge>
          <p>{task}</p>
        </div>
        <Button size="small" aria-label="Open: {title}" onclick={() => beginCourseStep(page, step)}>Open</Button>
      </li>
    {/each}
  </ol>
  {#if lesson.furtherDrills.length > 0}
    <h3>More drills</h3>
    <ul class="links">
      {#each lesson.furtherDrills as id (id)}
        <li>
          <a href={router.href('learn', ['drill', id])}>{describeCourseStep({ kind: 'drill', id }, drills).title}</a>
        </li>
      {/each}
    </ul>
  {/if}
  <h3>Terms</h3>
  <ul class="links">
    {#each distinctTermsIn([lesson.introduction]) as { name } (name)}
      <li><a data-term href={router.href('learn', ['glossary'], { q: name })}>{name}</a></li>
    {/each}
  </ul>
</section>

<style>
  section {
    overflow: auto;
    padding: 16px 24px;
  }
  section > * {
    max-width: 720px;
  }
  h2 {
    font-size: var(--size-headline);
    line-height: 20px;
    font-weight: 600;
  }
  .introduction {
    margin-top: 8px;
    line-height: 20px;
  }
  h3 {
    margin: 20px 0 6px;
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 600;
  }
  .steps {
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
  }
  .steps li {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 10px 12px;
  }
  .steps li + li {
    border-top: 1px solid var(--line);
  }
  input {
    flex: none;
  }
  .steps div {
    flex: 1;
    min-width: 0;
  }
  strong {
    margin-right: 4px;
    font-weight: 550;
  }
  .steps p {
    margin-top: 2px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 16px;
    font-size: var(--size-table);
  }
  a {
    color: var(--accent-text);
  }
</style>
