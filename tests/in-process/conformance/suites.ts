// The suites that `npm run campaign -- conformance` runs, in order. Add the suite for a new vector folder here.

import { createDataDirectorySuite } from './log/datadir-suite.ts';
import { partitionLogSuites } from './log/suite.ts';
import { metadataSuite } from './metadata/suite.ts';
import { partitioningSuite } from './partitioning/suite.ts';
import { recordBatchSuites } from './records/suite.ts';
import type { ConformanceSuite } from './suite.ts';
import { wireSuite } from './wire/suite.ts';

export type { CaseReporter, ConformanceSuite } from './suite.ts';

export const conformanceSuites: readonly ConformanceSuite[] = [
  wireSuite,
  partitioningSuite,
  ...recordBatchSuites,
  ...partitionLogSuites,
  createDataDirectorySuite(),
  metadataSuite,
];
