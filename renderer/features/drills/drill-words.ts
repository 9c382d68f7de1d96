// Labels for run states and drill levels.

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
