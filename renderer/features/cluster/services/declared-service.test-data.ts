// A declared service and its output, for tests.

import type { DeclaredService, ServiceOutputLine } from '../../../../main/contract/declared-services.ts';

export const buildDeclaredService = (changes: Partial<DeclaredService> = {}): DeclaredService => ({
  name: 'payments',
  command: 'python3 payments.py',
  directory: '/code/shop',
  isTraffic: false,
  state: 'stopped',
  problem: null,
  instances: 1,
  processIds: [],
  address: null,
  startedWallMs: null,
  crashes: 0,
  lastExit: null,
  restartWallMs: null,
  ...changes,
});

export const buildOutputLine = (sequence: number, text = `line ${sequence}`): ServiceOutputLine => ({
  sequence,
  service: 'payments',
  instance: 1,
  wallMs: 0,
  kind: 'output',
  text,
});
