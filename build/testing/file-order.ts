// The order in which Vitest starts the test files of a stage.

import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Small files that run for a long time, because they only pass seeds or drills to code in other files. */
const longRunningFile =
  /\/(example-project|library-\d|seeds-\w+-half|hard-seeds|rare-situations|fuzz\.slow|pairs\.slow|simulation\/group-status\/[\w-]+)\.test\.ts$/;

/**
 * Without the durations of an earlier run, Vitest starts the largest files first. A small file that runs for minutes
 * would then start last, and leave the other cores idle.
 */
export class LongRunningFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // Keep each project's files together, because a worker is reused only within a project.
    const projects = [...new Set(sorted.map(({ project }) => project))];
    const rank = ({ moduleId }: TestSpecification) => (longRunningFile.test(moduleId) ? 0 : 1);
    return projects.flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((one, other) => rank(one) - rank(other)),
    );
  }
}
