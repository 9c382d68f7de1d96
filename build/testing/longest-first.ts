// The order in which vitest takes test files: the longest first, since one that begins last keeps a single core busy
// while the others idle. By itself vitest knows durations only where it has run before, and goes by size elsewhere.

import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** What takes ten seconds or more on two idle cores, in this order; the rest follows as vitest has it. */
const longest = [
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
  const index = longest.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
  return index === -1 ? longest.length : index;
}

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // A worker serves one project: those stay together.
    const projects = [...new Set(sorted.map(({ project }) => project))];
    return projects.flatMap((project) =>
      sorted.filter((each) => each.project === project).sort((a, b) => rankOf(a) - rankOf(b)),
    );
  }
}
