// Helpers for navigating the steps of the course.

import type { DrillSummary } from '../../../main/contract/drill-views.ts';
import { type CourseStep, type Lesson, lessons, type ScreenRoute } from '../../../main/course/course.ts';
import type { ClusterPageState } from '../../state/context.ts';
import { drillPreviewText } from '../../text/drill-preview.ts';

export type CourseStepWithLesson = {
  readonly step: CourseStep;
  readonly lesson: Lesson;
  readonly lessonNumber: number;
};

export const courseSteps: readonly CourseStepWithLesson[] = lessons.flatMap((lesson, index) =>
  lesson.steps.map((step) => ({ step, lesson, lessonNumber: index + 1 })),
);

/**
 * Returns the first unfinished step after `afterId`, wrapping around to the start of the course. Returns null if all
 * steps are done.
 */
export function nextUnfinishedStep(
  isDone: (id: string) => boolean,
  afterId: string | null = null,
): CourseStepWithLesson | null {
  const from = courseSteps.findIndex(({ step }) => step.id === afterId) + 1;
  return [...courseSteps.slice(from), ...courseSteps.slice(0, from)].find(({ step }) => !isDone(step.id)) ?? null;
}

export function routeForCourseStep(step: CourseStep): ScreenRoute {
  return step.kind === 'drill' ? { screen: 'learn', path: ['drill', step.id] } : step.route;
}

/**
 * Returns the title and task of a course step. For a step that runs a drill (a scripted failure scenario), they come
 * from `drills`. If the drill is not listed there, its name is the title.
 */
export function describeCourseStep(step: CourseStep, drills: readonly DrillSummary[]): { title: string; task: string } {
  if (step.kind === 'exercise') return step;
  const drill = drills.find(({ name }) => name === step.id);
  return { title: drill?.title ?? step.id, task: drill === undefined ? '' : drillPreviewText(drill) };
}

/** Makes `step` the current step of the course, and navigates to the screen where the user performs it. */
export function beginCourseStep(
  { preferences, router }: Pick<ClusterPageState, 'preferences' | 'router'>,
  step: CourseStep,
): void {
  const { screen, path, query } = routeForCourseStep(step);
  preferences.courseStep = step.id;
  // Dismiss the first-run welcome message, because the user has already started the course.
  preferences.welcomed = true;
  router.go(screen, path, query);
}
