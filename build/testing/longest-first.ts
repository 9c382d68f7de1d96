// Makes Vitest run the longest test files first, because a long file that starts last leaves the other cores idle. The
// order is hard-coded, since Vitest has no recorded durations in a fresh checkout.

import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files that take ten seconds or more on two idle cores, longest first. The rest follow in Vitest's order. */
const slowestFiles = [
  'simulation/seeds-second-half',
  'simulation/seeds-first-half',
  'processes/drills',
  'processes/probe',
  'processes/campaign',
  'processes/cli',
  'processes/incidents',
  'processes/mcp',
  'processes/faults',
  'processes/secure-internal',
  'processes/committed-offsets',
  'processes/test-suites',
  'processes/kafka-answers',
  'processes/transactions',
  'processes/connections',
  'processes/own-files',
  'processes/fleet',
  'processes/slow-readers',
  'processes/controller-asked-once',
  'processes/replica-moves',
  'processes/tls',
  'processes/failover',
  'processes/access',
  'processes/quorum-voters',
  'fuzz/fuzz',
  'simulated/transactions',
  'raft/raft-chaos',
  'replication/replication-faults',
  'starting/start',
];

function rankOf({ moduleId }: TestSpecification): number {
  const index = slowestFiles.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
  return index === -1 ? slowestFiles.length : index;
}

export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // Keep each project's files together, because a worker serves only one project.
    const projects = [...new Set(sorted.map(({ project }) => project))];
    return projects.flatMap((project) =>
      sorted.filter((each) => each.project === project).sort((a, b) => rankOf(a) - rankOf(b)),
    );
  }
}
