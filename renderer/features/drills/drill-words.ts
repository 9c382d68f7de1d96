// Labels for the run states and difficulty levels of drills (scripted failure scenarios).

import type { DrillRunState } from '../../../main/contract/drill-views.ts';

export const runStateLabels: Readonly<Record<DrillRunState, string>> = {
  preparing: 'Preparing',
  running: 'Running',
  settling: 'Reading the log',
  passed: 'Passed',
  failed: 'Failed',
  aborted: 'Stopped',
};

export const drillLevelLabels = { first: 'Start here', basic: 'Basic', advanced: 'Advanced' } as const;
