// A cluster on which the tests of one file probe their programs in turn. Starting a cluster and warming up its brokers
// takes more CPU time than a short probe does.

import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll } from 'vitest';
import type { ProbeReport } from '../../../main/contract/probe-views.ts';
import {
  createProgramPlan,
  type ProgramPlan,
  type ProgramUnderTestSettings,
} from '../../../main/drills/program-under-test/program-plan.ts';
import { ProgramUnderTest } from '../../../main/drills/program-under-test/program-under-test.ts';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { runProbeOnExistingCluster } from '../../../main/host/run-probe.ts';
import type { ProbeRunOptions } from '../../../main/probe/probe-run.ts';
import { createProbeTopics } from '../../../main/probe/probe-topics.ts';
import { brokerScript, createTemporaryDirectory } from '../../support/cluster.ts';

type ProbedProgram = 'service' | 'job' | 'ledger' | 'log-reader';
type ProbeOptions = Partial<Omit<ProbeRunOptions, 'world' | 'plan' | 'only'>> &
  Pick<Parameters<typeof runProbeOnExistingCluster>[1], 'onStart'>;

const partitions = 2;
let planCount = 0;

export const pathOfProgram = (program: ProbedProgram): string =>
  fileURLToPath(new URL(`./probed-${program}.mjs`, import.meta.url));

/** Plans a run of `probed-PROGRAM.mjs`, with topics and a group that no other run has. */
export function planProgram(
  program: ProbedProgram,
  args: readonly string[],
  settings: Partial<ProgramUnderTestSettings> = {},
): ProgramPlan {
  const suffix = `-${++planCount}`;
  return createProgramPlan('program', {
    command: ['node', pathOfProgram(program), '{bootstrap}', ...args],
    env: { PROBED_SUFFIX: suffix },
    from: `orders${suffix}`,
    to: `invoices${suffix}`,
    ...settings,
  });
}

/** Registers the hooks that start and stop the cluster, so call it at the top level of a test file. */
export function shareProbedCluster() {
  const directory = createTemporaryDirectory();
  let engine: Engine;
  beforeAll(async () => {
    engine = await Engine.prepare({ dataDir: directory.path, ephemeral: true, port: 0, brokerScript });
    await engine.start();
  }, 120_000);
  afterAll(() => engine.stop().finally(directory.remove), 120_000);

  return {
    listFaults: () => engine.supervisor.listFaults(),

    probe(plan: ProgramPlan, only: string, options: ProbeOptions = {}): Promise<ProbeReport> {
      const settings = { plan, only, partitions, promise: 'at-least-once', forMs: 300_000, ...options } as const;
      return runProbeOnExistingCluster(engine.drillEnvironment(''), settings);
    },

    /** Starts the program and observes it without faults. `use` can then run single trials. */
    withProgram<Result>(
      options: { readonly plan: ProgramPlan; readonly countsDuplicates: boolean },
      use: (program: ProgramUnderTest) => Promise<Result>,
    ): Promise<Result> {
      const world = engine.drillEnvironment('');
      return world.withoutQuickRejoin(async () => {
        await createProbeTopics(world, options.plan, partitions);
        const program = new ProgramUnderTest({ world, ...options });
        try {
          await program.start();
          return await use(program);
        } finally {
          await program.stop();
        }
      });
    },
  };
}
