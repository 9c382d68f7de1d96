// Declares the part of ProgramUnderTest that its helper modules depend on.

import type { Runtime } from '../../runtime/runtime.ts';
import type { ProgramTimes } from './baseline.ts';
import type { CommittedPositions } from './committed-positions.ts';
import type { ProgramInstances } from './instances.ts';
import type { ProgramTimeouts } from './patience.ts';
import type { ProgramPlan } from './program-plan.ts';
import type { RecordFeed } from './record-feed.ts';
import type { RecordLedger } from './record-ledger.ts';
import type { RequestLog } from './request-log.ts';
import type { ProgramResults } from './results.ts';

export type Condition = () => boolean | Promise<boolean>;

export type ObservedProgram = {
  readonly world: { readonly runtime: Pick<Runtime, 'clock'> };
  readonly plan: ProgramPlan;
  readonly feed: RecordFeed;
  readonly results: ProgramResults;
  readonly conversation: RequestLog;
  readonly instances: ProgramInstances;
  readonly positions: CommittedPositions;
  readonly ledger: RecordLedger;
  readonly isConnected: boolean;
  readonly patience: ProgramTimeouts;
  readonly lateResultMs: number;
  times: ProgramTimes;
  waitFor(isMet: Condition, progress?: () => unknown, limitMs?: number): Promise<boolean>;
  pollUntil(isMet: Condition, limitMs: number): Promise<boolean>;
};
