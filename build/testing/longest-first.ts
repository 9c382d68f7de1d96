// Makes Vitest run the longest test files first, because a long file that starts last leaves the other cores idle. The
// order comes from durations.json, since Vitest has no durations of its own in a fresh checkout.

import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { recordedDurations } from './durations.mjs';

function secondsOf({ moduleId, project }: TestSpecification): number {
  return recordedDurations.files[relative(project.vitest.config.root, moduleId).replaceAll('\\', '/')] ?? 0;
}

export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // Keep each project's files together, because a worker serves only one project.
    const projects = [...new Set(sorted.map(({ project }) => project))];
    return projects.flatMap((project) =>
      sorted.filter((each) => each.project === project).sort((a, b) => secondsOf(b) - secondsOf(a)),
    );
  }
}
