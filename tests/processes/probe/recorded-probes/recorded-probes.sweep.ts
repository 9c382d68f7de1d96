// Runs the recorded cases on real programs. With HIGHWATER_RECORD_PROBES=1, each case that passes replaces its recording.

import { join } from 'node:path';
import { onTestFinished, test } from 'vitest';
import { createTemporaryDirectory } from '../../../support/cluster.ts';
import { planProgram, shareProbedCluster } from '../probed-cluster.ts';
import { recordedCases } from './cases.ts';
import { recordMoment, saveRecording } from './recording.ts';

const { withProgram } = shareProbedCluster();

test.each(recordedCases.map((each) => [each.title, each] as const))(
  '%s',
  async (_title, { name, program, variant, moment, promise, check }) => {
    const directory = createTemporaryDirectory();
    onTestFinished(directory.remove);
    const plan = planProgram(program, [variant, join(directory.path, 'state.json')]);
    const recording = await withProgram({ plan, countsDuplicates: promise !== 'at-least-once' }, (started) =>
      recordMoment(started, moment, promise),
    );
    check(recording);
    if (process.env['HIGHWATER_RECORD_PROBES'] === '1') saveRecording(name, recording);
  },
  400_000,
);
