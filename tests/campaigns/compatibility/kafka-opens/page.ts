// Formats the outcomes of a run for tests/campaigns/figures.

import { interoperabilityTests } from './stages.ts';

export type InteroperabilityStageOutcome = {
  readonly name: string;
  readonly problems: readonly string[];
};

/** Counts the stages that passed, and lists the findings of the others. If a test stage was run more than once, its last outcome is used. */
export function formatStageOutcomes(outcomes: readonly InteroperabilityStageOutcome[]): string {
  const last = new Map(outcomes.map((each) => [each.name, each]));
  const known = interoperabilityTests.flatMap(({ name, title }) => {
    const outcome = last.get(name);
    return outcome === undefined ? [] : [{ ...outcome, title }];
  });
  const failed = known.filter(({ problems }) => problems.length > 0);
  const notRun = interoperabilityTests.filter(({ name }) => !last.has(name)).map(({ name }) => `\`${name}\``);
  return [
    `**${known.length - failed.length} of ${known.length} stages passed.**`,
    ...(notRun.length === 0 ? [] : [`Not run: ${notRun.join(', ')}.`]),
    ...failed.flatMap(({ title, problems }) => [
      `${title}: **failed**, with ${problems.length} findings.`,
      problems
        .slice(0, 20)
        .map((line) => `- ${line}`)
        .join('\n'),
    ]),
  ].join('\n\n');
}
